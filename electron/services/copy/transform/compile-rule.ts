/** Compiles the rules of a copy to functions that change a record. */

import { MASK } from '#broker/base/mask'
import { type JsonNode, parseJsonNode } from '#broker/serde/json-text/json-node'
import { Masker } from '#broker/serde/masker'
import { PayloadError } from '#broker/serde/payload-error'
import { isJson, readText } from '#broker/serde/text-decoder'
import type { CopyRule } from '#contract/copy'
import { ValueView } from '#contract/logic/records/value-view'
import type { MaskingRules } from '#contract/settings'
import type { PayloadPart } from '../../shared/payloads/schema-payload.ts'
import { BadRecordError, PARTS } from '../source-record.ts'
import type { PartRule } from '../unused-rules.ts'
import type { Draft } from './draft.ts'
import { JsonEdit, mapScalars } from './edit-json.ts'
import { Hasher } from './hasher.ts'
import { compileScriptRule } from './script-rule.ts'

export interface RuleSettings {
  readonly hashSecret: string
  readonly maskingRules: MaskingRules
}

/** `absent`: the record lacks the part that the rule names. @throws BadRecordError. */
export type RuleStep = (draft: Draft) => 'applied' | 'absent' | 'dropped'

/** What a rule makes of a JSON value, of text and of bytes. Null removes them. */
interface Replacer {
  readonly json: (node: JsonNode) => string | null
  readonly text: (text: string) => string | null
  readonly bytes: (bytes: Buffer) => Buffer | null
}

/** @throws AppError with code `invalid-input` for invalid JavaScript or an invalid masking pattern. */
export function compileRule(rule: CopyRule, settings: RuleSettings): RuleStep {
  if (rule.action === 'maskingRules') return compileMasking(new Masker(settings.maskingRules))
  if (rule.action === 'script') {
    const run = compileScriptRule(rule.source)
    return (draft) => (run(draft) ? 'applied' : 'dropped')
  }
  const { target } = rule
  const replacer = createReplacer(rule, new Hasher(settings.hashSecret))
  if (target.type === 'header') return compileHeaderRule(rule, target.name, replacer)
  if (!('path' in target))
    return (draft) => replacePart(draft, target.type, { replacer, isSet: rule.action === 'set' })
  const part = target.type === 'field' ? 'value' : 'key'
  return (draft) => {
    const text = draft.readJson(part)
    if (text === null) return 'absent'
    parse(text) // limits the depth
    const root = ValueView.open(text)
    const options = draft.pathOptionsOf(part)
    const fields = root.find(target.path, options)
    const edit = new JsonEdit(root)
    const keepsTypes = (rule.action === 'mask' || rule.action === 'hash') && root.wrappedPath[0] === 'payload'
    for (const field of keepsTypes
      ? fields.flatMap((each) => each.listScalars({ entersStrings: false }))
      : fields) {
      const bytes =
        keepsTypes && isConnectBytes(field) ? replacer.bytes(Buffer.from(field.text, 'base64')) : null
      edit.replace(
        field,
        bytes === null ? replacer.json(parse(field.source)) : `"${bytes.toString('base64')}"`,
      )
    }
    if (rule.action === 'set') edit.addMissing(target.path, toJson(rule.value), options)
    // Protobuf has its 64-bit integers and its bytes as strings, and these cannot hold the usual mask.
    const strings =
      rule.action === 'mask' && !keepsTypes && draft.isEncodedJson(part) ? listCodedStrings(fields) : []
    if (strings.length > 0 && !draft.accepts(part, edit.text))
      draft.write(part, maskCodedStrings(root, fields))
    else draft.write(part, edit.text)
    return fields.length > 0 || rule.action === 'set' ? 'applied' : 'absent'
  }
}

const INTEGER = /^-?\d+$/
const BASE64 = /^(?=(?:.{4})+$)[A-Za-z\d+/]+={0,2}$/

function listCodedStrings(fields: readonly ValueView[]): ValueView[] {
  return fields
    .flatMap((field) => field.listScalars({ entersStrings: false }))
    .filter(({ type, text }) => type === 'string' && (INTEGER.test(text) || BASE64.test(text)))
}

/** Masks the fields, with zero for the strings that can be integers, and no bytes for those that can be Base64. */
function maskCodedStrings(root: ValueView, fields: readonly ValueView[]): string {
  const edit = new JsonEdit(root)
  for (const scalar of fields.flatMap((field) => field.listScalars({ entersStrings: false })))
    edit.replace(scalar, maskScalars(parse(scalar.source)))
  for (const scalar of listCodedStrings(fields))
    edit.replace(scalar, INTEGER.test(scalar.text) ? '"0"' : '""')
  return edit.text
}

