import { describe, expect, it } from 'vitest'
import {
  markAsEarlierResult,
  NOT_RUN,
  type ProgramResultRow,
  parsePage,
  renderPage,
  renderSummary,
} from './interop-page.ts'

const row: ProgramResultRow = {
  name: 'kafka-topics',
  version: '4.3.2',
  checksDescription: 'create | delete, with <angles> & `ticks`',
  runs: {
    1: { result: 'passed', durationMs: 1_200 },
    3: { result: 'failed: expected a | b', durationMs: 34_500 },
  },
}

describe('the compatibility page', () => {
  it('is parsed back into the rows from which it was rendered', () => {
    expect(parsePage(renderPage([row, { ...row, name: 'new', runs: { 1: NOT_RUN, 3: NOT_RUN } }]))).toEqual([
      row,
      { ...row, name: 'new', runs: { 1: NOT_RUN, 3: NOT_RUN } },
    ])
  })

  it('has a summary in which programs with the same version and results share a row', () => {
    const rows = [row, { ...row, name: 'kafka-acls' }, { ...row, name: 'Sarama', version: '1.62.0' }]
    expect(renderSummary(rows)).toContain(
      '| kafka-topics; kafka-acls | 4.3.2 | passed | failed |\n| Sarama | 1.62.0 | passed | failed |',
    )
  })

  it('is parsed as an empty list of rows if its text is empty', () => {
    expect(parsePage('')).toEqual([])
  })

  it('appends "not run on this machine" to an earlier result only once', () => {
    const markedRun = markAsEarlierResult(row.runs[1])
    expect(markedRun.result).toBe('passed earlier; not run on this machine')
    expect(markAsEarlierResult(markedRun)).toEqual(markedRun)
    expect(markAsEarlierResult(NOT_RUN).result).toBe('not run on this machine')
  })
})
