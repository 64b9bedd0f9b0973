/** One run of an experiment: starts a cluster, writes through the fault, heals the cluster and counts the records. */

import { delay, SECOND_MS } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { KafkaError } from '#broker/protocol'
import { metadata as metadataApi } from '#broker/protocol/generated/metadata'
import { systemRuntime } from '#broker/system'
import type { Experiment, Load, RunResult } from '#contract/kafka/experiments'
import { countRecords, findOutages } from './count-records.ts'
import { FAULTS, heal } from './faults.ts'
import { openClient, TOPIC, Workload } from './workload.ts'

/** How long the load runs before the fault, and after the recovery. */
const STEADY_MS = 2 * SECOND_MS
const POLL_INTERVAL_MS = 100
/** A shorter pause is no outage. Two round trips between the racks are added, which a healthy write can take. */
const MIN_OUTAGE_MS = 500
const BROKER_IDS = [1, 2, 3]

const { clock } = systemRuntime

export interface RunRequest {
  readonly experiment: Experiment
  readonly load: Load
  /** An empty folder for the cluster. */
  readonly dataDir: string
}

export interface RunProgress {
  /** From 0 to 1. */
  readonly ratio: number
  readonly phase: string
}

/** Needs a thread of its own: the end of the thread stops the cluster and the clients, and limits the duration. */
export async function runLoad(
  { experiment, load, dataDir }: RunRequest,
  report: (progress: RunProgress) => void,
): Promise<RunResult> {
  const { supervisor, bootstrap } = await startCluster({
    brokers: BROKER_IDS.length,
    racks: ['a', 'b', 'c'],
    profile: 'fast',
    dataDir,
    configs: { 'auto.leader.rebalance.enable': false, 'auto.create.topics.enable': false },
  })
  const observer = openClient(bootstrap)
  await createTopic(observer, load)
  supervisor.delayRacks(experiment.rackDelayMs)
  const workload = new Workload(bootstrap, load)
  await workload.start(experiment.recordsPerSec)

  const fault = FAULTS[experiment.fault]
  const faultMs = experiment.faultSeconds * SECOND_MS
  const events: RunResult['events'] = []
  let partition: PartitionState = { text: '', isInSync: false }
  const observe = async (phase: string, durationMs: number) => {
    for (const untilMs = workload.elapsedMs + durationMs; workload.elapsedMs < untilMs;) {
      const state = (await readPartition(observer, fault.witnessId)) ?? partition
      if (state.text !== partition.text) events.push({ atMs: workload.elapsedMs, text: state.text })
      partition = state
      report({ phase, ratio: Math.min(1, workload.elapsedMs / (faultMs + 3 * STEADY_MS)) })
      await delay(clock, POLL_INTERVAL_MS)
    }
  }
  await observe('writing before the fault', STEADY_MS)
  const faultAtMs = workload.elapsedMs
  events.push({ atMs: faultAtMs, text: fault.text })
  await Promise.all([fault.apply(supervisor), observe('writing during the fault', faultMs)])
  const healedAtMs = workload.elapsedMs
  events.push({ atMs: healedAtMs, text: 'The fault ends' })
  let isHealed = false
  const awaitRecovery = async () => {
    const hasRecovered = () =>
      isHealed && partition.isInSync && (workload.readTimesMs.at(-1) ?? 0) > healedAtMs
    while (!hasRecovered()) await observe('waiting for the recovery', POLL_INTERVAL_MS)
  }
  await Promise.all([heal(supervisor).then(() => (isHealed = true)), awaitRecovery()])
  await observe('writing after the recovery', STEADY_MS)

  report({ phase: 'counting the records', ratio: 1 })
  await workload.stop()
  const times = { faultAtMs, endMs: workload.elapsedMs, minGapMs: MIN_OUTAGE_MS + 4 * experiment.rackDelayMs }
  await workload.countCopies()
  return {
    ...countRecords(workload.records, times),
    load,
    sendError: workload.sendError,
    fault: { fromMs: faultAtMs, toMs: healedAtMs },
    writeOutages: findOutages(
      workload.records.flatMap(({ acknowledgedAtMs }) => acknowledgedAtMs ?? []),
      times,
    ),
    readOutages: findOutages(workload.readTimesMs, times),
    events,
  }
}

async function createTopic({ admin }: KafkaClient, { minInSyncReplicas }: Load): Promise<void> {
  const [result] = await admin.createTopics([
    {
      name: TOPIC,
      partitionCount: -1,
      replicationFactor: -1,
      assignments: [{ partition: 0, brokerIds: BROKER_IDS }],
      configs: new Map([['min.insync.replicas', String(minInSyncReplicas)]]),
    },
  ])
  if (result?.error) throw result.error
}

interface PartitionState {
  readonly text: string
  readonly isInSync: boolean
}

/** Returns null if the broker does not answer. */
async function readPartition(client: KafkaClient, broker: number): Promise<PartitionState | null> {
  try {
    const { topics } = await client.send(metadataApi, { topics: [{ name: TOPIC }] }, { broker })
    const { leaderId = -1, isrNodes = [] } = topics[0]?.partitions[0] ?? {}
    return {
      text:
        leaderId < 0
          ? 'No leader'
          : `Broker ${leaderId} leads; in sync: ${isrNodes.toSorted((a, b) => a - b).join(', ')}`,
      isInSync: isrNodes.length === BROKER_IDS.length,
    }
  } catch (error) {
    if (error instanceof KafkaError) return null
    throw error
  }
}
