/**
 * Lists what stays readable in the records that a copy or an export writes. It looks at the result of all rules, so a
 * value counts as replaced only if the result shows that: it is a mask, or it has changed at a place that a rule names.
 */

import { BoundedCache } from '#broker/base'
import { findEnvelope, type JsonNode, MASK, readOperation, ValueView } from '#broker/data'
import { compileName, Masker } from '#broker/data/masking'
import type { CopyRule } from '#contract/kafka/copy'
import type { MaskedFields } from '#contract/kafka/exact-copy'
import type { TextPayload, TextRecord } from '#logic/records/record-text'
import type { PayloadPart } from '../../decode/index.ts'
import { MAX_EMBEDDING_DEPTH, parseEmbedded } from '../embedded-json.ts'
import { findSchemaNames } from '../exact/schema-names.ts'
import { toTextRecord } from '../files/export-line.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import { PARTS, type SourceRecord } from '../source-record.ts'
import { findHidden } from '../transform/find-hidden.ts'
import type { PlanCall } from '../worker-contract.ts'
import { type Fate, FieldLists, joinPath, rootPathOf } from './field-lists.ts'
import { maskBeforeScripts } from './mask-before-scripts.ts'
import { hasUnknownBytes, unknownBytesPath } from './unknown-bytes.ts'

/** Each envelope repeats its schema, which is often ten times as long as its payload. */
const MAX_CACHED_SCHEMAS = 64

const WHOLE_MASK = new RegExp(`^\\s*(${MASK}\\s*)+$`)
const PARTIAL_MASK = new RegExp(`${MASK}|\\[hidden by masking\\]`)

/** A value, or with `isName` the name of a field or header. */
interface Leaf {
  readonly path: string
  /** `key`, `value` or `header`, and then the names that lead to the leaf. Unlike in `path`, they are not masked. */
  readonly names: readonly string[]
  readonly text: string
  readonly isName?: boolean
  /** Stands for the leaf in the lists, together with its neighbours. */
  readonly listedPath?: string
}

interface SchemaSummary {
  readonly fieldNames: ReadonlySet<string>
  readonly defaults: readonly Leaf[]
}

/** @throws AppError if a registry or a user's code does not answer. */
export async function listReadableFields(
  sample: readonly SourceRecord[],
  {
    call,
    payloads,
    copiedPlaces,
  }: { readonly copiedPlaces: readonly string[]; readonly call: PlanCall; readonly payloads: PayloadReader },
): Promise<MaskedFields & { readonly losesUnknownBytes: boolean }> {
  const { source, target, rules } = call.spec
  const screen = call.screenMasking === undefined ? null : new Masker(call.screenMasking)
  const isFile = target.type === 'file'
  const masker = isFile ? screen : null
  const hasScript = rules.some(({ action }) => action === 'script')
  const schemas = new BoundedCache<string, SchemaSummary>(MAX_CACHED_SCHEMAS)
  const copies = new Set(copiedPlaces)
  const ruleTests = rules.map(compileReplaces)
  const writesBytes = masker === null && (isFile || target.schemas !== 'json')
  const read = (record: SourceRecord, recordMasker: Masker | null) => {
    const texts = toTextRecord(record, payloads, recordMasker)
    const [key, value] = PARTS.map((part): TextPayload => {
      // The decoded text of a Connect envelope has other decimals and times than the bytes that are copied.
      const isEnvelope = writesBytes && payloads.decode(part)?.format === 'connect'
      return isEnvelope ? { kind: 'json', text: String(record[part]()) } : texts[part]
    })
    const shown = { ...texts, key: key ?? texts.key, value: value ?? texts.value }
    const declared = new Map<unknown, ReadonlySet<string> | undefined>(
      PARTS.map((part) => [part, findSchemaNames({ part, payloads })?.fieldNames]),
    )
    return {
      shown,
      leaves: listLeaves(shown, screen, schemas).filter(
        ({ isName, names: [part], text }) => !(isName && declared.get(part)?.has(text)),
      ),
      unknownParts: PARTS.filter((part) => {
        const bytes = record[part]()
        return bytes !== null && hasUnknownBytes(bytes, { part, payloads })
      }),
    }
  }
  const spec = isFile ? maskBeforeScripts(call) : call.spec
  const fields = new FieldLists()
  let losesUnknownBytes = false
  // The paths of deep records take many times the memory of the sample, so no record keeps its own.
  const convert = (result: SourceRecord, original: SourceRecord): null => {
    const [before, after] = [read(original, null), read(result, masker)]
    const views = { key: ValueView.open(after.shown.key.text), value: ValueView.open(after.shown.value.text) }
    const replacers = ruleTests.map((compile) => compile(views, payloads))
    const keptParts = writesBytes ? after.unknownParts : []
    const pieces = [
      ...judge(after.leaves, { before: before.leaves, hasScript, replacers, copies }),
      ...keptParts.map((part) => ({ path: unknownBytesPath(part), fate: 'kept' as const })),
    ]
    for (const piece of pieces) fields.add(source.type === 'topic' ? source.topic : 'the source', piece)
    losesUnknownBytes ||= before.unknownParts.some((part) => !keptParts.includes(part))
    return null
  }
  await new Pipeline(spec, { ...call, payloads, convert }).process(sample)
  return { ...fields.lists, losesUnknownBytes }
}

