import { expect, it } from 'vitest'
import { findQueryProblem } from './workload-problems.ts'

it('counts a running query that skips every record as broken', () => {
  const query = { state: 'running', problem: null, errorCount: 2, skippedCount: 2 } as const
  expect(findQueryProblem(query)?.tone).toBe('notice')
  expect(findQueryProblem({ ...query, isSkippingAll: true })?.tone).toBe('bad')
  expect(findQueryProblem({ ...query, isSkippingAll: true, state: 'paused' })?.tone).toBe('notice')
})
