import { matchesFilter } from '#broker/data'
import type { SchemaType, SubjectDetails, SubjectSummary } from '#contract/kafka/schemas'

/** A row of the subject list. `summary` and `details` are undefined until they have loaded. */
export interface SubjectRow {
  readonly subject: string
  /** Loaded for every subject if a filter, a count or the sort order needs it. */
  readonly summary: SubjectSummary | undefined
  readonly details: SubjectDetails | undefined
  /** The field name or schema id that matched the filter text. */
  readonly match?: string
}

export const subjectRowKey = ({ subject }: SubjectRow) => subject

export interface SubjectSearch {
  readonly text: string
  readonly type: SchemaType | null
  /** Subjects with a field or id that matches the text. */
  readonly matches: readonly { readonly subject: string; readonly match: string }[]
}

/**
 * Filters the rows by schema type and text. A row matches the text if its subject name contains every word, or if
 * `matches` lists its subject.
 */
export function filterSubjectRows(
  rows: readonly SubjectRow[],
  { text, type, matches }: SubjectSearch,
): readonly SubjectRow[] {
  const words = text.toLowerCase().split(/\s+/)
  const matchBySubject = new Map(matches.map(({ subject, match }) => [subject, match]))
  return rows.flatMap((row) => {
    if (type !== null && row.summary?.type !== type) return []
    if (words.every((word) => matchesFilter(row.subject, word))) return [row]
    const match = matchBySubject.get(row.subject)
    return match === undefined ? [] : [{ ...row, match }]
  })
}

export interface TypeCounts {
  readonly types: Readonly<Record<SchemaType, number>>
  readonly versionCount: number
  /** Number of subjects whose details could not be read. */
  readonly errorCount: number
}

/** Counts the subjects of each schema type, and their versions. Returns null until the summaries of all subjects are loaded. */
export function countSubjectsByType(rows: readonly SubjectRow[]): TypeCounts | null {
  const types = { AVRO: 0, JSON: 0, PROTOBUF: 0 }
  let versionCount = 0
  let errorCount = 0
  for (const { summary } of rows) {
    if (summary === undefined || summary.versionCount === null) return null
    types[summary.type]++
    versionCount += summary.versionCount
    if (summary.error !== null) errorCount++
  }
  return { types, versionCount, errorCount }
}