/** Says of a changed value whether this rule explains the change. */
type Replaces = (leaf: Leaf) => boolean

/** The result must be called while `payloads` has the record open. */
function compileReplaces(
  rule: CopyRule,
): (views: Readonly<Record<PayloadPart, ValueView>>, payloads: PayloadReader) => Replaces {
  if (rule.action === 'script') return () => () => false
  if (rule.action === 'maskingRules')
    return () =>
      ({ text, names }) =>
        text === '0' || text === 'false' || (names[0] === 'key' && /^(?:-?\d+|[\da-f-]{32,36})$/.test(text))
  const { target } = rule
  if (target.type === 'header') {
    const matches = compileName(target.name)
    return () =>
      ({ names: [part, name = ''] }) =>
        part === 'header' && matches(name)
  }
  const part = target.type === 'field' || target.type === 'value' ? 'value' : 'key'
  return (views, payloads) => {
    const fields = findHidden(views[part], 'path' in target ? target.path : [], {
      ...payloads.pathOptionsOf(part),
      findsSecrets: rule.action === 'mask' || rule.action === 'hash',
    })
    const paths = new Set(fields.map(({ storedPath }) => JSON.stringify([part, ...storedPath])))
    return ({ names }) => names.some((_, index) => paths.has(JSON.stringify(names.slice(0, index + 1))))
  }
}

function judge(
  leaves: readonly Leaf[],
  {
    before,
    hasScript,
    replacers,
    copies,
  }: {
    readonly copies: ReadonlySet<string>
    readonly before: readonly Leaf[]
    readonly hasScript: boolean
    readonly replacers: readonly Replaces[]
  },
): { readonly path: string; readonly fate: Fate }[] {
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
    return copies.has(leaf.names.join(leaf.names[0] === 'header' ? ' ' : '.')) ||
      replacers.some((replaces) => replaces(leaf))
      ? 'replaced'
      : 'partly'
  }
  return leaves.map((leaf) => ({ path: leaf.listedPath ?? leaf.path, fate: fateOf(leaf) }))
}

/** The paths appear on the screen, so `screen` masks the names in them, and hides those inside a hidden field. */
function listLeaves(
  record: TextRecord,
  screen: Masker | null,
  schemas: BoundedCache<string, SchemaSummary>,
): Leaf[] {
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
      visit(value, {
        ...place,
        path,
        names,
        isHidden: place.isHidden || screen?.mayHideField(key) === true,
      })
    }
  }
  const visitPayload = (
    { kind, text }: TextPayload,
    place: Pick<Leaf, 'path' | 'names'>,
    isHidden = false,
  ) => (kind === 'null' || kind === 'empty' ? undefined : visitText(text, { ...place, isHidden, depth: 0 }))
  /** Returns the leaves of a part, or of the `schema` or the `payload` of its envelope. */
  const take = (payload: TextPayload, names: readonly [PayloadPart, ...string[]]) => {
    const start = leaves.length
    visitPayload(payload, { path: names.slice(1).reduce(joinPath, rootPathOf(names[0])), names })
    return leaves.splice(start)
  }
  for (const part of PARTS) {
    const { kind, text } = record[part]
    const envelope = findEnvelope(text)
    const [dataText = text, schemaText = ''] = (envelope ? [envelope.payload, envelope.schema] : []).map(
      ({ start, end }) => text.slice(start, end),
    )
    const { fieldNames, defaults } = schemas.getOrCreate(part + schemaText, () =>
      summarizeSchema(take({ kind: 'json', text: schemaText }, [part, 'schema'])),
    )
    const event = ValueView.open(dataText)
    const isChangeEvent = readOperation(event.document, event.children) !== undefined
    const wrapper = envelope ? ['payload'] : []
    const sourcePath = [...wrapper, 'source'].reduce(joinPath, rootPathOf(part))
    const data = envelope && dataText === 'null' ? [] : take({ kind, text: dataText }, [part, ...wrapper])
    // A name that the schema has is no data. Debezium's `source` has a dozen fields about the database.
    for (const leaf of data) {
      const isSource = isChangeEvent && leaf.path.startsWith(`${sourcePath}.`)
      if (!(leaf.isName && (isSource || fieldNames.has(leaf.text))))
        leaves.push(isSource ? { ...leaf, listedPath: `${sourcePath}.*` } : leaf)
    }
    leaves.push(...defaults)
  }
  for (const { key, value } of record.headers) {
    const place = { path: `header ${show(key)}`, names: ['header', key] }
    leaves.push({ ...place, text: key, isName: true })
    visitPayload(value, place, screen?.hidesHeader(key))
  }
  return leaves
}

/** Of a schema, only the defaults are values. Those that connectors write say nothing. */
function summarizeSchema(leaves: readonly Leaf[]): SchemaSummary {
  const values = leaves.filter(({ isName }) => isName !== true)
  return {
    fieldNames: new Set(values.flatMap(({ names, text }) => (names.at(-1) === 'field' ? text : []))),
    defaults: values.filter(
      ({ names, text }) => names.includes('default') && !/^(?:0|false|true|)$/.test(text),
    ),
  }
}
