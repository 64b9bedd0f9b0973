/** Compiles the rules of a copy to functions that change a record. */

import {
  ANY_CHILD,
  findEnvelope,
  isIndex,
  isUnavailableJson,
  type JsonNode,
  MASK,
  MAX_JSON_DEPTH,
  type PathOptions,
  ValueView,
} from '#broker/data'
import {
  compileName,
  findLabelledValues,
  type IsWanted,
  Masker,
  ROOT_PLACE,
  replaceRanges,
} from '#broker/data/masking'
import { isJson, readText } from '#broker/data/serde'
import type { MaskingRules } from '#contract/app/settings'
import type { CopyRule } from '#contract/kafka/copy'
import type { PayloadPart } from '../../decode/index.ts'
import { Hasher } from '../../mask/index.ts'
import { showsNumberKey } from '../../read/index.ts'
import { parseOrNull } from '../embedded-json.ts'
import type { RulePlan } from '../plan/rule-plan.ts'
import type { PartRule } from '../plan/unused-rules.ts'
import { BadRecordError, PARTS } from '../source-record.ts'
import type { ConnectField } from './connect-field.ts'
import type { Draft, HiddenValue } from './draft.ts'
import { JsonEdit, mapScalars } from './edit-json.ts'
import { findField } from './find-field.ts'
import { findData, findHidden } from './find-hidden.ts'
import { createHashSubstitutes, fitTypes, MASK_SUBSTITUTES, type Substitutes } from './fit-types.ts'
import { listSpots, looksPersonal, rememberMasked } from './hidden-copies.ts'
import { readIntegerBytes, writeIntegerBytes } from './integer-bytes.ts'
import {
  createReplacer,
  isDocument,
  maskScalars,
  parse,
  type Replacer,
  replacePart,
  toJson,
} from './replacer.ts'
import { describeGuessedField } from './rule-warnings.ts'
import { compileScriptRule } from './script-rule.ts'

export interface RuleSettings {
  readonly hashSecret: string
  readonly maskingRules: MaskingRules
  /** If true, a field that the schema of its envelope requires is masked instead of removed. */
  readonly keepsRequiredFields?: boolean
  /** Absent until the plan has examined its sample. */
  readonly rulePlan?: RulePlan | undefined
}

/** `absent`: the record lacks the part that the rule names. `masked`: it could not remove a field. @throws BadRecordError. */
export type RuleStep = (draft: Draft) => 'applied' | 'absent' | 'masked' | 'dropped'

interface Hiding {
  readonly part: PayloadPart
  readonly path: readonly string[] | null
  readonly action: HiddenValue['action']
  readonly replacer: Replacer
  readonly substitutes: Substitutes
}

export function hidesData(rule: CopyRule): rule is Extract<CopyRule, { action: 'mask' | 'hash' | 'remove' }> {
  return rule.action === 'mask' || rule.action === 'hash' || rule.action === 'remove'
}

/** Like `hidesData`, but also true for the masking rules of the settings. */
export function hidesAnyData(rule: CopyRule): boolean {
  return hidesData(rule) || rule.action === 'maskingRules'
}

/** @throws AppError with code `invalid-input` for invalid JavaScript or an invalid masking pattern. */
export function compileRule(rule: CopyRule, settings: RuleSettings): RuleStep {
  if (rule.action === 'maskingRules') return compileMasking(settings)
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
    const hiding = { part, path, action, replacer, substitutes } as const
    const [name] = part === 'value' && path?.length === 1 && path[0] !== ANY_CHILD ? path : []
    const hideHeader = name === undefined ? null : compileHeaderRule(rule, name, replacer)
    return (draft) => {
      const result = hideFields(draft, hiding)
      refuseUndecodedAny(draft, part)
      return hideHeader?.(draft) === 'applied' ? 'applied' : result
    }
  }
  if (!('path' in target)) return (draft) => replacePart(draft, part, { replacer, isSet: action === 'set' })
  return (draft) => {
    const text = draft.readJson(part)
    if (text === null) return 'absent'
    const root = openJson(text)
    const options = draft.pathOptionsOf(part)
    const fields = action === 'set' ? root.find(target.path, options) : findHidden(root, target.path, options)
    const edit = new JsonEdit(root)
    if (rule.action === 'set') {
      for (const field of fields) edit.replace(field, toFieldJson(rule.value, findField(field)))
      edit.addMissing(target.path, toJson(rule.value), options)
      draft.write(part, edit.text)
      return 'applied'
    }
    rememberHidden(draft, fields, { action: 'remove', part })
    const required = fields.filter((field) => settings.keepsRequiredFields && findField(field)?.isRequired)
    for (const field of fields) edit.replace(field, required.includes(field) ? field.source : null)
    draft.write(part, edit.text)
    refuseUndecodedAny(draft, part)
    if (required.length === 0) return fields.length > 0 ? 'applied' : 'absent'
    const mask = createReplacer({ action: 'mask' }, new Hasher(''))
    hideFields(draft, {
      part,
      path: target.path,
      action: 'mask',
      replacer: mask,
      substitutes: MASK_SUBSTITUTES,
    })
    return 'masked'
  }
}

