import { describe, expect, it } from 'vitest'
import { markAsEarlierResult, NOT_RUN, type Row, readPage, renderPage } from './interop-page.ts'

const row: Row = {
  name: 'kafka-topics',
  version: '4.3.2',
  checks: 'create | delete, with <angles> & `ticks`',
  runs: {
    1: { result: 'passed', durationMs: 1_200 },
    3: { result: 'failed: expected a | b', durationMs: 34_500 },
  },
}

describe('the compatibility page', () => {
  it('reads the results that it has written', () => {
    expect(readPage(renderPage([row, { ...row, name: 'new', runs: { 1: NOT_RUN, 3: NOT_RUN } }]))).toEqual([
      row,
      { ...row, name: 'new', runs: { 1: NOT_RUN, 3: NOT_RUN } },
    ])
  })

  it('has no rows before the first run', () => {
    expect(readPage('')).toEqual([])
  })

  it('marks an earlier result as not run on this machine, but only once', () => {
    const markedRun = markAsEarlierResult(row.runs[1])
    expect(markedRun.result).toBe('passed earlier; not run on this machine')
    expect(markAsEarlierResult(markedRun)).toEqual(markedRun)
    expect(markAsEarlierResult(NOT_RUN).result).toBe('not run on this machine')
  })
})
