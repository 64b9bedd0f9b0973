import { assert } from '#broker/base'
import type { LinesEvent, WholeRecord } from '#contract/kafka/messages'
import { LINE_FEED } from './line-bytes.ts'

type ValueRecord = Pick<WholeRecord, 'topic' | 'partition' | 'offset' | 'value'> & {
  /** Takes the place of the value's text, if the value is printable ASCII and not empty. */
  readonly asciiBytes?: Uint8Array | undefined
}

export type ValueLines = Extract<LinesEvent, { type: 'lines' }>

/** Writes the value of each record as a line, as `loupe consume --format raw` prints it. */
export function toValueLines(records: readonly ValueRecord[]): ValueLines {
  let sizeBytes = 0
  for (const { asciiBytes, value } of records)
    sizeBytes += (asciiBytes?.length ?? Buffer.byteLength(value.text)) + 1
  // A message between threads copies all the memory behind a buffer, so this one shares none.
  const bytes = Buffer.allocUnsafeSlow(sizeBytes)
  let position = 0
  let lossyRecord: ValueLines['lossyRecord'] = null
  for (const { asciiBytes, value, topic, partition, offset } of records) {
    if (asciiBytes !== undefined) bytes.set(asciiBytes, position)
    else if (lossyRecord === null && isLossy(value))
      lossyRecord = { ...(topic !== undefined && { topic }), partition, offset }
    position += asciiBytes?.length ?? bytes.write(value.text, position)
    bytes[position++] = LINE_FEED
  }
  assert(position === sizeBytes, 'the lines fill their buffer')
  return { type: 'lines', bytes, recordCount: records.length, lossyRecord }
}

function isLossy({ kind, text }: ValueRecord['value']): boolean {
  return (
    kind === 'binary' || text === '' || text[0] === '\ufeff' || text.endsWith('\r') || text.includes('\n')
  )
}
