import { partitionKey } from '../../base/index.ts'
import { alterReplicaLogDirs as alterReplicaLogDirsApi } from '../../protocol/generated/alter-replica-log-dirs.ts'
import {
  type DescribeLogDirsResponse,
  describeLogDirs as describeLogDirsApi,
} from '../../protocol/generated/describe-log-dirs.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorFromCode, SilentBrokerError } from '../failures.ts'
import { groupByTopic, sendItems } from '../send-items.ts'
import type { PartitionOutcome } from './admin.ts'
import type { BrokerLogDirs, LogDirMove } from './storage-types.ts'

const FIRST_VERSION_WITH_ERROR_CODE = 3

/**
 * Returns the replica sizes on each broker, in the order of `brokerIds`. If `partitions` is null, returns all replicas.
 */
export async function describeLogDirs(
  core: ClientCore,
  {
    brokerIds,
    partitions,
  }: { readonly brokerIds: readonly number[]; readonly partitions: readonly TopicPartition[] | null },
  scope: CallScope,
): Promise<BrokerLogDirs[]> {
  const topics =
    partitions === null
      ? null
      : groupByTopic(partitions).map(([topic, items]) => ({
          topic,
          partitions: items.map(({ partition }) => partition),
        }))
  const outcomes = await sendItems<number, BrokerLogDirs>(core, scope, {
    items: brokerIds,
    handlers: {
      route: (items) => Promise.resolve(new Map(items.map((brokerId) => [brokerId, brokerId]))),
      sendRequest: async (brokerId) => {
        let isOldVersion = false
        const createRequest = (version: number) => {
          isOldVersion = version < FIRST_VERSION_WITH_ERROR_CODE
          return { topics }
        }
        const response = await core.request(describeLogDirsApi, createRequest, {
          broker: brokerId,
          scope,
          // Describing all partitions can take seconds, and would delay other requests on the shared connection.
          ...(topics === null ? { connectionName: 'log-dirs' } : {}),
        })
        // Before version 3, the response has no error code, and a refusal is an empty list of directories.
        const isRefused = isOldVersion && response.results.length === 0
        const code = isRefused ? errorCode('CLUSTER_AUTHORIZATION_FAILED') : response.errorCode
        return new Map([
          [brokerId, errorFromCode(code, null, 'Describe') ?? combineLogDirs(brokerId, response)],
        ])
      },
      onFailure: (_item, error) => error instanceof SilentBrokerError || core.invalidateMetadata(),
    },
  })
  return [...outcomes].map(([brokerId, outcome]) =>
    outcome instanceof KafkaError
      ? { brokerId, error: outcome, totalBytes: -1, usableBytes: -1, replicas: [], directories: [] }
      : outcome,
  )
}

/** Sends AlterReplicaLogDirs to the broker of each move. Returns one result per move, in the requested order. */
export async function alterReplicaLogDirs(
  core: ClientCore,
  moves: readonly LogDirMove[],
  scope: CallScope,
): Promise<(LogDirMove & PartitionOutcome)[]> {
  const outcomes = await sendItems<LogDirMove, null>(core, scope, {
    items: moves,
    handlers: {
      route: (items) => Promise.resolve(new Map(items.map((move) => [move, move.brokerId]))),
      sendRequest: async (broker, items) => {
        const dirs = [...new Set(items.map(({ path }) => path))].map((path) => ({
          path,
          topics: groupByTopic(items.filter((move) => move.path === path)).map(([name, topicMoves]) => ({
            name,
            partitions: topicMoves.map(({ partition }) => partition),
          })),
        }))
        const { results } = await core.request(alterReplicaLogDirsApi, () => ({ dirs }), { broker, scope })
        const codeByKey = new Map(
          results.flatMap(({ topicName: topic, partitions }) =>
            partitions.map(
              ({ partitionIndex, errorCode }) =>
                [partitionKey({ topic, partition: partitionIndex }), errorCode] as const,
            ),
          ),
        )
        return new Map(
          items.flatMap((move) => {
            const code = codeByKey.get(partitionKey(move))
            return code === undefined ? [] : [[move, errorFromCode(code, null, 'Alter')] as const]
          }),
        )
      },
      onFailure: () => core.invalidateMetadata(),
    },
  })
  return [...outcomes].map(([move, error]) => ({ ...move, error }))
}

/**
 * Combines all log directories of a broker. If any directory has failed, `error` is the error of the first failed
 * directory.
 */
function combineLogDirs(brokerId: number, response: DescribeLogDirsResponse): BrokerLogDirs {
  const directoriesWithSizes = response.results.filter(({ totalBytes }) => totalBytes >= 0)
  const failedDirectory = response.results.find(({ errorCode }) => errorCode !== 0)
  let totalBytes = directoriesWithSizes.length === 0 ? -1 : 0
  let usableBytes = directoriesWithSizes.length === 0 ? -1 : 0
  for (const directory of directoriesWithSizes) {
    totalBytes += directory.totalBytes
    usableBytes += Math.max(0, directory.usableBytes)
  }
  return {
    brokerId,
    error: failedDirectory === undefined ? null : errorFromCode(failedDirectory.errorCode),
    totalBytes,
    usableBytes,
    directories: response.results.map(({ logDir, errorCode, topics, ...disk }) => ({
      path: logDir,
      totalBytes: disk.totalBytes,
      usableBytes: disk.usableBytes,
      error: errorFromCode(errorCode),
      replicas: topics.flatMap(({ name, partitions }) =>
        partitions.map(({ partitionIndex, partitionSize, isFutureKey }) => ({
          topic: name,
          partition: partitionIndex,
          sizeBytes: partitionSize,
          isFuture: isFutureKey,
        })),
      ),
    })),
    replicas: response.results.flatMap((directory) =>
      directory.topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ isFutureKey }) => !isFutureKey)
          .map(({ partitionIndex, partitionSize, offsetLag }) => ({
            topic: name,
            partition: partitionIndex,
            sizeBytes: partitionSize,
            offsetLag,
          })),
      ),
    ),
  }
}
