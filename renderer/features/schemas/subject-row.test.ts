import { describe, expect, it } from 'vitest'
import type { SubjectDetails } from '#contract/kafka/schemas'
import { countSubjectsByType, filterSubjectRows, type SubjectRow } from './subject-row.ts'

const row = (subject: string, type: SubjectDetails['type'], error: string | null = null): SubjectRow => ({
  subject,
  details: undefined,
  summary: {
    subject,
    type,
    latestVersion: 2,
    latestId: 1,
    versionCount: 2,
    compatibility: 'BACKWARD',
    isCompatibilityInherited: true,
    isDeleted: false,
    error,
  },
})

const rows = [
  row('orders-value', 'AVRO'),
  row('order-events-value', 'JSON', 'unreadable'),
  row('carts-value', 'AVRO'),
]
const subjectNames = (resultRows: readonly SubjectRow[]) => resultRows.map(({ subject }) => subject)

describe('filterSubjectRows', () => {
  it('returns subjects whose name contains all search words, and subjects with a matching field', () => {
    const matches = [{ subject: 'carts-value', match: 'field events' }]
    const resultRows = filterSubjectRows(rows, { text: 'VALUE events', type: null, matches })
    expect(subjectNames(resultRows)).toEqual(['order-events-value', 'carts-value'])
    expect(resultRows.map(({ match }) => match)).toEqual([undefined, 'field events'])
  })

  it('returns only subjects of the selected schema type', () => {
    expect(subjectNames(filterSubjectRows(rows, { text: '', type: 'JSON', matches: [] }))).toEqual([
      'order-events-value',
    ])
  })
})

describe('countSubjectsByType', () => {
  it('counts types, versions and errors', () => {
    expect(countSubjectsByType(rows)).toEqual({
      types: { AVRO: 2, JSON: 1, PROTOBUF: 0 },
      versionCount: 6,
      errorCount: 1,
    })
  })

  it('returns null until the summaries of all subjects are loaded', () => {
    expect(
      countSubjectsByType([...rows, { subject: 'late-value', details: undefined, summary: undefined }]),
    ).toBeNull()
  })
})
