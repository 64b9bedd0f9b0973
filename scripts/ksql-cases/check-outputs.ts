/** Compares the records of a run with its `outputs`. */
import { isDeepStrictEqual } from 'node:util'
import { matches, showActual, showExpected } from './compare-values.ts'
import type { CaseRecord, CaseRun } from './read-cases.ts'
import { type CodecContext, decodeRecord, type RawRecord } from './record-codec.ts'

/** Returns the first difference in one topic, or null. */
export async function findOutputDifference(
  run: CaseRun,
  records: readonly RawRecord[],
  context: CodecContext,
): Promise<string | null> {
  const { topic } = context.source
  const expectedRecords = run.outputs.filter((record) => record.topic === topic)
  const decoded = await Promise.all(
    records.map(async (record) => ({ ...record, ...(await decodeRecord(record, context)) })),
  )
  for (let index = 0; index < Math.max(expectedRecords.length, decoded.length); index++) {
    const [expected, actual] = [expectedRecords[index], decoded[index]]
    const isEqual =
      expected !== undefined &&
      actual !== undefined &&
      matches(expected.key, actual.key) &&
      matches(expected.value, actual.value) &&
      (expected.window === null || isDeepStrictEqual(expected.window, actual.window)) &&
      (expected.timestampMs === null ||
        expected.timestampMs === actual.timestampMs ||
        (expected.timestampMs === 0 && run.inputs.length === 0)) &&
      showHeaders(expected) === showHeaders(actual)
    if (isEqual) continue
    const left =
      expected && `${showExpected(expected.key)} ${showExpected(expected.value)} ${showRest(expected)}`
    const right = actual && `${showActual(actual.key)} ${showActual(actual.value)} ${showRest(actual)}`
    return `record ${index + 1} of ${topic}: expected ${left ?? 'nothing'}, but found ${right ?? 'nothing'}`
  }
  return null
}

function showHeaders({ headers }: Pick<CaseRecord, 'headers'>): string {
  return headers.map(({ key, value }) => ` ${key}=${value?.toString('base64')}`).join('')
}

function showRest(record: Pick<CaseRecord, 'timestampMs' | 'window' | 'headers'>): string {
  const { timestampMs, window } = record
  return `at ${timestampMs ?? 'any time'}${window === null ? '' : ` in ${window.startMs}-${window.endMs}`}${showHeaders(record)}`
}
