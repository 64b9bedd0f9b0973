/** Compiles the rules of a copy to functions that change a record. */

import { MASK } from '#broker/base/mask'
import { compileName, ROOT_PLACE } from '#broker/base/paths/field-rules'
import { findLabelledValues, type IsWanted, replaceRanges } from '#broker/base/paths/text-labels'
import { isIndex, type PathOptions, ValueView } from '#broker/base/paths/value-view'
import { findEnvelope } from '#broker/base/paths/wrappers'
import { LONG_BYTES } from '#broker/base/units'
import { type JsonNode, MAX_JSON_DEPTH, parseJsonNode } from '#broker/serde/json-text/json-node'
import { Masker } from '#broker/serde/masker'
import { PayloadError } from '#broker/serde/payload-error'
import { isJson, readText } from '#broker/serde/text-decoder'
import type { CopyRule } from '#contract/copy'
import type { MaskingRules } from '#contract/settings'
import type { PayloadPart } from '../../shared/payloads/schema-payload.ts'
import { showsNumberKey } from '../../shared/records/masked-view.ts'
import { parseOrNull } from '../embedded-json.ts'
import { BadRecordError, PARTS } from '../source-record.ts'
import type { PartRule } from '../unused-rules.ts'
import type { ConnectField } from './connect-field.ts'
import type { Draft } from './draft.ts'
import { JsonEdit, mapScalars } from './edit-json.ts'
import { findField } from './find-field.ts'
import { createHashSubstitutes, fitTypes, MASK_SUBSTITUTES, type Substitutes } from './fit-types.ts'
import { Hasher } from './hasher.ts'
import { describeBinaryHash, describeGuessedField, describeSuspectedField } from './rule-warnings.ts'
import { compileScriptRule } from './script-rule.ts'

export interface RuleSettings {
  readonly hashSecret: string
  readonly maskingRules: MaskingRules
  /** If true, a field that the schema of its envelope requires is masked instead of removed. */
  readonly keepsRequiredFields?: boolean
  /** If true, a mask or a hash warns of the fields that only a guess would give its name. That reads each record twice. */
  readonly findsSuspects?: boolean
}

/** `absent`: the record lacks the part that the rule names. `masked`: it could not remove a field. @throws BadRecordError. */
export type RuleStep = (draft: Draft) => 'applied' | 'absent' | 'masked' | 'dropped'

/** What a rule makes of a JSON value, of text and of bytes. Null removes them. */
interface Replacer {
  readonly json: (node: JsonNode) => string | null
  readonly text: (text: string) => string | null
  readonly bytes: (bytes: Buffer) => Buffer | null
}

interface Hiding {
  readonly part: PayloadPart
  readonly path: readonly string[] | null
  readonly replacer: Replacer
  readonly substitutes: Substitutes
}

/** @throws AppError with code `invalid-input` for invalid JavaScript or an invalid masking pattern. */
export function compileRule(rule: CopyRule, settings: RuleSettings): RuleStep {
  if (rule.action === 'maskingRules') return compileMasking(new Masker(settings.maskingRules))
  if (rule.action === 'script') {
    const run = compileScriptRule(rule.source)
    return (draft) => (run(draft) ? 'applied' : 'dropped')
  }
  const { target, action } = rule
  const replacer = createReplacer(rule, new Hasher(settings.hashSecret))
  if (target.type === 'header') return compileHeaderRule(rule, target.name, replacer)
  const part = target.type === 'field' || target.type === 'value' ? 'value' : 'key'
  if (action === 'mask' || action === 'hash') {
    const substitutes = action === 'mask' ? MASK_SUBSTITUTES : createHashSubstitutes(settings.hashSecret)
    const path = 'path' in target ? target.path : null
    return (draft) => {
      if (path !== null && settings.findsSuspects) warnOfSuspects(draft, part, path)
      const whole = action === 'hash' && path === null ? draft.read(part) : null
      if (Buffer.isBuffer(whole) && (whole.length === 4 || whole.length === LONG_BYTES))
        draft.warnings.add(describeBinaryHash(part, whole.length))
      return hideFields(draft, { part, path, replacer, substitutes })
    }
  }
  if (!('path' in target)) return (draft) => replacePart(draft, part, { replacer, isSet: action === 'set' })
  return (draft) => {
    const text = draft.readJson(part)
    if (text === null) return 'absent'
    const root = openJson(text)
    const options = draft.pathOptionsOf(part)
    const fields = root.find(target.path, options)
    const edit = new JsonEdit(root)
    if (rule.action === 'set') {
      for (const field of fields) edit.replace(field, toFieldJson(rule.value, findField(field)))
      edit.addMissing(target.path, toJson(rule.value), options)
      draft.write(part, edit.text)
      return 'applied'
    }
    const required = fields.filter((field) => settings.keepsRequiredFields && findField(field)?.isRequired)
    for (const field of fields) edit.replace(field, required.includes(field) ? field.source : null)
    draft.write(part, edit.text)
    if (required.length === 0) return fields.length > 0 ? 'applied' : 'absent'
    const mask = createReplacer({ action: 'mask', target }, new Hasher(''))
    hideFields(draft, { part, path: target.path, replacer: mask, substitutes: MASK_SUBSTITUTES })
    return 'masked'
  }
}

