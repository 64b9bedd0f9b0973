/** What replaces a value that a rule names. */

import { type JsonNode, MASK, PayloadError, parseJsonNode } from '#broker/data'
import { isJson } from '#broker/data/serde'
import type { PayloadPart } from '../../decode/index.ts'
import type { Hasher } from '../../mask/index.ts'
import { BadRecordError } from '../source-record.ts'
import type { Draft } from './draft.ts'
import { mapScalars } from './edit-json.ts'
import { writeIntegerBytes } from './integer-bytes.ts'

/** What a rule makes of a JSON value, of text and of bytes. Null removes them. */
export interface Replacer {
  readonly json: (node: JsonNode) => string | null
  readonly text: (text: string) => string | null
  readonly bytes: (bytes: Buffer) => Buffer | null
}

export function createReplacer(
  rule: { readonly action: 'mask' | 'hash' | 'remove' } | { readonly action: 'set'; readonly value: string },
  hasher: Hasher,
): Replacer {
  switch (rule.action) {
    case 'remove':
      return { json: () => null, text: () => null, bytes: () => null }
    case 'set':
      return { json: () => toJson(rule.value), text: () => rule.value, bytes: () => Buffer.from(rule.value) }
    case 'mask':
      return {
        json: maskScalars,
        text: (text) => (/^-?\d+$/.test(text) ? '0' : MASK),
        bytes: (bytes) => Buffer.alloc(bytes.length),
      }
    case 'hash':
      return {
        json: (node) =>
          mapScalars(node, (scalar) => {
            if (scalar.kind === 'string') return JSON.stringify(hasher.hashText(scalar.value))
            // Any hash of a boolean would reveal it.
            return scalar.kind === 'number' ? hasher.hashNumber(scalar.text) : 'false'
          }),
        text: (text) => hasher.hashText(text),
        bytes: (bytes) => Buffer.alloc(bytes.length, hasher.hashBytes(bytes)),
      }
  }
}

export function replacePart(
  draft: Draft,
  part: PayloadPart,
  { replacer, isSet }: { readonly replacer: Replacer; readonly isSet: boolean },
): 'applied' | 'absent' {
  const content = draft.read(part)
  if (content === null && !isSet) return 'absent'
  const digits = isSet ? null : draft.readInteger(part)
  const otherDigits = digits && replacer.text(digits)
  if (otherDigits !== null)
    draft.write(part, writeIntegerBytes(otherDigits, draft.record[part]()?.length ?? 0))
  else if (typeof content !== 'string') draft.write(part, replacer.bytes(content ?? Buffer.alloc(0)))
  else {
    const staysJson = draft.isEncodedJson(part) && isJson(content)
    draft.write(part, staysJson ? replacer.json(parse(content)) : replacer.text(content))
  }
  return 'applied'
}

export function isDocument(draft: Draft, part: PayloadPart, text: string): boolean {
  return (draft.isEncodedJson(part) || /^\s*[[{"]/.test(text)) && isJson(text)
}

export function maskScalars(node: JsonNode): string {
  return mapScalars(node, ({ kind }) => ({ string: `"${MASK}"`, number: '0', boolean: 'false' })[kind])
}

export function toJson(text: string): string {
  return isJson(text) ? text : JSON.stringify(text)
}

export function parse(text: string): JsonNode {
  try {
    return parseJsonNode(text, { allowsDuplicateKeys: true })
  } catch (error) {
    throw error instanceof PayloadError ? new BadRecordError(error.message) : error
  }
}