/** A rule cannot find its field, or a copy of its value, in such a part. @throws BadRecordError. */
function refuseUndecodedAny(draft: Draft, part: PayloadPart): void {
  const { binary = [], problem } = draft.innerPartsOf(part) ?? {}
  if (binary.some(({ isAny, text }) => isAny && draft.read(part)?.includes(`"${text}"`)))
    throw new BadRecordError(
      `A rule hides a field, but it cannot search a part of the ${part}. ${problem} Register the type, or remove that part with the first rule.`,
    )
}

/** Masks or hashes the fields at a path, or with null the whole part. The schema of an envelope stays. */
function hideFields(
  draft: Draft,
  { part, path, action, replacer, substitutes }: Hiding,
): ReturnType<RuleStep> {
  const before = path === null ? draft.read(part) : draft.readJson(part)
  const digits = path === null ? draft.readInteger(part) : null
  // Whoever hides the whole value wants to keep the keys and the headers.
  const hasCopies = path !== null || part === 'key'
  if (typeof before !== 'string' || digits !== null || (path === null && !isDocument(draft, part, before))) {
    const text = digits ?? before
    if (hasCopies && typeof text === 'string') draft.addHidden(text, { action, part })
    return path === null ? replacePart(draft, part, { replacer, isSet: false }) : 'absent'
  }
  const root = openJson(before)
  const options = { ...draft.pathOptionsOf(part), findsSecrets: true }
  const fields = path === null ? [findData(root)] : findHidden(root, path, options)
  if (hasCopies) rememberHidden(draft, fields, { action, part })
  const edit = new JsonEdit(root)
  const texts = path === null ? [] : findLabelledTexts(root, { path, options })
  for (const { value, ranges } of texts)
    for (const { start, end } of ranges) draft.addHidden(value.text.slice(start, end), { action, part })
  for (const { value, ranges } of texts)
    edit.replace(
      value,
      JSON.stringify(replaceRanges(value.text, ranges, (text) => replacer.text(text) ?? '')),
    )
  for (const field of fields) edit.replace(field, replacer.json(parse(field.source)))
  draft.writeJson(part, fitTypes({ source: root, after: edit.text }, { draft, part, substitutes }))
  return fields.length + texts.length > 0 ? 'applied' : 'absent'
}

/**
 * Returns the fields that only the text beside them names, as in `{"what": "password", "is": …}`. The screen hides them, but a
 * write cannot know whether they are meant.
 */
export function findSuspects(draft: Draft, part: PayloadPart, path: readonly string[]): ValueView[] {
  const text = draft.read(part)
  if (typeof text !== 'string' || !isJson(text)) return []
  const root = openJson(text)
  const options = { ...draft.pathOptionsOf(part), findsSecrets: true }
  const guessing = { ...options, followsGuesses: true }
  const named = new Set(findHidden(root, path, options))
  const namedTexts = new Map(
    findLabelledTexts(root, { path, options }).map(({ value, ranges }) => [value, ranges]),
  )
  return [
    ...root.find(path, guessing).filter((field) => !named.has(field)),
    ...findLabelledTexts(root, { path, options: guessing }).flatMap(({ value, ranges }) =>
      ranges.length > (namedTexts.get(value)?.length ?? 0) ? value : [],
    ),
  ]
}

/**
 * A removal often only reshapes a record, as when it drops a duplicate or a block of metadata. Unless a removed value looks
 * personal, it is therefore hidden only in the other parts, and only if the rule names its field.
 */
