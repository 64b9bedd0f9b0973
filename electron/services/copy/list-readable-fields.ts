/**
 * Lists what stays readable in the records that a copy or an export writes. It looks at the result of all rules, so a
 * value counts as replaced only if the result shows that: it is a mask, or it has changed at a place that a rule names.
 */
import type { JsonNode } from '#broker/serde/json-text/json-node'
import { MASK, Masker } from '#broker/serde/masker'
import type { CopyRule } from '#contract/copy'
import type { MaskedFields } from '#contract/exact-copy'
import type { TextPayload, TextRecord } from '#contract/logic/record-text'
import { ANY_CHILD, isIndex } from '#contract/logic/records/value-view'
import { MAX_EMBEDDING_DEPTH, parseEmbedded } from './embedded-json.ts'
import { type Fate, FieldLists, joinPath, rootPathOf } from './field-lists.ts'
import { toTextRecord } from './files/export-line.ts'
import { maskBeforeScripts } from './mask-before-scripts.ts'
import type { PayloadReader } from './payload-reader.ts'
import { Pipeline } from './pipeline.ts'
import { BadRecordError, PARTS, type SourceRecord } from './source-record.ts'
import { hasUnknownBytes, unknownBytesPath } from './unknown-bytes.ts'
import type { PlanCall } from './worker-contract.ts'

const WHOLE_MASK = new RegExp(`^\\s*(${MASK}\\s*)+$`)
const PARTIAL_MASK = new RegExp(`${MASK}|\\[hidden by masking\\]`)

/** A value, or with `isName` the name of a field or header. */
interface Leaf {
  readonly path: string
  /** `key`, `value` or `header`, and then the names that lead to the leaf. Unlike in `path`, they are not masked. */
  readonly names: readonly string[]
  readonly text: string
  readonly isName?: boolean
}

interface Result {
  readonly pieces: readonly { readonly path: string; readonly fate: Fate }[]
  readonly losesUnknownBytes: boolean
}

/** @throws AppError if a registry or a user's code does not answer. */
export async function listReadableFields(
  sample: readonly SourceRecord[],
  { call, payloads }: { readonly call: PlanCall; readonly payloads: PayloadReader },
): Promise<MaskedFields & { readonly losesUnknownBytes: boolean }> {
  const { source, target, rules } = call.spec
  const screen = call.screenMasking === undefined ? null : new Masker(call.screenMasking)
  const isFile = target.type === 'file'
  const masker = isFile ? screen : null
  const hasScript = rules.some(({ action }) => action === 'script')
  const replacers = rules.map(compileReplaces)
  const writesBytes = masker === null && (isFile || target.schemas !== 'json')
  const read = (record: SourceRecord, recordMasker: Masker | null) => {
    const texts = toTextRecord(record, payloads, recordMasker)
    const [key, value] = PARTS.map((part): TextPayload => {
      // The decoded text of a Connect envelope lacks its schema, which is copied too.
      const isEnvelope = writesBytes && payloads.decode(part)?.format === 'connect'
      return isEnvelope ? { kind: 'json', text: String(record[part]()) } : texts[part]
    })
    return {
      leaves: listLeaves({ ...texts, key: key ?? texts.key, value: value ?? texts.value }, screen),
      unknownParts: PARTS.filter((part) => {
        const bytes = record[part]()
        return bytes !== null && hasUnknownBytes(bytes, { part, payloads })
      }),
    }
  }
  const spec = isFile ? maskBeforeScripts(call) : call.spec
  const convert = (result: SourceRecord, original: SourceRecord): Result => {
    const [before, after] = [read(original, null), read(result, masker)]
    const keptParts = writesBytes ? after.unknownParts : []
    return {
      pieces: [
        ...judge(after.leaves, { before: before.leaves, hasScript, replacers }),
        ...keptParts.map((part) => ({ path: unknownBytesPath(part), fate: 'kept' as const })),
      ],
      losesUnknownBytes: before.unknownParts.some((part) => !keptParts.includes(part)),
    }
  }
  const fields = new FieldLists()
  let losesUnknownBytes = false
  for (const result of await new Pipeline(spec, { ...call, payloads, convert }).process(sample)) {
    if (result === null || result instanceof BadRecordError) continue
    losesUnknownBytes ||= result.losesUnknownBytes
    for (const piece of result.pieces)
      fields.add(source.type === 'topic' ? source.topic : 'the source', piece)
  }
  return { ...fields.lists, losesUnknownBytes }
}

/** Says of a changed value whether this rule explains the change. */
type Replaces = (leaf: Leaf) => boolean

