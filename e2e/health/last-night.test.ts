/** Watches groups of librdkafka on Apache Kafka all the time, and then compares what Loupe recovers from `__consumer_offsets`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { splitLogEntries } from '#broker/protocol/legacy-messages'
import { OFFSETS_TOPIC } from '#broker/server/group/offsets-topic'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ClusterView } from '../../electron/engines/cluster/view/cluster-view.ts'
import { Link } from '../../electron/engines/cluster/view/link.ts'
import { readGroupsSnapshot } from '../../electron/services/history/read-snapshot.ts'
import { recoverGroup } from '../../electron/testing/past/recover-group.ts'
import {
  REQUIRES_APACHE_KAFKA,
  startApacheListeners,
} from '../../electron/testing/rights/apache-listeners.ts'
import { PYTHON, REQUIRES_PYTHON } from '../clients/external-clients.ts'

const TOPIC = 'orders'
const PARTITIONS = [0, 1, 2].map((partition) => ({ topic: TOPIC, partition }))
const GROUP_IDS = ['classic', 'consumer', 'transactional']
/** The watcher's samples within this time of a recovered one must enclose it. */
const NEAR_MS = 700
/** The members of a classic group are stored when its rebalance has ended. */
const SETTLED_MS = 6_000

it('recovers the lag and the members that a watcher has seen', {
  ...(PYTHON === '' ? REQUIRES_PYTHON : REQUIRES_APACHE_KAFKA),
  timeout: scaleTimeout(300_000),
}, async () => {
  const resources = new AsyncDisposableStack()
  onTestFinished(() => resources.disposeAsync(), scaleTimeout(60_000))
  const kafka = await startApacheListeners({
    'offsets.topic.num.partitions': 1,
    'log.cleaner.backoff.ms': 300,
    'log.cleaner.dedupe.buffer.size': 4_000_000,
    'group.initial.rebalance.delay.ms': 0,
  })
  resources.defer(async () => {
    await kafka.stop()
  })
  const { open } = kafka
  const options = { bootstrapServers: [open], clientId: 'watcher', runtime: systemRuntime }
  const owner = resources.adopt(new KafkaClient(options), (each) => each.close())
  await owner.admin.createTopics([{ name: TOPIC, partitionCount: PARTITIONS.length, replicationFactor: 1 }])
  const python = spawn(
    PYTHON,
    [path.join(import.meta.dirname, '../clients/python/watched_groups.py'), open, TOPIC],
    {
      stdio: ['pipe', 'ignore', 'inherit'],
    },
  )
  resources.defer(async () => {
    if (python.kill('SIGKILL')) await once(python, 'exit')
  })
  const tell = (...lines: string[]) => python.stdin.write(`${lines.join('\n')}\n`)

  const watched: { groupId: string; timeMs: number; lag: number; clientIds: string }[] = []
  const producer = owner.producer()
  const watchFor = async (seconds: number) => {
    for (const endMs = Date.now() + seconds * 1_000; Date.now() < endMs; await sleep(150)) {
      await producer.sendBatch(
        TOPIC,
        PARTITIONS.map(({ partition }) => ({ partition, key: null, value: null })),
      )
      const offsets = await owner.admin.listGroupOffsets(GROUP_IDS)
      const groups = await owner.admin.describeGroups(GROUP_IDS)
      const ends = await owner.admin.listOffsets(PARTITIONS.map((row) => ({ ...row, timestampMs: -1 })))
      const sum = (rows: readonly { offset: unknown }[] = []) =>
        rows.reduce((total, row) => total + Number(row.offset), 0)
      for (const [index, groupId] of GROUP_IDS.entries()) {
        const clientIds =
          groups[index]?.members
            .map(({ clientId }) => clientId)
            .sort()
            .join() ?? ''
        watched.push({
          groupId,
          timeMs: Date.now(),
          lag: sum(ends) - sum(offsets[index]?.partitions),
          clientIds,
        })
      }
    }
  }
  const setSegmentMs = (value: string) =>
    owner.admin.alterConfigs({ type: 'topic', name: OFFSETS_TOPIC }, [
      { name: 'segment.ms', operation: 'set', value },
      { name: 'min.cleanable.dirty.ratio', operation: 'set', value: '0.01' },
    ])
  tell(...GROUP_IDS.map((groupId) => `${groupId} start`))
  await watchFor(25)
  await setSegmentMs('2000')
  const compactedUntilMs = Date.now()
  await watchFor(4)
  await setSegmentMs('3600000')
  await watchFor(12)
  tell('classic start', 'consumer start', 'transactional pause')
  await watchFor(25)
  tell('classic stop', 'classic stop', 'consumer stop', 'consumer pause', 'transactional resume')
  await watchFor(35)

  const [response] = await owner.fetchBatches({
    broker: 1,
    maxWaitMs: 0,
    minBytes: 0,
    maxBytes: 1_000_000,
    isolation: 'readUncommitted',
    partitions: [{ topic: OFFSETS_TOPIC, partition: 0, fetchOffset: 0, maxBytes: 1_000_000 }],
  })
  const batches = splitLogEntries(response?.records ?? Buffer.alloc(0))
  expect(batches.length, 'the log is compacted').toBeLessThan((batches.at(-1)?.lastOffset ?? 0) / 5)
  const view = new ClusterView({ ...options, link: new Link(systemRuntime.clock, () => {}) })
  resources.defer(() => view.close())
  for (const groupId of GROUP_IDS) {
    const now = await readGroupsSnapshot(view, [groupId], {
      nowMs: Date.now,
      signal: new AbortController().signal,
    })
    const { lags, spans, problem } = await recoverGroup(view, now)
    expect(problem).toBeNull()
    const own = watched.filter((sample) => sample.groupId === groupId)
    const near = (timeMs: number, withinMs: number) =>
      own.filter((sample) => Math.abs(sample.timeMs - timeMs) <= withinMs)
    expect(lags.length, groupId).toBeGreaterThanOrEqual(6)
    expect(lags[0]?.timeMs, groupId).toBeGreaterThan(compactedUntilMs - NEAR_MS)
    for (const { timeMs, lagRecords } of lags) {
      const seen = near(timeMs, NEAR_MS).map(({ lag }) => lag)
      expect(lagRecords, groupId).toBeGreaterThanOrEqual(Math.min(...seen) - PARTITIONS.length)
      expect(lagRecords, groupId).toBeLessThanOrEqual(Math.max(...seen) + PARTITIONS.length)
    }
    const settled = own.filter(
      ({ timeMs, clientIds }) =>
        timeMs > (lags[0]?.timeMs ?? 0) &&
        near(timeMs, SETTLED_MS).every((other) => other.clientIds === clientIds),
    )
    const recoveredAt = (timeMs: number) =>
      spans
        .find(
          ({ sinceSeconds, untilSeconds }) =>
            sinceSeconds * 1_000 <= timeMs && timeMs <= (untilSeconds + 1) * 1_000,
        )
        ?.members.map(({ clientId }) => clientId)
        .sort()
        .join()
    expect(
      settled.map(({ timeMs }) => recoveredAt(timeMs)),
      groupId,
    ).toEqual(settled.map(({ clientIds }) => clientIds))
  }
})
