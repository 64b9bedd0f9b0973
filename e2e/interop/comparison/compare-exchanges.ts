/** Finds the fields in which two normalized responses differ, and looks them up in the list of known differences. */
import { isObject } from '#broker/base/objects'
import { DIFFERENCES, type Difference, type DifferenceMatcher } from '#broker/server/handlers/differences'
import { listErrors } from './normalize.ts'
import type { Exchange } from './sequence.ts'

/** The values are JSON, or `absent`. */
export interface FieldDifference {
  readonly path: string
  readonly kafka: string
  readonly loupe: string
}

export interface Verdict {
  readonly known: readonly Difference[]
  readonly unknown: readonly FieldDifference[]
  /** True if only one cluster may have changed, so that the rest of the sequence is meaningless. */
  readonly hasDiverged: boolean
}

const READ_ONLY_APIS = /^(List|Find|ApiVersions|Sasl|OffsetFetch|OffsetForLeaderEpoch)|Describe/

/** The fields that identify an element of a list. */
const IDENTITY_FIELDS = [
  'name',
  'apiKey',
  'resourceName',
  'groupId',
  'topic',
  'topicName',
  'topicId',
  'partitionIndex',
]

export function compareExchanges(kafka: Exchange, loupe: Exchange): Verdict {
  const fields = findFieldDifferences(kafka.response, loupe.response, '')
  const [kafkaErrors, loupeErrors] = [listErrors(kafka.response), listErrors(loupe.response)]
  const isReadOnly = READ_ONLY_APIS.test(kafka.api)
  const subjects = {
    api: kafka.api,
    request: `v${kafka.version} ${kafka.user} ${JSON.stringify(kafka.request)}`,
    errors: `${kafkaErrors.join()} / ${loupeErrors.join()}`,
  }
  const reasons = fields.map((field) =>
    DIFFERENCES.find(({ matchers = [] }) =>
      matchers.some((matcher) => matches(matcher, { ...subjects, ...field })),
    ),
  )
  const isAccident = kafkaErrors.some((code) => code === -1 || typeof code === 'string')
  return {
    known: [...new Set(reasons.filter((reason) => reason !== undefined))],
    unknown: fields.filter((_, index) => reasons[index] === undefined),
    hasDiverged:
      fields.length > 0 && !isReadOnly && (isAccident || kafkaErrors.length !== loupeErrors.length),
  }
}

function matches(matcher: DifferenceMatcher, subjects: Record<keyof DifferenceMatcher, string>): boolean {
  return (['api', 'request', 'errors', 'path', 'kafka', 'loupe'] as const).every(
    (name) => matcher[name]?.test(subjects[name]) ?? true,
  )
}

function findFieldDifferences(kafka: unknown, loupe: unknown, path: string): FieldDifference[] {
  const texts = { kafka: JSON.stringify(kafka) ?? 'absent', loupe: JSON.stringify(loupe) ?? 'absent' }
  if (texts.kafka === texts.loupe) return []
  if (Array.isArray(kafka) && Array.isArray(loupe) && [...kafka, ...loupe].every(isObject)) {
    const [left, right] = [indexElements(kafka), indexElements(loupe)]
    return [...new Set([...left.keys(), ...right.keys()])].flatMap((key) =>
      findFieldDifferences(left.get(key), right.get(key), `${path}[${key}]`),
    )
  }
  const isStruct = (value: unknown) => !Array.isArray(value) && isObject(value) && !('failure' in value)
  if (!isObject(kafka) || !isObject(loupe) || !isStruct(kafka) || !isStruct(loupe))
    return [{ path, ...texts }]
  return Object.keys({ ...kafka, ...loupe }).flatMap((key) =>
    findFieldDifferences(kafka[key], loupe[key], path === '' ? key : `${path}.${key}`),
  )
}

/** An element with the identity of an earlier one gets a `+`. */
function indexElements(elements: readonly Readonly<Record<string, unknown>>[]): Map<string, unknown> {
  const elementsByKey = new Map<string, unknown>()
  for (const element of elements) {
    const identity = IDENTITY_FIELDS.map((name) => element[name]).find((value) => (value ?? '') !== '')
    let key = typeof identity === 'string' || typeof identity === 'number' ? String(identity) : ''
    while (elementsByKey.has(key)) key += '+'
    elementsByKey.set(key, element)
  }
  return elementsByKey
}
