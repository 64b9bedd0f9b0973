import { expect, it } from 'vitest'
import type { TestStep } from '#contract/types/connection-checks'
import { buildTestRows, summarizeTest } from './connection-test-rows.ts'

function stepResult(step: TestStep['step'], overrides: Partial<TestStep> = {}): TestStep {
  return {
    step,
    target: 'a:1',
    outcome: 'ok',
    durationMs: 1,
    detail: '',
    suggestedAddress: null,
    broker: null,
    ...overrides,
  }
}

const joinedOutcomes = (steps: readonly TestStep[], isRunning: boolean) =>
  buildTestRows(steps, { protocol: 'SASL_PLAINTEXT', hasRegistry: false, isRunning })
    .map(({ outcome }) => outcome)
    .join(' ')

it('lists every step even before it has run, and marks the steps after a failure as skipped', () => {
  const steps = [stepResult('resolve'), stepResult('connect')]
  expect(joinedOutcomes(steps, true)).toBe(
    'ok ok skipped running waiting waiting waiting waiting waiting skipped',
  )
  expect(joinedOutcomes([...steps, stepResult('sasl', { outcome: 'failed' })], false)).toBe(
    `ok ok skipped failed${' skipped'.repeat(6)}`,
  )
})

it('lists every broker and the first bootstrap server, and lists other bootstrap servers only if they have a problem', () => {
  const steps = [
    ...['a:1', 'b:1'].flatMap((target) => [
      stepResult('resolve', { target }),
      stepResult('advertised', { target }),
    ]),
    stepResult('resolve', { target: 'c:1', outcome: 'failed' }),
  ]
  const rows = buildTestRows(steps, { protocol: 'SSL', hasRegistry: true, isRunning: false })
  expect(rows.flatMap((row) => ('target' in row ? `${row.step} ${row.target}` : []))).toEqual([
    'resolve a:1',
    'resolve c:1',
    'advertised a:1',
    'advertised b:1',
  ])
})

it('reports how many partitions an unreachable broker leads', () => {
  const broker = { id: 2, leaderCount: 41, partitionCount: 123 }
  expect(
    summarizeTest([stepResult('metadata'), stepResult('advertised', { outcome: 'failed', broker })]),
  ).toEqual({
    tone: 'bad',
    text: 'Connected, but broker 2 cannot be reached',
    explanation:
      'It leads 41 of 123 partitions. From this machine, you cannot write to these partitions, and can read them only from their followers.',
  })
})
