/** Masks the other places in which a record repeats a value that masking has hidden. A file of several topics needs that. */

import { jsonStringsOr, MASK, ValueView } from '#broker/data'
import { isJson } from '#broker/data/serde'
import type { TextPayload, TextRecord } from '#logic/records/record-text'
import { createWordFinder, isDistinctive, isRepeat, listRemoved, replaceWords } from './distinctive-text.ts'

const JSON_SCALAR = jsonStringsOr(/-?\d[\d.eE+-]*/)

/** Takes the rows of one topic. A tombstone has no value that shows what its key contains, so its key is treated like the earlier ones, and masked if there are none. */
export function createCopyMasker(): <Row extends TextRecord>(row: Row, masked: Row) => Row {
  let hasHiddenKeys = false
  let hasSeenValue = false
  return (row, masked) => {
    const result = maskCopies(row, masked)
    hasHiddenKeys ||= result.key.text !== masked.key.text
    hasSeenValue ||= row.value.kind !== 'null'
    const isKeyUnknown =
      (hasHiddenKeys || !hasSeenValue) && row.value.kind === 'null' && row.key.kind !== 'null'
    return isKeyUnknown ? { ...result, key: { ...result.key, kind: 'text', text: MASK } } : result
  }
}

function maskCopies<Row extends TextRecord>(row: Row, masked: Row): Row {
  const listPayloads = ({ key, value, headers }: TextRecord) => [
    key,
    value,
    ...headers.map((each) => each.value),
  ]
  const maskedPayloads = listPayloads(masked)
  const hiddenTexts = new Set(
    listPayloads(row).flatMap((payload, index) => {
      const after = maskedPayloads[index] ?? payload
      return after.text === payload.text
        ? []
        : listRemoved(listTexts(payload), listTexts(after)).map(({ text }) => text)
    }),
  )
  if (hiddenTexts.size === 0) return masked
  const findWords = createWordFinder([...hiddenTexts].filter(isDistinctive))
  const maskText = (text: string, isWholePayload: boolean) => {
    if (hiddenTexts.has(text) && isRepeat(text, isWholePayload)) return MASK
    return replaceWords(text, findWords(text), () => MASK)
  }
  const maskScalar = (source: string) => {
    const text: string = source.startsWith('"') ? JSON.parse(source) : source
    const result = maskText(text, false)
    return result === text ? source : JSON.stringify(result)
  }
  const mask = <Payload extends TextPayload>(payload: Payload): Payload => {
    if (payload.kind === 'text') return { ...payload, text: maskText(payload.text, true) }
    return payload.kind === 'json' && isJson(payload.text)
      ? { ...payload, text: payload.text.replace(JSON_SCALAR, maskScalar) }
      : payload
  }
  const headers = masked.headers.map(({ key, value }) => ({ key, value: mask(value) }))
  return { ...masked, key: mask(masked.key), value: mask(masked.value), headers }
}

function listTexts({ kind, text }: TextPayload): readonly { readonly text: string }[] {
  if (kind !== 'json' || !isJson(text)) return [{ text }]
  return ValueView.open(text)
    .listScalars({ entersStrings: true })
    .filter(({ type }) => type === 'string' || type === 'number')
}
