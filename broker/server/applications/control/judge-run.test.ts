import { expect, it } from 'vitest'
import { Tallies } from '../tallies.ts'
import { judgeFault } from './judge-run.ts'

const LOST_INPUT = { topic: 'orders', partition: 0, offset: 7, timestampMs: null, key: null, id: null }

function judgeCrash(software: string) {
  return judgeFault({
    fault: 'crash',
    application: {
      software: [software],
      framework: null,
      aliases: new Set(),
      tallies: new Tallies(),
      isConnected: true,
    },
    audit: {
      inputCount: 1,
      onceCount: 0,
      lostCount: 1,
      twiceCount: 0,
      outOfOrderCount: 0,
      openCount: 0,
      problems: [],
      records: [{ ...LOST_INPUT, outcome: 'lost', outputCount: 0 }],
    },
    duplicateCount: 0,
    readAgainCount: 0,
    recoveryMs: 100,
    uncheckedReason: null,
    hasAuditFailed: false,
    partitions: { stalled: [], idle: [] },
    unansweredCount: 0,
    refusedCount: 0,
    resentCount: 0,
    faultAtMs: 0,
    progress: [],
  })
}

it('gives advice for an early commit that fits both manual and automatic commits', () => {
  expect(judgeCrash('librdkafka 2.16.2').loss?.advice).toMatch(
    /^Commit an input only after .* If your code commits, .* If the client commits automatically, /,
  )
})

it.each([
  ['apache-kafka-java 4.4.0', 'producer.flush() before consumer.commitSync()'],
  ['librdkafka 2.16.2', 'flush() before commit(); with automatic commits'],
  ['kgo 1.20.0', 'ProduceSync before CommitRecords; with automatic commits'],
  ['aiokafka 0.15.0', 'await send_and_wait() before consumer.commit()'],
])('starts the fix for an early commit of %s with the order of the calls', (software, start) => {
  expect(judgeCrash(software).fixes[0]?.setting.slice(0, start.length)).toBe(start)
})
