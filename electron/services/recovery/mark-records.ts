/**
 * Marks the records that do not decode, or that differ from their neighbours. The group has processed the records before its
 * commit, so they are the better model: what one of them has is no difference, and all later records may be broken.
 */
import { findJsonRoot, type JsonSpan, listJsonChildren } from '#broker/data'
import type { PayloadPreview } from '#contract/kafka/messages'
import type { HeaderRow } from '../../engines/read/index.ts'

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
/** A field with more values than this does not name the kind of an event. */
const MAX_KINDS = 20
const MAX_KIND_CHARACTERS = 200
/** A kind with fewer processed records has no model of its own for missing and added fields. */
const MIN_KIND_RECORDS = 20
/** Limits the time for one value with many list items. */
const MAX_VISITED_VALUES = 5_000
/** Tracing libraries add these headers only to sampled requests. */
const TRACING_HEADER =
  /^(traceparent|tracestate|baggage|b3|newrelic|sentry-trace|uber-trace-id|x-amzn-trace-id|(x-b3|x-datadog|dd-pathway|ot-tracer|elastic-?apm).*)$/i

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
  /** The types of all values except null, by a path such as `lines[].amount`. Each type has the first place where it occurs. */
  readonly types: ReadonlyMap<string, ReadonlyMap<string, string>>
  /** The short texts that can name the kind of an event: fields outside lists, and headers. */
  readonly labels: Traits
  /** True for a record with a key and without a value. */
  readonly isTombstone: boolean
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
    undecoded: reason === undefined ? null : `The ${part} cannot be decoded. ${reason}`,
    traits: listRecordTraits(row),
    ...outlineFields(row),
    isTombstone: value.kind === 'null' && key.kind !== 'null',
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
  const compareTraits = createComparison(
    processed.map(({ traits }) => traits),
    waiting.map(({ traits }) => traits),
  )
  const compareFields = createFieldComparison(processed, waiting)
  return waiting.map((outline, index) => {
    const { sizeBytes, kind, undecoded, traits, isTombstone } = outline
    const isLarge = medianBytes > 0 && sizeBytes >= largeBytes
    const differences = [
      // A deletion is ordinary, even if it is rare. It is suspect only if the group stands at it.
      ...(isTombstone && index > 0 ? [] : compareTraits(traits)),
      ...(isLarge
        ? [`The record is ${Math.round(sizeBytes / medianBytes)} times as large as its neighbours.`]
        : []),
      ...compareFields(outline),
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

/** Compares the fields of a record with those of the same kind of event. */
function createFieldComparison(
  processed: readonly Outline[],
  waiting: readonly Outline[],
): (outline: Outline) => string[] {
  const [before, after] = [processed.filter(({ fields }) => fields), waiting.filter(({ fields }) => fields)]
  const label = findKindLabel(before.length >= MIN_KIND_RECORDS ? before : [...before, ...after])
  const kindOf = ({ labels }: Outline) => (label === undefined ? undefined : labels.get(label))
  const compareAll = (own: readonly Outline[], later: readonly Outline[]) =>
    createComparison(
      own.flatMap(({ fields }) => fields ?? []),
      later.flatMap(({ fields }) => fields ?? []),
    )
  const compareWithAll = compareAll(before, after)
  const comparisons = new Map(
    [...Map.groupBy(after, kindOf)].map(([kind, later]) => {
      const own = before.filter((outline) => kindOf(outline) === kind)
      const compareShape =
        label !== undefined && own.length >= MIN_KIND_RECORDS ? compareAll(own, later) : compareWithAll
      return [kind, { compareShape, compareTypes: createTypeComparison(own, later) }]
    }),
  )
  return (outline) => {
    const comparison = comparisons.get(kindOf(outline))
    if (outline.fields === null || comparison === undefined) return []
    // An optional field is usually missing, so its type is the better description.
    const differences = [...comparison.compareShape(outline.fields), ...comparison.compareTypes(outline)]
    return [...new Map(differences.map((text) => [text.slice(0, text.lastIndexOf(';')), text])).values()]
  }
}

/** Returns the label whose values explain best which fields a record has, such as `type`. Undefined if there is only one kind. */
function findKindLabel(model: readonly Outline[]): string | undefined {
  const countSharedFields = (records: readonly Outline[]) =>
    [...(records[0]?.fields ?? [])].filter(([name, type]) =>
      records.every(({ fields }) => fields?.get(name) === type),
    ).length
  const sharedCount = countSharedFields(model)
  const candidates = [...(model[0]?.labels.keys() ?? [])].flatMap((label) => {
    const kinds = Map.groupBy(model, ({ labels }) => labels.get(label))
    if (kinds.size > MAX_KINDS || kinds.has(undefined)) return []
    // A few records share fields by chance.
    const gains = [...kinds.values()].map((records) =>
      records.length < MIN_KIND_RECORDS ? 0 : records.length * (countSharedFields(records) - sharedCount),
    )
    return { label, gain: gains.reduce((sum, gain) => sum + gain) }
  })
  return candidates.filter(({ gain }) => gain > 0).sort((a, b) => b.gain - a.gain)[0]?.label
}

/** Compares each type with those that the same path has in other records, however few of them have the path. */
function createTypeComparison(
  processed: readonly Outline[],
  waiting: readonly Outline[],
): (outline: Outline) => string[] {
  const countTypes = (records: readonly Outline[]) => {
    const counts = new Map<string, Map<string, number>>()
    for (const [path, types] of records.flatMap(({ types }) => [...types])) {
      const own = counts.get(path) ?? new Map<string, number>()
      for (const type of types.keys()) own.set(type, (own.get(type) ?? 0) + 1)
      counts.set(path, own)
    }
    return counts
  }
  const [inProcessed, inAll] = [countTypes(processed), countTypes([...processed, ...waiting])]
  const findUsualType = (path: string, type: string) => {
    const [first, ...others] = inProcessed.get(path) ?? []
    if (others.length > 0 || first?.[0] === type) return undefined
    if (first !== undefined && first[1] >= MIN_KIND_RECORDS) return first[0]
    // Few processed records have the path, so the type must also be rare among the waiting records.
    const [usual] = [...(inAll.get(path) ?? [])].sort((a, b) => b[1] - a[1])
    const count = inAll.get(path)?.get(type) ?? 0
    const isRare =
      usual !== undefined && usual[1] >= MIN_MODEL_RECORDS && count <= Math.max(1, RARE_SHARE * usual[1])
    return isRare ? usual[0] : undefined
  }
  return ({ types }) =>
    [...types].flatMap(([path, places]) =>
      [...places].flatMap(([type, place]) => {
        const usual = findUsualType(path, type)
        return usual === undefined ? [] : describeDifference(`The field ${place}`, type, usual)
      }),
    )
}

function describeDifference(name: string, value: string, usual: string): string {
  return `${name} is ${value}; in its neighbours it is ${usual}.`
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
      return describeDifference(name, value, usual)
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
    ...headers
      .slice(0, MAX_CHILDREN)
      .filter((header) => !TRACING_HEADER.test(header.key))
      .map((header) => [`The header ${header.key}`, 'present'] as const),
  ])
}

function outlineFields({ value, headers }: HeaderRow): Pick<Outline, 'fields' | 'types' | 'labels'> {
  const { text } = value
  const fields = new Map<string, string>()
  const types = new Map<string, Map<string, string>>()
  const labels = new Map<string, string>()
  if (value.kind !== 'json' || value.isTruncated) return { fields: null, types, labels }
  for (const header of headers.slice(0, MAX_CHILDREN))
    if (header.value.text.length <= MAX_KIND_CHARACTERS) labels.set(`header ${header.key}`, header.value.text)
  let visitedCount = 0
  const visit = (span: JsonSpan, place: string, { path, depth }: { path: string; depth: number }) => {
    const type = TYPE_NAMES[span.type]
    visitedCount += 1
    // For missing and added fields, the first item stands for the whole list.
    if (place !== '' && place === path.replaceAll('[]', '[0]')) fields.set(`The field ${place}`, type)
    if (place !== '' && span.type !== 'null' && !types.get(path)?.has(type))
      types.set(path, (types.get(path) ?? new Map<string, string>()).set(type, place))
    if (span.type === 'string' && place === path && span.end - span.start <= MAX_KIND_CHARACTERS)
      labels.set(path, text.slice(span.start, span.end))
    const isFull =
      types.size >= MAX_TRAITS ||
      fields.size >= MAX_TRAITS ||
      (visitedCount >= MAX_VISITED_VALUES && place !== path)
    if (depth === MAX_DEPTH || isFull || (span.type !== 'object' && span.type !== 'array')) return
    for (const [index, child] of listJsonChildren(text, span, MAX_CHILDREN).children.entries()) {
      const name = `${place && '.'}${child.name}`
      const [placeStep, pathStep] = span.type === 'array' ? [`[${index}]`, '[]'] : [name, name]
      visit(child, place + placeStep, { path: path + pathStep, depth: depth + 1 })
    }
  }
  visit(findJsonRoot(text), '', { path: '', depth: 0 })
  return { fields, types, labels }
}
