/**
 * Marks the records that do not decode, or that differ from their neighbours. The group has processed the records before its
 * commit, so they are the better model: what one of them has is no difference, and all later records may be broken.
 */
import { findJsonRoot, type JsonSpan, listJsonChildren } from '#broker/base/paths/json-outline'
import type { PayloadPreview } from '#contract/messages'
import type { HeaderRow } from '../shared/records/header-rows.ts'

/** A trait is usual if at least this share of the model has it. */
const USUAL_SHARE = 0.75
/** With fewer processed records, the waiting ones join the model. */
const MIN_MODEL_RECORDS = 5
/** With fewer processed records, they can lack an ordinary variant by chance. Then only a rare one is a difference. */
const MIN_COMPLETE_MODEL_RECORDS = 100
const RARE_SHARE = 0.05
const MAX_RARE_COUNT = 2
/** An object with more rare names than this is a map, whose names are data. */
const MAX_RARE_NAMES = 10
const UNUSUAL_SIZE_FACTOR = 10
const MAX_DEPTH = 6
const MAX_CHILDREN = 200
const MAX_TRAITS = 500
const MAX_DIFFERENCES = 12

const MISSING = 'missing'
const KIND_NAMES = { null: 'null', empty: 'empty', json: 'JSON', text: 'text', binary: 'binary' } as const
const TYPE_NAMES = {
  object: 'an object',
  array: 'an array',
  string: 'a string',
  number: 'a number',
  boolean: 'a boolean',
  null: 'null',
} as const

type Traits = ReadonlyMap<string, string>

/** What the comparison needs of a record, so that its whole value need not stay in memory. */
export interface Outline {
  readonly sizeBytes: number
  readonly kind: PayloadPreview['kind']
  readonly undecoded: string | null
  readonly traits: Traits
  /** Null unless the value is JSON. */
  readonly fields: Traits | null
}

export interface Marks {
  readonly decodingProblem: string | null
  readonly differences: string[]
}

export function outlineRecord(row: HeaderRow): Outline {
  const { key, value, sizeBytes } = row
  const [part, reason] =
    value.undecodedReason === undefined ? ['key', key.undecodedReason] : ['value', value.undecodedReason]
  return {
    sizeBytes,
    kind: value.kind,
    undecoded: reason === undefined ? null : `The ${part} does not decode. ${reason}`,
    traits: listRecordTraits(row),
    fields: value.kind === 'json' && !value.isTruncated ? listFieldTraits(row) : null,
  }
}

/** Returns the marks of each waiting record. */
export function markRecords(processed: readonly Outline[], waiting: readonly Outline[]): Marks[] {
  const hasModel = processed.length >= MIN_MODEL_RECORDS
  const model = hasModel ? processed : [...processed, ...waiting]
  const isUsual = (test: (outline: Outline) => boolean) =>
    isUsualCount(model.filter(test).length, model.length, hasModel)
  const expectsJson = isUsual(({ kind }) => kind === 'json')
  // Then Loupe lacks a schema or a format, which the consumer has.
  const isNeverDecoded = hasModel && isUsual(({ undecoded }) => undecoded !== null)
  const sizes = model.map(({ sizeBytes }) => sizeBytes).sort((a, b) => a - b)
  const medianBytes = sizes[Math.floor(sizes.length / 2)] ?? 0
  const largeBytes = Math.max(
    UNUSUAL_SIZE_FACTOR * medianBytes,
    ...processed.map(({ sizeBytes }) => 2 * sizeBytes),
  )
  const compare = (part: 'traits' | 'fields') =>
    createComparison(
      processed.flatMap((each) => each[part] ?? []),
      waiting.flatMap((each) => each[part] ?? []),
    )
  const [compareTraits, compareFields] = [compare('traits'), compare('fields')]
  return waiting.map(({ sizeBytes, kind, undecoded, traits, fields }) => {
    const isLarge = medianBytes > 0 && sizeBytes >= largeBytes
    const differences = [
      ...compareTraits(traits),
      ...(isLarge
        ? [`The record is ${Math.round(sizeBytes / medianBytes)} times as large as its neighbours.`]
        : []),
      ...(fields === null ? [] : compareFields(fields)),
    ]
    const moreCount = differences.length - MAX_DIFFERENCES
    const isBrokenJson = expectsJson && kind !== 'json' && kind !== 'null'
    return {
      decodingProblem:
        (isNeverDecoded ? null : undecoded) ?? (isBrokenJson ? 'The value is not valid JSON.' : null),
      differences:
        moreCount > 1
          ? [...differences.slice(0, MAX_DIFFERENCES), `${moreCount} more differences.`]
          : differences,
    }
  })
}

