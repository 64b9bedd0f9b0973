/** Searches the text that a producer has written, where a format shows it in another form. */

import { PayloadError } from '#broker/data'
import { readText, readXmlText, rewriteXml } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import type { PayloadPart } from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { MaskedView } from './masked-view.ts'

/** Returns the parts of a decoded key or value that its text does not show in a readable form. Masking hides them. */
export function listBinaryParts(view: RecordView, part: PayloadPart): readonly Buffer[] {
  const parts = view instanceof DecodedRecord ? view.getDecodedPayload(part)?.innerParts : undefined
  return parts?.binary.map(({ bytes }) => bytes) ?? []
}

/** True if a key or value that a binary format has decoded contains these bytes. With masking, only its text counts. */
export function storesBytes(view: RecordView, part: PayloadPart, needle: Buffer): boolean {
  const bytes =
    view instanceof DecodedRecord && view.getDecodedPayload(part) !== null ? view.storedBytes(part) : null
  return bytes !== null && bytes.includes(needle) && typeof readText(bytes) !== 'string'
}

/**
 * Searches XML as it is written, and Connect's envelope with its stored decimals and times. `search` returns -1 for no match.
 * With masking, it searches XML with its hidden values replaced, and no stored envelope.
 */
export function containsInOriginal(
  view: RecordView,
  part: PayloadPart,
  search: (bytes: Buffer) => number,
): boolean {
  const record = view instanceof MaskedView ? view.original : view
  if (!(record instanceof DecodedRecord)) return false
  const decoded = record.getDecodedPayload(part)
  const bytes = record.storedBytes(part)
  if (bytes === null || decoded === null) return false
  const isMasked = view instanceof MaskedView && view.changes[part]
  if (decoded.format === 'connect') return !isMasked && search(bytes) >= 0
  if (decoded.format !== 'xml') return false
  const isInXml = (xml: Buffer) => search(Buffer.from(readXmlText(xml))) >= 0
  try {
    // The masker has not seen the fields of a document that does not decode.
    if ('reason' in decoded) return view === record && search(bytes) >= 0
    return isInXml(bytes) && (!isMasked || isInXml(rewriteXml(bytes, view[part]()?.toString() ?? '')))
  } catch (error) {
    if (error instanceof PayloadError) return false // a mask has replaced a whole element
    throw error
  }
}