/** In Connect's envelope, bytes and decimals are Base64. Its converter would refuse the record if a mask were other text. */
function isConnectBytes(value: ValueView): boolean {
  const child = (parent: ValueView | undefined, name: string) =>
    parent?.children.find((each) => each.name === name)
  const findSchema = ({ parent, name }: ValueView): ValueView | undefined => {
    if (parent === null || parent.parent === null)
      return name === 'payload' ? child(parent ?? undefined, 'schema') : undefined
    const schema = findSchema(parent)
    const field = child(schema, 'fields')?.children.find((each) => child(each, 'field')?.text === name)
    return field ?? child(schema, 'items') ?? child(schema, 'values')
  }
  if (value.type !== 'string' || !/^[A-Za-z\d+/]+={0,2}$/.test(value.text)) return false
  // The schema of a decimal with a variable scale lists its two fields too.
  return child(findSchema(value), 'type')?.text === 'bytes'
}

function createReplacer(rule: PartRule, hasher: Hasher): Replacer {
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
            return scalar.kind === 'number' ? hasher.hashNumber(scalar.text) : String(scalar.value)
          }),
        text: (text) => hasher.hashText(text),
        bytes: (bytes) => Buffer.alloc(bytes.length, hasher.hashBytes(bytes)),
      }
  }
}

function replacePart(
  draft: Draft,
  part: PayloadPart,
  { replacer, isSet }: { readonly replacer: Replacer; readonly isSet: boolean },
): ReturnType<RuleStep> {
  const content = draft.read(part)
  if (content === null && !isSet) return 'absent'
  if (typeof content !== 'string') draft.write(part, replacer.bytes(content ?? Buffer.alloc(0)))
  else {
    const staysJson = draft.isEncodedJson(part) || (!isSet && /^\s*[[{"]/.test(content) && isJson(content))
    draft.write(part, staysJson && isJson(content) ? replacer.json(parse(content)) : replacer.text(content))
  }
  return 'applied'
}

function compileHeaderRule(rule: PartRule, name: string, replacer: Replacer): RuleStep {
  const matcher = new Masker({ fields: [name], patterns: [] })
  return (draft) => {
    const isFound = draft.headers.some(({ key }) => matcher.hidesField(key))
    draft.headers = draft.headers.flatMap((header) => {
      if (!matcher.hidesField(header.key)) return header
      if (rule.action === 'remove') return []
      if (header.value === null && rule.action !== 'set') return header
      const bytes = header.value ?? Buffer.alloc(0)
      const text = readText(bytes)
      return {
        key: header.key,
        value: typeof text === 'string' ? Buffer.from(replacer.text(text) ?? '') : replacer.bytes(bytes),
      }
    })
    if (rule.action !== 'set') return isFound ? 'applied' : 'absent'
    if (!isFound) draft.headers = [...draft.headers, { key: name, value: Buffer.from(rule.value) }]
    return 'applied'
  }
}

/** Binary data is hidden completely, as on the screen. */
function compileMasking(masker: Masker): RuleStep {
  const hidden = Buffer.from(MASK)
  const maskText = (draft: Draft, part: PayloadPart, text: string) => {
    const masked = masker.mask(text)
    const fits = masked === text || !draft.isEncodedJson(part) || draft.accepts(part, masked)
    return fits ? masked : maskWithTypes(parse(text), masker, false)
  }
  return (draft) => {
    for (const part of PARTS) {
      const content = draft.read(part)
      if (content !== null)
        draft.write(part, typeof content === 'string' ? maskText(draft, part, content) : hidden)
    }
    draft.headers = draft.headers.map(({ key, value }) => {
      if (value === null || /^__(key|value)_schema_id$/.test(key)) return { key: masker.mask(key), value }
      const text = readText(value)
      return {
        key: masker.mask(key),
        value: typeof text === 'string' && !masker.hidesHeader(key) ? Buffer.from(masker.mask(text)) : hidden,
      }
    })
    return 'applied'
  }
}

function maskScalars(node: JsonNode): string {
  return mapScalars(node, ({ kind }) => ({ string: `"${MASK}"`, number: '0', boolean: 'false' })[kind])
}

/** The masker turns a hidden number or object into a string, which a schema refuses. */
function maskWithTypes(node: JsonNode, masker: Masker, isHidden: boolean): string {
  if (node.kind === 'array')
    return `[${node.items.map((item) => maskWithTypes(item, masker, isHidden)).join()}]`
  if (node.kind === 'object') {
    const fields = node.entries.map(
      ({ key, value }) =>
        `${JSON.stringify(masker.mask(key))}:${maskWithTypes(value, masker, isHidden || masker.hidesProperty(key))}`,
    )
    return `{${fields.join()}}`
  }
  if (isHidden) return maskScalars(node)
  return mapScalars(node, (scalar) => {
    if (scalar.kind === 'string') return JSON.stringify(masker.mask(scalar.value))
    const text = scalar.kind === 'number' ? scalar.text : String(scalar.value)
    return masker.mask(text) === text ? text : maskScalars(scalar)
  })
}

function toJson(text: string): string {
  return isJson(text) ? text : JSON.stringify(text)
}

function parse(text: string): JsonNode {
  try {
    return parseJsonNode(text, { allowsDuplicateKeys: true })
  } catch (error) {
    throw error instanceof PayloadError ? new BadRecordError(error.message) : error
  }
}