/** Without a model of their own, the records include the one that is compared. */
function isUsualCount(count: number, totalCount: number, hasModel: boolean): boolean {
  return count > 1 && count >= USUAL_SHARE * (hasModel ? totalCount : totalCount - 1)
}

function createComparison(
  processed: readonly Traits[],
  waiting: readonly Traits[],
): (traits: Traits) => string[] {
  const hasModel = processed.length >= MIN_MODEL_RECORDS
  const model = hasModel ? processed : [...processed, ...waiting]
  const [inProcessed, inWaiting, inModel] = [countTraits(processed), countTraits(waiting), countTraits(model)]
  const names = [...new Set([...inProcessed.names, ...inWaiting.names])]
  const rareCounts = new Map<string, number>()
  const parentOf = (name: string) =>
    name.slice(0, Math.max(name.lastIndexOf('.'), name.indexOf(' ', 'The '.length)))
  for (const name of names) {
    const presentCount =
      processed.length + waiting.length - inProcessed.count(name, MISSING) - inWaiting.count(name, MISSING)
    if (presentCount <= MAX_RARE_COUNT)
      rareCounts.set(parentOf(name), (rareCounts.get(parentOf(name)) ?? 0) + 1)
  }
  const usualValues = new Map(
    names.flatMap((name) => {
      const usual = inModel
        .listValues(name)
        .find((value) => isUsualCount(inModel.count(name, value), model.length, hasModel))
      const isInMap = usual === MISSING && (rareCounts.get(parentOf(name)) ?? 0) > MAX_RARE_NAMES
      return usual === undefined || isInMap ? [] : [[name, usual]]
    }),
  )
  const expectedNames = [...usualValues].flatMap(([name, usual]) => (usual === MISSING ? [] : name))
  const isDifference = (name: string, value: string) => {
    if (inProcessed.count(name, value) > 0) return false
    const count = inWaiting.count(name, value)
    if (
      processed.length >= MIN_COMPLETE_MODEL_RECORDS ||
      count <= Math.max(MAX_RARE_COUNT, RARE_SHARE * waiting.length)
    )
      return true
    // From some record on, a producer may write nothing else.
    return waiting.slice(-count).every((other) => (other.get(name) ?? MISSING) === value)
  }
  return (traits) => {
    const reportedNames: string[] = []
    return [...new Set([...traits.keys(), ...expectedNames])].flatMap((name) => {
      const [value, usual] = [traits.get(name) ?? MISSING, usualValues.get(name)]
      if (usual === undefined || value === usual || !isDifference(name, value)) return []
      if (reportedNames.some((parent) => name.startsWith(`${parent}.`) || name.startsWith(`${parent}[`)))
        return []
      reportedNames.push(name)
      return `${name} is ${value}; in its neighbours it is ${usual}.`
    })
  }
}

function countTraits(records: readonly Traits[]) {
  const counts = new Map<string, Map<string, number>>()
  for (const [name, value] of records.flatMap((traits) => [...traits])) {
    const own = counts.get(name) ?? new Map([[MISSING, records.length]])
    own.set(value, (own.get(value) ?? 0) + 1).set(MISSING, (own.get(MISSING) ?? 0) - 1)
    counts.set(name, own)
  }
  return {
    names: [...counts.keys()],
    listValues: (name: string) => [...(counts.get(name)?.keys() ?? [MISSING])],
    count: (name: string, value: string) =>
      counts.get(name)?.get(value) ?? (value === MISSING ? records.length : 0),
  }
}

function listRecordTraits({ key, value, headers }: HeaderRow): Traits {
  const describe = ({ kind, schemaKey }: PayloadPreview) =>
    schemaKey === undefined ? KIND_NAMES[kind] : `written with schema ${schemaKey}`
  return new Map([
    ['The value', describe(value)],
    // A text key that consists of digits is also valid JSON.
    ['The key', describe(key.kind === 'json' ? { ...key, kind: 'text' } : key)],
    ...headers.slice(0, MAX_CHILDREN).map((header) => [`The header ${header.key}`, 'present'] as const),
  ])
}

function listFieldTraits({ value: { text } }: HeaderRow): Traits {
  const traits = new Map<string, string>()
  const visit = (span: JsonSpan, path: string, depth: number) => {
    if (path !== '') traits.set(`The field ${path}`, TYPE_NAMES[span.type])
    if (depth === MAX_DEPTH || traits.size >= MAX_TRAITS || (span.type !== 'object' && span.type !== 'array'))
      return
    // The first item stands for the whole array.
    for (const child of listJsonChildren(text, span, span.type === 'array' ? 1 : MAX_CHILDREN).children)
      visit(child, span.type === 'array' ? `${path}[0]` : `${path}${path && '.'}${child.name}`, depth + 1)
  }
  visit(findJsonRoot(text), '', 0)
  return traits
}
