/**
 * Runs short versions of the `npm run chaos` workloads. Random nodes are killed during each workload: an idempotent
 * producer, a transactional copy job, and random transactions.
 */
import { describe, expect, it } from 'vitest'
import { pickSeed } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { runCopyWorkload } from '../chaos/copy-workload.ts'
import { runProduceWorkload } from '../chaos/produce-workload.ts'
import { runTransactionWorkload } from '../chaos/transaction-workload.ts'

const chaosPlan = {
  seconds: 8,
  killEveryMs: 4_000,
  seed: pickSeed(7),
  isolation: 'process',
  victims: 'all',
} as const

describe('a cluster whose nodes are killed at random', () => {
  it('keeps every acknowledged record once and in order, with the same bytes on every replica', {
    timeout: scaleTimeout(180_000),
  }, async () => {
    const outcome = await runProduceWorkload(chaosPlan)
    expect(outcome.acknowledgedCount).toBeGreaterThan(1_000)
    expect(outcome).toMatchObject({ lostCount: 0, duplicateCount: 0, outOfOrderCount: 0 })
    expect(outcome.replicas.differentPartitions).toEqual([])
  })

  it('lets a transactional copy job copy every record exactly once, even if its workers crash', {
    timeout: scaleTimeout(300_000),
  }, async () => {
    const outcome = await runCopyWorkload(chaosPlan)
    expect(outcome.numberCount).toBeGreaterThan(100)
    expect(outcome).toMatchObject({ missingCount: 0, duplicateCount: 0, copiedSum: 2 * outcome.sum })
    expect(outcome.replicas.differentPartitions).toEqual([])
  })

  it('returns only the committed records while producers abort, time out and crash', {
    timeout: scaleTimeout(180_000),
  }, async () => {
    const { seed } = chaosPlan
    const outcome = await runTransactionWorkload({
      seconds: 8,
      killEveryMs: 2_000,
      seed,
      isolation: 'thread',
      victims: 'brokers',
    })
    expect(outcome.transactions.committed).toBeGreaterThan(0)
    expect(outcome.transactions.aborted).toBeGreaterThan(0)
    expect(outcome).toMatchObject({ seed, differences: [], replicas: { differentPartitions: [] } })
  })
})