/** Masks or hashes the fields at a path, or with null the whole part. The schema of an envelope stays. */
function hideFields(draft: Draft, { part, path, replacer, substitutes }: Hiding): ReturnType<RuleStep> {
  const before = path === null ? draft.read(part) : draft.readJson(part)
  if (typeof before !== 'string' || (path === null && !isDocument(draft, part, before)))
    return path === null ? replacePart(draft, part, { replacer, isSet: false }) : 'absent'
  const root = openJson(before)
  const options = { ...draft.pathOptionsOf(part), findsSecrets: true }
  const fields = path === null ? [findData(root)] : root.find(path, options)
  const edit = new JsonEdit(root)
  const texts = path === null ? [] : findLabelledTexts(root, { path, options })
  for (const { value, ranges } of texts)
    edit.replace(
      value,
      JSON.stringify(replaceRanges(value.text, ranges, (text) => replacer.text(text) ?? '')),
    )
  for (const field of fields) edit.replace(field, replacer.json(parse(field.source)))
  draft.writeJson(part, fitTypes({ source: root, after: edit.text }, { draft, part, substitutes }))
  return fields.length + texts.length > 0 ? 'applied' : 'absent'
}

/** A write changes only what its rule names, although the screen also hides what a text beside a field suggests. */
function warnOfSuspects(draft: Draft, part: PayloadPart, path: readonly string[]): void {
  const root = openJson(draft.readJson(part) ?? 'null')
  const options = { ...draft.pathOptionsOf(part), findsSecrets: true }
  const guessing = { ...options, followsGuesses: true }
  const named = new Set(root.find(path, options))
  const namedTexts = new Map(
    findLabelledTexts(root, { path, options }).map(({ value, ranges }) => [value, ranges]),
  )
  const suspects = [
    ...root.find(path, guessing).filter((field) => !named.has(field)),
    ...findLabelledTexts(root, { path, options: guessing }).flatMap(({ value, ranges }) =>
      ranges.length > (namedTexts.get(value)?.length ?? 0) ? value : [],
    ),
  ]
  for (const field of suspects) draft.warnings.add(describeSuspectedField(field, part, path))
}

/** A path can lead into a text that is not JSON, such as XML. There, its last name counts as a label at any depth. */
function findLabelledTexts(
  root: ValueView,
  { path, options }: { path: readonly string[]; options: PathOptions },
) {
  const name = path.findLast((each) => !isIndex(each)) ?? ''
  const matches = compileName(name)
  const isWanted: IsWanted = (label) =>
    (label.basis === 'pair' || options.followsGuesses === true) && label.name.split('.').some(matches)
  const outerValues = path.flatMap((_, length) =>
    length === 0 ? findData(root) : root.find(path.slice(0, length), options),
  )
  return outerValues
    .flatMap((value) => (value.type === 'array' ? value.children : (value.unionValue ?? value)))
    .filter(({ type, embedded }) => type === 'string' && embedded === null)
    .map((value) => ({ value, ranges: findLabelledValues(value.text, isWanted) }))
    .filter(({ ranges }) => ranges.length > 0)
}

