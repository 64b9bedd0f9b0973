/** The steps of a connection test that query the cluster. */

import { type Clock, SECOND_MS } from '#broker/base'
import { KafkaClient } from '#broker/client'
import { errorNameOf, KafkaError } from '#broker/protocol'
import { describeCluster } from '#broker/protocol/generated/describe-cluster'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { describeQuorum } from '#broker/protocol/generated/describe-quorum'
import { Rights } from '../../engines/cluster/index.ts'
import { STEP_TIMEOUT_MS, type StepContext, type StepResult } from './connection-steps.ts'

interface RequestOptions {
  readonly timeoutMs: number
  readonly signal: AbortSignal
}

/**
 * Maximum tolerated clock skew between this machine and the cluster. A larger skew makes timestamps and SASL tokens
 * unreliable.
 */
const MAX_CLOCK_SKEW_MS = 5 * SECOND_MS

const NO_TIME = 'The cluster does not report its time'

/** The resource type BROKER in DescribeConfigs. */
const BROKER_RESOURCE = 4

/**
 * The cluster operations that the UI needs. Each tuple contains the operation's bit in `clusterAuthorizedOperations`,
 * its name, and the effect of a missing permission.
 */
const CLUSTER_OPERATIONS: readonly (readonly [number, string, string])[] = [
  [8, 'Describe', 'the quorum and log directories cannot be shown'],
  [10, 'DescribeConfigs', 'broker configs cannot be shown'],
  [5, 'Create', 'topics can be created only with permission for the topic'],
  [7, 'Alter', 'reassignments and ACLs cannot be changed'],
  [11, 'AlterConfigs', 'broker configs cannot be changed'],
]

/** Checks the user's permissions on the cluster. Returns a warning if any are missing. */
export async function checkPermissions(
  client: KafkaClient,
  requestOptions: RequestOptions,
): Promise<StepResult> {
  let authorizedOperations: number
  try {
    const response = await client.send(
      describeCluster,
      { includeClusterAuthorizedOperations: true },
      { ...requestOptions, broker: 'any' },
    )
    authorizedOperations = response.clusterAuthorizedOperations
  } catch (error) {
    if (!(error instanceof KafkaError) || error.errorName !== 'UNSUPPORTED_VERSION') throw error
    return 'This version of Kafka does not report permissions'
  }
  const missingOperations = CLUSTER_OPERATIONS.filter(([bit]) => (authorizedOperations & (1 << bit)) === 0)
  const [firstMissingOperation] = missingOperations
  if (firstMissingOperation === undefined) return 'All operations on the cluster'
  const names = missingOperations.map(([, name]) => name).join(', ')
  const effects =
    missingOperations.length === CLUSTER_OPERATIONS.length
      ? 'you can use only the topics and groups that your ACLs allow'
      : missingOperations.map(([, , effect]) => effect).join('; ')
  return { warning: `No ${names} on the cluster: ${effects}` }
}

/** Compares the clock of this machine with the clock of the controller, which DescribeQuorum reports (KIP-836). */
export async function checkClock(
  client: KafkaClient,
  clock: Clock,
  requestOptions: RequestOptions,
): Promise<StepResult> {
  let sentAtMs = 0
  let controllerTimeMs: number | undefined
  try {
    // A broker logs an error for each DescribeQuorum that it refuses.
    const operations = await new Rights(client, clock).readClusterOperations(requestOptions.signal)
    if (operations?.includes('DESCRIBE') === false) return `${NO_TIME} to this user`
    sentAtMs = clock.nowMs()
    const { topics } = await client.send(
      describeQuorum,
      { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] },
      { ...requestOptions, broker: 'any' },
    )
    const quorum = topics[0]?.partitions[0]
    controllerTimeMs = quorum?.currentVoters.find(
      ({ replicaId }) => replicaId === quorum.leaderId,
    )?.lastFetchTimestamp
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
  }
  if (controllerTimeMs === undefined || controllerTimeMs <= 0) return NO_TIME
  const receivedAtMs = clock.nowMs()
  // The controller read its clock at some time between `sentAtMs` and `receivedAtMs`, so only a time outside this
  // interval proves a skew.
  const minSkewMs = Math.max(0, sentAtMs - controllerTimeMs, controllerTimeMs - receivedAtMs)
  const detail = `At most ${Math.round(minSkewMs + receivedAtMs - sentAtMs)} ms apart`
  if (minSkewMs <= MAX_CLOCK_SKEW_MS) return detail
  const seconds = Math.round(minSkewMs / SECOND_MS)
  return { warning: `The clocks of this machine and the controller are ${seconds} s apart` }
}

/**
 * Returns the first address at which the broker with this id responds; null if there is none. A broker rejects
 * DescribeConfigs for another broker's id with INVALID_REQUEST, so any other response proves that the address belongs
 * to this broker.
 */
export async function findBrokerAddress(
  brokerId: number,
  addresses: readonly string[],
  { runtime, signal }: StepContext,
): Promise<string | null> {
  for (const address of addresses) {
    const client = new KafkaClient({ bootstrapServers: [address], clientId: 'loupe-test', runtime })
    try {
      const { results } = await client.send(
        describeConfigs,
        {
          resources: [
            { resourceType: BROKER_RESOURCE, resourceName: String(brokerId), configurationKeys: [] },
          ],
        },
        { broker: 'any', timeoutMs: STEP_TIMEOUT_MS, signal },
      )
      // An authorization error also confirms the id, because the broker validates the id before it checks permissions.
      const errorName = errorNameOf(results[0]?.errorCode ?? -1)
      if (errorName !== 'INVALID_REQUEST') return address
    } catch {
      // The request failed, so try the next address.
    } finally {
      await client.close()
    }
  }
  return null
}
