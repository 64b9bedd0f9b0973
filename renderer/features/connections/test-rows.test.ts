import { expect, it } from 'vitest'
import type { TestStep } from '#contract/connections'
import { rowsOf, summaryOf } from './test-rows.ts'

function result(step: TestStep['step'], change: Partial<TestStep> = {}): TestStep {
  return {
    step,
    target: 'a:1',
    outcome: 'ok',
    durationMs: 1,
    detail: '',
    suggestedAddress: null,
    broker: null,
    ...change,
  }
}

const outcomesOf = (steps: readonly TestStep[], isRunning: boolean) =>
  rowsOf(steps, { protocol: 'SASL_PLAINTEXT', hasRegistry: false, isRunning })
    .map(({ outcome }) => outcome)
    .join(' ')

it('lists all steps from the start, and marks the steps after a failure as skipped', () => {
  const steps = [result('resolve'), result('connect')]
  expect(outcomesOf(steps, true)).toBe(
    'ok ok skipped running waiting waiting waiting waiting waiting skipped',
  )
  expect(outcomesOf([...steps, result('sasl', { outcome: 'failed' })], false)).toBe(
    `ok ok skipped failed${' skipped'.repeat(6)}`,
  )
})

it('lists each broker, but additional bootstrap servers only if they have a problem', () => {
  const steps = [
    ...['a:1', 'b:1'].flatMap((target) => [result('resolve', { target }), result('advertised', { target })]),
    result('resolve', { target: 'c:1', outcome: 'failed' }),
  ]
  const rows = rowsOf(steps, { protocol: 'SSL', hasRegistry: true, isRunning: false })
  expect(rows.flatMap((row) => ('target' in row ? `${row.step} ${row.target}` : []))).toEqual([
    'resolve a:1',
    'resolve c:1',
    'advertised a:1',
    'advertised b:1',
  ])
})

it('says how many partitions an unreachable broker leads', () => {
  const broker = { id: 2, leaderCount: 41, partitionCount: 123 }
  expect(summaryOf([result('metadata'), result('advertised', { outcome: 'failed', broker })])).toEqual({
    tone: 'bad',
    text: 'Connected, but broker 2 cannot be reached',
    effect: 'It leads 41 of 123 partitions. You cannot read or write them from here.',
  })
})
