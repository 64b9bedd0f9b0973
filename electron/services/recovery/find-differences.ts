/** Describes what sets a record apart from the records around it. */
import { findJsonRoot, type JsonSpan, listJsonChildren } from '#broker/base/paths/json-outline'
import type { PayloadPreview } from '#contract/messages'
import type { HeaderRow } from '../shared/records/header-rows.ts'

/** A trait is usual if at least this share of the neighbours has it. A trait that any neighbour shares is no difference. */
const USUAL_SHARE = 0.75
const UNUSUAL_SIZE_FACTOR = 10
const MAX_DEPTH = 6
const MAX_CHILDREN = 200
const MAX_DIFFERENCES = 12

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

export function findDifferences(record: HeaderRow, neighbours: readonly HeaderRow[]): string[] {
  const jsonNeighbours = neighbours.filter(({ value }) => value.kind === 'json')
  const sizes = neighbours.map(({ sizeBytes }) => sizeBytes).sort((left, right) => left - right)
  const medianBytes = sizes[Math.floor(sizes.length / 2)] ?? 0
  const differences = [
    ...compareTraits(listRecordTraits(record), neighbours.map(listRecordTraits)),
    ...(medianBytes > 0 && record.sizeBytes >= UNUSUAL_SIZE_FACTOR * medianBytes
      ? [`The record is ${Math.round(record.sizeBytes / medianBytes)} times as large as its neighbours.`]
      : []),
    ...(record.value.kind === 'json'
      ? compareTraits(listFieldTraits(record), jsonNeighbours.map(listFieldTraits))
      : []),
  ]
  const moreCount = differences.length - MAX_DIFFERENCES
  return moreCount > 1
    ? [...differences.slice(0, MAX_DIFFERENCES), `${moreCount} more differences.`]
    : differences
}

/** Returns why a payload does not decode. Text counts as broken JSON if the neighbours are JSON. */
export function findDecodingProblem(record: HeaderRow, neighbours: readonly HeaderRow[]): string | null {
  const { key, value } = record
  if (value.undecodedReason !== undefined) return `The value does not decode. ${value.undecodedReason}`
  if (key.undecodedReason !== undefined) return `The key does not decode. ${key.undecodedReason}`
  const jsonCount = neighbours.filter((row) => row.value.kind === 'json').length
  const expectsJson = jsonCount > 0 && jsonCount >= USUAL_SHARE * neighbours.length
  return expectsJson && value.kind !== 'json' && value.kind !== 'null' ? 'The value is not valid JSON.' : null
}

function compareTraits(traits: Traits, others: readonly Traits[]): string[] {
  const names = new Set([traits, ...others].flatMap((map) => [...map.keys()]))
  const reportedNames: string[] = []
  return [...names].flatMap((name) => {
    const values = others.map((map) => map.get(name) ?? 'missing')
    const usualValue = values.find(
      (value) => values.filter((other) => other === value).length >= USUAL_SHARE * values.length,
    )
    const value = traits.get(name) ?? 'missing'
    if (usualValue === undefined || values.includes(value)) return []
    if (reportedNames.some((parent) => name.startsWith(`${parent}.`) || name.startsWith(`${parent}[`)))
      return []
    reportedNames.push(name)
    return [`${name} is ${value}; in its neighbours it is ${usualValue}.`]
  })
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
    if (depth === MAX_DEPTH || (span.type !== 'object' && span.type !== 'array')) return
    // The first item stands for the whole array.
    for (const child of listJsonChildren(text, span, span.type === 'array' ? 1 : MAX_CHILDREN).children)
      visit(child, span.type === 'array' ? `${path}[0]` : `${path}${path && '.'}${child.name}`, depth + 1)
  }
  visit(findJsonRoot(text), '', 0)
  return traits
}