function isDocument(draft: Draft, part: PayloadPart, text: string): boolean {
  return (draft.isEncodedJson(part) || /^\s*[[{"]/.test(text)) && isJson(text)
}

function isEnvelope(root: ValueView): boolean {
  return root.wrappedPath[0] === 'payload'
}

/** Returns the payload of an envelope, and otherwise the whole value. */
function findData(root: ValueView): ValueView {
  return (isEnvelope(root) && root.children.find(({ name }) => name === 'payload')) || root
}

/** @throws BadRecordError if the text does not fit the field. */
function toFieldJson(text: string, field: ConnectField | null): string {
  const json = [toJson(text), JSON.stringify(text)].find(
    (each) => field?.allows(ValueView.open(each)) ?? true,
  )
  if (json !== undefined) return json
  throw new BadRecordError(
    `A rule sets a value that does not fit the field's type, ${field?.name || field?.type}.`,
  )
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
    const staysJson = draft.isEncodedJson(part) && isJson(content)
    draft.write(part, staysJson ? replacer.json(parse(content)) : replacer.text(content))
  }
  return 'applied'
}

function compileHeaderRule(rule: PartRule, name: string, replacer: Replacer): RuleStep {
  const matches = compileName(name)
  return (draft) => {
    const isFound = draft.headers.some(({ key }) => matches(key))
    draft.headers = draft.headers.flatMap((header) => {
      if (!matches(header.key)) return header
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
    const fit = (after: string) =>
      fitTypes({ source: ValueView.open(text), after }, { draft, part, substitutes: MASK_SUBSTITUTES })
    const declaredNames = draft.pathOptionsOf(part)
    masker.onGuess = (field) => draft.warnings.add(describeGuessedField(field, part))
    if (findEnvelope(text) === null || !isJson(text)) {
      const masked = masker.mask(text, { declaredNames })
      if (masked === text || !isJson(text)) return masked
      if (!draft.isEncodedJson(part)) return exceedsDepth(text) ? masked : fit(masked)
      if (draft.accepts(part, masked)) return fit(masked)
    }
    const root = openJson(text)
    const data = findData(root)
    const masked = masker.mask(data.source, {
      declaredNames,
      place: masker.enter(ROOT_PLACE, data.storedPath).place,
    })
    const edit = new JsonEdit(root)
    if (masked !== data.source) edit.replace(data, restoreTypes(parse(data.source), parse(masked), masker))
    return fit(edit.text)
  }
  return (draft) => {
    for (const part of PARTS) {
      const content = draft.read(part)
      const isNumber = part === 'key' && Buffer.isBuffer(content) && showsNumberKey(content, masker)
      if (content !== null && !isNumber)
        draft.write(part, typeof content === 'string' ? maskText(draft, part, content) : hidden)
    }
    masker.onGuess = null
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

/** The masker turns a hidden number, null or object into a string, which a schema refuses. */
function restoreTypes(source: JsonNode, masked: JsonNode | undefined, masker: Masker): string {
  if (source.kind === 'array') {
    const items = masked?.kind === 'array' ? masked.items : []
    return `[${source.items.map((item, index) => restoreTypes(item, items[index], masker)).join()}]`
  }
  if (source.kind !== 'object')
    return masked?.kind === source.kind
      ? mapScalars(masked, (scalar) =>
          scalar.kind === 'number' ? scalar.text : JSON.stringify(scalar.value),
        )
      : maskScalars(source)
  const entries = masked?.kind === 'object' ? masked.entries : []
  const fields = source.entries.map(
    ({ key, value }, index) =>
      `${JSON.stringify(masker.mask(key))}:${restoreTypes(value, entries[index]?.value, masker)}`,
  )
  return `{${fields.join()}}`
}

function openJson(text: string): ValueView {
  if (exceedsDepth(text))
    throw new BadRecordError(`JSON can be nested at most ${MAX_JSON_DEPTH} levels deep.`)
  return ValueView.open(text)
}

/** For valid JSON. Counting its brackets is much faster than a parse, and mostly enough. */
function exceedsDepth(text: string): boolean {
  return (text.match(/[[{]/g)?.length ?? 0) > MAX_JSON_DEPTH && parseOrNull(text) === null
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