function rememberHidden(
  draft: Draft,
  fields: readonly ValueView[],
  { action, part }: { readonly action: 'mask' | 'hash' | 'remove'; readonly part: PayloadPart },
): void {
  for (const field of fields) {
    const isObject = (field.unionValue ?? field).type === 'object' || field.embedded !== null
    // The two rows of a change event have mostly equal values, and a rule for one row is not meant for the other.
    if (isObject && /^(?:before|after|source)$/.test(field.name)) continue
    for (const { type, text, source } of field.listScalars({ entersStrings: true })) {
      if ((type !== 'string' && type !== 'number') || isUnavailableJson(source)) continue
      if (action !== 'remove') draft.addHidden(text, { action, part })
      else if (looksPersonal(text)) draft.addHidden(text, { action: 'mask', part })
      else if (!isObject) draft.addHidden(text, { action: 'mask', part, sparesOwnPart: true })
    }
  }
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

function compileHeaderRule(rule: PartRule, name: string, replacer: Replacer): RuleStep {
  const matches = compileName(name)
  return (draft) => {
    const isFound = draft.headers.some(({ key }) => matches(key))
    draft.headers = draft.headers.flatMap((header) => {
      if (!matches(header.key)) return header
      if (rule.action === 'remove') return []
      if (header.value === null && rule.action !== 'set') return header
      const bytes = header.value ?? Buffer.alloc(0)
      const digits = rule.action === 'hash' ? readIntegerBytes(bytes) : null
      const text = digits ?? readText(bytes)
      if (rule.action !== 'set' && typeof text === 'string')
        draft.addHidden(text, { action: rule.action, part: 'header' })
      if (digits !== null)
        return { key: header.key, value: writeIntegerBytes(replacer.text(digits) ?? '0', bytes.length) }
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

/** Binary data is hidden completely, as on the screen. In a key, hashes replace the masks, so that different keys stay different. */
function compileMasking({ maskingRules, hashSecret }: RuleSettings): RuleStep {
  const hidden = Buffer.from(MASK)
  const hasher = new Hasher(hashSecret)
  const hash = createReplacer({ action: 'hash' }, hasher)
  const hashScalars = (node: JsonNode) => hash.json(node) ?? 'null'
  const keyMasker = new Masker(maskingRules, {
    text: (text) => hasher.hashText(text),
    json: (json) => hashScalars(parseOrNull(json) ?? parse(JSON.stringify(json))),
  })
  const hiders = {
    key: { masker: keyMasker, hide: hashScalars, substitutes: createHashSubstitutes(hashSecret) },
    value: { masker: new Masker(maskingRules), hide: maskScalars, substitutes: MASK_SUBSTITUTES },
  }
  const maskText = (draft: Draft, part: PayloadPart, text: string) => {
    const { masker, substitutes } = hiders[part]
    const fit = (after: string) =>
      fitTypes({ source: ValueView.open(text), after }, { draft, part, substitutes })
    const context = { declaredNames: draft.pathOptionsOf(part), innerParts: draft.innerPartsOf(part) }
    masker.onGuess = (field) => draft.warnings.add(describeGuessedField(field, part))
    if (findEnvelope(text) === null || !isJson(text)) {
      const masked = masker.mask(text, context)
      if (masked === text || !isJson(text)) return masked
      if (!draft.isEncodedJson(part)) return exceedsDepth(text) ? masked : fit(masked)
      if (draft.accepts(part, masked)) return fit(masked)
    }
    const root = openJson(text)
    const data = findData(root)
    const masked = masker.mask(data.source, {
      ...context,
      place: masker.enter(ROOT_PLACE, data.storedPath).place,
    })
    const edit = new JsonEdit(root)
    if (masked !== data.source)
      edit.replace(data, restoreTypes(parse(data.source), parse(masked), hiders[part]))
    return fit(edit.text)
  }
  const { masker } = hiders.value
  return (draft) => {
    for (const part of PARTS) {
      const content = draft.read(part)
      const isNumber = part === 'key' && Buffer.isBuffer(content) && showsNumberKey(content, masker)
      if (content === null || isNumber) continue
      if (typeof content === 'string') writeMasked(draft, part, maskText(draft, part, content))
      else
        draft.write(part, part === 'key' ? Buffer.from(hasher.hashText(content.toString('base64'))) : hidden)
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

function writeMasked(draft: Draft, part: PayloadPart, masked: string): void {
  const before = part === 'value' && masked !== draft.read(part) ? listSpots(draft, part) : []
  draft.write(part, masked)
  if (before.length > 0) rememberMasked(draft, { before, after: listSpots(draft, part) })
}

/** The masker turns a hidden number, null or object into a string, which a schema refuses. */
function restoreTypes(
  source: JsonNode,
  masked: JsonNode | undefined,
  hider: { readonly masker: Masker; readonly hide: (node: JsonNode) => string },
): string {
  if (source.kind === 'array') {
    const items = masked?.kind === 'array' ? masked.items : []
    return `[${source.items.map((item, index) => restoreTypes(item, items[index], hider)).join()}]`
  }
  if (source.kind !== 'object')
    return masked?.kind === source.kind
      ? mapScalars(masked, (scalar) =>
          scalar.kind === 'number' ? scalar.text : JSON.stringify(scalar.value),
        )
      : hider.hide(source)
  const entries = masked?.kind === 'object' ? masked.entries : []
  const fields = source.entries.map(
    ({ key, value }, index) =>
      `${JSON.stringify(hider.masker.mask(key))}:${restoreTypes(value, entries[index]?.value, hider)}`,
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
