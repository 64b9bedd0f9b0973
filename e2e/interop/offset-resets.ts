/**
 * Checks that Loupe and Kafka's CLI calculate the same offsets for a reset. Runs against Loupe's cluster and Apache
 * Kafka.
 */

import fs from 'node:fs'
import path from 'node:path'
import type { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { silentLogger } from '../../broker/base/logger.ts'
import type { ResetStrategy } from '../../contract/kafka/offsets.ts'
import { createRecordsService } from '../../electron/services/messages/records-service.ts'
import { createOffsetsService } from '../../electron/services/offsets/offsets-service.ts'
import { OFFSETS_FILE } from '../../electron/services/offsets/reset-command.ts'
import { SnapshotStore } from '../../electron/services/offsets/snapshot-store.ts'
import { Database } from '../../electron/store/database.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'
import { startApacheKafka } from './apache-kafka.ts'
import { CheckFailure, expectEqual } from './checks.ts'
import { runTool, type ToolName } from './kafka-tools/tool.ts'
import type { Program, RunContext } from './program.ts'

const TOPIC = 'orders'
const GROUP = 'billing'
const SHARE_GROUP = 'packers'
const FIRST_TIMESTAMP_MS = 1_700_000_000_000
const RECORDS_PER_PARTITION = 20
const COMMITTED_OFFSET = 8

/** Test cases for `kafka-share-groups --reset-offsets`, including times after the last record. */
const SHARE_GROUP_STRATEGIES: readonly ResetStrategy[] = [
  { type: 'earliest' },
  { type: 'latest' },
  { type: 'time', timestampMs: FIRST_TIMESTAMP_MS + 4_500 },
  { type: 'time', timestampMs: FIRST_TIMESTAMP_MS + 86_400_000 },
  { type: 'ago', durationMs: 60_000 },
]

/** Test cases for `kafka-consumer-groups --reset-offsets`, including out-of-range offsets. */
const CONSUMER_GROUP_STRATEGIES: readonly ResetStrategy[] = [
  ...SHARE_GROUP_STRATEGIES,
  { type: 'offset', offset: 12 },
  { type: 'offset', offset: 99 },
  { type: 'shift', by: 3 },
  { type: 'shift', by: -99 },
  {
    type: 'file',
    offsets: [
      { topic: TOPIC, partition: 0, offset: 1 },
      { topic: TOPIC, partition: 1, offset: 15 },
    ],
  },
]

export const offsetResetProgram: Program = {
  name: 'Offset resets',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'Loupe calculates the same new offsets as kafka-consumer-groups and kafka-share-groups, on the built-in cluster and on Apache Kafka',
  timeoutMs: 900_000,
  run: async (run) => {
    await compareAllStrategies(run)
    await compareAllStrategies({ ...run, bootstrap: await startApacheKafka(run) })
  },
}

async function compareAllStrategies(run: RunContext): Promise<void> {
  const dataDirectory = fs.mkdtempSync(path.join(run.folder, 'app-'))
  const offsetsFile = path.join(dataDirectory, OFFSETS_FILE)
  const connections = createConnections(dataDirectory)
  const connectionId = await saveConnection(connections, run.bootstrap)
  const client = connections.client(connectionId)
  const database = new Database({ dataDirectory, logger: silentLogger })
  const { clock } = systemRuntime
  const records = createRecordsService({ ...systemRuntime, clientFor: () => client, schemasFor: () => null })
  const service = createOffsetsService(connections, {
    clock,
    readFormats: async () => AUTOMATIC_FORMATS,
    scan: (input, context) => records.scan({ ...connections.address(connectionId), input }, context),
    jobs: { start: () => ({ id: '' }), cancel: () => {} },
    snapshots: new SnapshotStore({ database, clock, logger: silentLogger }),
  })
  const compare = async (tool: ToolName, groupId: string, strategy: ResetStrategy) => {
    const { command, partitions } = await service.plan(
      { connectionId, groupId, strategy, selected: null, moved: [], topics: [] },
      { signal: new AbortController().signal },
    )
    if (!command?.startsWith(`${tool}.sh `)) throw new CheckFailure(`${tool} is missing in ${command}`)
    // Take the arguments from the command that the UI shows. Remove `--bootstrap-server`, and make it a dry run.
    const toolArgs = command
      .replace(/^\S+ --bootstrap-server \S+/, '')
      .replace('--execute', '--dry-run')
      .replace(OFFSETS_FILE, offsetsFile)
    // Pass the requested offsets to the tool, not Loupe's planned offsets, so that the tool itself clamps them to the
    // log range.
    if (strategy.type === 'file')
      fs.writeFileSync(
        offsetsFile,
        strategy.offsets.map(({ topic, partition, offset }) => `${topic},${partition},${offset}\n`).join(''),
      )
    const plannedOffsets = partitions.map(({ partition, newOffset }) => `${TOPIC} ${partition} ${newOffset}`)
    expectEqual(toolArgs, parseNewOffsets(await runTool(run, tool, toolArgs), groupId), plannedOffsets)
  }
  try {
    await createTopicAndGroup(client)
    for (const strategy of CONSUMER_GROUP_STRATEGIES) await compare('kafka-consumer-groups', GROUP, strategy)
    await createShareGroup(run)
    for (const strategy of SHARE_GROUP_STRATEGIES) await compare('kafka-share-groups', SHARE_GROUP, strategy)
  } finally {
    await database.close()
    await connections.dispose()
  }
}

/**
 * Creates a topic with two partitions, deletes the first records of partition 0, and commits an offset for the group in
 * the middle of each partition.
 */
async function createTopicAndGroup(client: KafkaClient): Promise<void> {
  const configs = new Map([['retention.ms', '-1']]) // the records have old timestamps, so retention would delete them
  await client.admin.createTopics([{ name: TOPIC, partitionCount: 2, replicationFactor: 1, configs }])
  const producer = client.producer()
  for (const partition of [0, 1]) {
    for (let index = 0; index < RECORDS_PER_PARTITION; index += 1) {
      const timestampMs = FIRST_TIMESTAMP_MS + index * 1_000
      await producer.send({ topic: TOPIC, partition, key: null, value: Buffer.from('x'), timestampMs })
    }
  }
  await producer.close()
  await client.admin.deleteRecords(TOPIC, [{ partition: 0, offset: 2 }])
  await client.admin.alterGroupOffsets(
    GROUP,
    [0, 1].map((partition) => ({ topic: TOPIC, partition, offset: COMMITTED_OFFSET })),
  )
}

/** Reads one record in a share group, so that the group has start offsets. */
async function createShareGroup(run: RunContext): Promise<void> {
  const configArgs = `--alter --group ${SHARE_GROUP} --add-config share.auto.offset.reset=earliest`
  await runTool(run, 'kafka-configs', configArgs)
  const consumerArgs = `--topic ${TOPIC} --group ${SHARE_GROUP} --max-messages 1`
  await runTool(run, 'kafka-console-share-consumer', consumerArgs)
}

/** Parses the tool's output into `topic partition offset` lines, sorted by partition. */
function parseNewOffsets(output: string, groupId: string): readonly string[] {
  return output
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([group]) => group === groupId)
    .map(([, topic, partition, offset]) => `${topic} ${partition} ${offset}`)
    .toSorted()
}
