import type { AppClient } from '#contract'
import type { ActivityEntry } from '#contract/activity'
import type { Job } from '#contract/jobs'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { nowMs } from '../lib/now.ts'
import { sleep } from './fake-stream.ts'

type SampleEntry = readonly [
  minutesAgo: number,
  action: string,
  object: string,
  before: string | null,
  after: string | null,
]

const SAMPLE_ENTRIES: readonly SampleEntry[] = [
  [2, 'Delete topic', 'scratch.ab-test', 'records=4210332', null],
  [2, 'Add partitions', 'shop.carts.abandoned', 'partitions=6', 'partitions=12'],
  [3, 'Change config', 'analytics.page-views', 'retention.ms=604800000', 'retention.ms=259200000'],
  [9, 'Change config', 'shop.customers', 'retention.ms=604800000', 'retention.ms=7776000000'],
  [95, 'Export', 'billing.invoices to invoices.csv', null, 'Wrote 236633 records.'],
  [1_500, 'Create topic', 'shop.returns', null, '6 partitions'],
]

export function fakeActivity(): AppClient['activity'] {
  const entries = SAMPLE_ENTRIES.map(
    ([minutesAgo, action, objectName, before, after], index): ActivityEntry => {
      const isConfigChange = action === 'Change config'
      return {
        id: SAMPLE_ENTRIES.length - index,
        timeMs: nowMs() - minutesAgo * 60_000,
        connectionId: LOCAL_CONNECTION_ID,
        kind: action === 'Export' ? 'job' : 'change',
        action,
        objectName,
        before,
        after,
        error: index === 3 ? 'Policy: retention.ms is at most 30 days.' : null,
        command: isConfigChange
          ? `kafka-configs.sh --bootstrap-server 127.0.0.1:9092 --alter --entity-type topics --entity-name ${objectName} --add-config ${after}`
          : null,
        undo:
          isConfigChange && index !== 3
            ? { type: 'topicConfig', topic: objectName, config: 'retention.ms', value: '604800000' }
            : null,
        undoneBy: null,
      }
    },
  )
  return {
    watch: async function* ({ search, show }, call) {
      const matchingEntries = entries.filter(
        (entry) =>
          JSON.stringify(entry).toLowerCase().includes(search.toLowerCase()) &&
          (show === 'all' ||
            (show === 'failed' ? entry.error !== null : entry.kind === (show === 'jobs' ? 'job' : 'change'))),
      )
      yield { entries: matchingEntries, matchCount: matchingEntries.length, failedCount: 1 }
      await sleep(2_000_000_000, call?.signal)
    },
  }
}

export function fakeJobs(): AppClient['jobs'] {
  const job: Job = {
    id: 'export',
    connectionId: LOCAL_CONNECTION_ID,
    title: 'Export shop.clicks to clicks.parquet',
    state: 'running',
    canPause: true,
    isPaused: false,
    startedAtMs: nowMs() - 180_000,
    endedAtMs: null,
    progress: { done: 14_776_895, total: 36_041_207, unit: 'records', text: '2.9 GiB written' },
    result: null,
  }
  return {
    watch: async function* (_, call) {
      yield [job]
      await sleep(2_000_000_000, call?.signal)
    },
    cancel: async () => ({}),
    pause: async () => ({}),
    dismiss: async () => ({}),
  }
}
