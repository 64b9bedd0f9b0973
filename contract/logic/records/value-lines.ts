import type { LinesEvent, WholeRecord } from '../../messages.ts'

/** Writes the value of each record as a line, as `loupe consume --format raw` prints it. */
export function toValueLines(
  records: readonly Pick<WholeRecord, 'partition' | 'offset' | 'value'>[],
): Extract<LinesEvent, { type: 'lines' }> {
  const record = records.find(
    ({ value: { kind, text } }) =>
      kind === 'binary' || text === '' || text[0] === '\ufeff' || text.endsWith('\r') || text.includes('\n'),
  )
  return {
    type: 'lines',
    text: [...records.map(({ value }) => value.text), ''].join('\n'),
    recordCount: records.length,
    lossyRecord: record === undefined ? null : { partition: record.partition, offset: record.offset },
  }
}
