import { expect, it } from 'vitest'
import { DEAD_LETTER_TOPIC_PATTERN, findQueryProblem } from './workload-problems.ts'

it('counts a running query that skips every record as broken', () => {
  const query = { state: 'running', problem: null, errorCount: 2, skippedCount: 2 } as const
  expect(findQueryProblem(query)?.tone).toBe('notice')
  expect(findQueryProblem({ ...query, isSkippingAll: true })?.tone).toBe('bad')
  expect(findQueryProblem({ ...query, isSkippingAll: true, state: 'paused' })?.tone).toBe('notice')
})

it('recognises the names of dead letter topics, but not these letters inside a word', () => {
  const names = ['a.DLT', 'a-dlt-0', 'ordersDLQ', 'ordersDlt', 'dlqorders', 'aDeadLetter', 'A_DEAD_LETTERS']
  expect([...names, 'handltime'].filter((name) => DEAD_LETTER_TOPIC_PATTERN.test(name))).toEqual(names)
})