function compileReplaces(rule: CopyRule): Replaces {
  if (rule.action === 'script') return () => false
  if (rule.action === 'maskingRules') return ({ text }) => text === '0' || text === 'false'
  const { target } = rule
  if (target.type === 'header') {
    const matcher = new Masker({ fields: [target.name], patterns: [] })
    return ({ names: [part, name = ''] }) => part === 'header' && matcher.hidesField(name)
  }
  const path = 'path' in target ? target.path : []
  const targetPart = target.type === 'field' || target.type === 'value' ? 'value' : 'key'
  // The decoded text of a Connect envelope lacks the name `payload`.
  const paths = path[0] === 'payload' ? [path, path.slice(1)] : [path]
  return ({ names: [part, ...names] }) => part === targetPart && paths.some((each) => isInside(names, each))
}

/** `names` has no entry for the item of an array, so an index or `*` can stand for no name. */
function isInside(names: readonly string[], [step, ...rest]: readonly string[]): boolean {
  if (step === undefined) return true
  const isNamed = step === ANY_CHILD ? names.length > 0 : names[0]?.toLowerCase() === step.toLowerCase()
  return (
    (isNamed && isInside(names.slice(1), rest)) ||
    ((step === ANY_CHILD || isIndex(step)) && isInside(names, rest))
  )
}

function judge(
  leaves: readonly Leaf[],
  {
    before,
    hasScript,
    replacers,
  }: {
    readonly before: readonly Leaf[]
    readonly hasScript: boolean
    readonly replacers: readonly Replaces[]
  },
): Result['pieces'] {
  const values = before.filter(({ isName }) => isName !== true)
  const paths = new Set(values.map(({ path }) => path))
  const placedTexts = new Set(values.map(({ path, text }) => `${path}\n${text}`))
  const texts = new Set(values.map(({ text }) => text))
  const fateOf = (leaf: Leaf): Fate => {
    const { path, text, isName } = leaf
    if (WHOLE_MASK.test(text)) return 'replaced'
    if (isName === true) return 'kept-name'
    if (paths.has(path) ? placedTexts.has(`${path}\n${text}`) : texts.has(text)) return 'kept'
    // Loupe cannot know how much of a value a function has kept.
    if (hasScript || PARTIAL_MASK.test(text)) return 'partly'
    // Other text can differ only because it is decoded differently, as after the header with its schema id is removed.
    return replacers.some((replaces) => replaces(leaf)) ? 'replaced' : 'partly'
  }
  return leaves.map((leaf) => ({ path: leaf.path, fate: fateOf(leaf) }))
}

/** The paths appear on the screen, so `screen` masks the names in them, and hides those inside a hidden field. */
function listLeaves(record: TextRecord, screen: Masker | null): Leaf[] {
  const leaves: Leaf[] = []
  const show = (name: string) => screen?.mask(name) ?? name
  const visitText = (
    text: string,
    place: { path: string; names: readonly string[]; isHidden: boolean; depth: number },
  ): void => {
    const root = place.depth <= MAX_EMBEDDING_DEPTH ? parseEmbedded(text) : null
    if (root === null) leaves.push({ path: place.path, names: place.names, text })
    else visit(root, { ...place, depth: place.depth + 1 })
  }
  const visit = (node: JsonNode, place: Parameters<typeof visitText>[1]): void => {
    if (node.kind === 'null') return
    if (node.kind === 'string') return visitText(node.value, place)
    if (node.kind === 'array') return node.items.forEach((item) => visit(item, place))
    if (node.kind !== 'object')
      return void leaves.push({
        path: place.path,
        names: place.names,
        text: node.kind === 'number' ? node.text : String(node.value),
      })
    for (const { key, value } of node.entries) {
      const path = joinPath(place.path, place.isHidden ? '*' : show(key))
      const names = [...place.names, key]
      leaves.push({ path, names, text: key, isName: true })
      visit(value, { ...place, path, names, isHidden: place.isHidden || screen?.hidesField(key) === true })
    }
  }
  const visitPayload = (
    { kind, text }: TextPayload,
    place: Pick<Leaf, 'path' | 'names'>,
    isHidden = false,
  ) => (kind === 'null' || kind === 'empty' ? undefined : visitText(text, { ...place, isHidden, depth: 0 }))
  for (const part of PARTS) visitPayload(record[part], { path: rootPathOf(part), names: [part] })
  for (const { key, value } of record.headers) {
    const place = { path: `header ${show(key)}`, names: ['header', key] }
    leaves.push({ ...place, text: key, isName: true })
    visitPayload(value, place, screen?.hidesHeader(key))
  }
  return leaves
}
