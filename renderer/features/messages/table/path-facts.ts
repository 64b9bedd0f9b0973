/** What the loaded records show about the values at a path, so that its SQL can treat a list as a list. */
import { ANY_CHILD, isIndex, isTimeArray, parseEpoch, removeByteMarks, ValueView } from '#broker/data'
import type { PayloadPreview } from '#contract/kafka/messages'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { parseInstant } from '#logic/records/sort-records'

/** Limits the text that one call reads. */
const MAX_SAMPLE_CHARACTERS = 2_000_000

export interface PathFacts {
  /** The names of the fields as the records spell them, without `*`. Null if SQL has no such path, as for the index of a list. */
  readonly names: readonly string[] | null
  /** True if the path passes a list before its last name. */
  readonly passesList: boolean
  readonly endsInList: boolean
  readonly hasNull: boolean
  /** Without the nulls. */
  readonly valueCount: number
  /** True if all values are times: numbers since 1970, or Jackson's arrays. */
  readonly areEpochs: boolean
  readonly areTimeArrays: boolean
  /** True if the path enters JSON in a string. */
  readonly isInText: boolean
  /** Of the values, or of their items. `digits` is a number in a string, and `union` an object such as `{"long": 5}`. */
  readonly kinds: ReadonlySet<'number' | 'digits' | 'time' | 'text' | 'boolean' | 'union' | 'nested'>
  /** Some of the strings. */
  readonly texts: readonly string[]
}

export function findPathFacts(
  values: readonly PayloadPreview[],
  path: readonly string[],
  isCaseSensitive: boolean,
): PathFacts {
  const found: ValueView[] = []
  let characterCount = 0
  for (const { kind, text, textWithDefaults = text } of values) {
    if (kind !== 'json' || characterCount > MAX_SAMPLE_CHARACTERS) continue
    characterCount += text.length
    for (const value of ValueView.open(removeByteMarks(textWithDefaults)).find(path, { isCaseSensitive }))
      found.push(value)
  }
  const parents = found.flatMap(listParents)
  const passesList = parents.some(({ type }) => type === 'array')
  const names = path.filter((name) => name !== ANY_CHILD)
  const spellings = new Set(found.map(({ storedPath }) => JSON.stringify(storedPath.slice(-names.length))))
  const isName = (name: string, index: number) => name.toLowerCase() === names[index]?.toLowerCase()
  const spelled = found[0]?.storedPath.slice(-names.length) ?? names
  const isSpelled = spellings.size <= 1 && spelled.length === names.length && spelled.every(isName)
  const hasNoEqual =
    (passesList && names.some(isIndex)) || (names.length < path.length && !(passesList && isSpelled))
  const items = found.flatMap((value) => (value.type === 'array' ? value.children : value))
  const present = found.filter(({ type }) => type !== 'null')
  const areAll = (fits: (value: ValueView) => boolean) => present.length > 0 && present.every(fits)
  return {
    areEpochs: areAll(({ type, text }) => type === 'number' && parseEpoch(text) !== null),
    areTimeArrays: areAll(({ type, text }) => type === 'array' && isTimeArray(text)),
    names: hasNoEqual ? null : isSpelled ? spelled : names,
    passesList,
    valueCount: present.length,
    endsInList: found.some(({ type }) => type === 'array'),
    hasNull: found.some(({ type }) => type === 'null'),
    isInText: parents.some(({ type }) => type === 'string'),
    kinds: new Set(items.flatMap((item) => kindOf(item) ?? [])),
    texts: items.flatMap(({ type, text }) => (type === 'string' ? text : [])),
  }
}

function listParents({ parent }: ValueView): ValueView[] {
  const parents: ValueView[] = []
  for (let value = parent; value !== null; value = value.parent) parents.push(value)
  return parents
}

function kindOf(value: ValueView) {
  const { type, text } = value
  if (type === 'null') return null
  if (type === 'object' || type === 'array') return value.unionValue === undefined ? 'nested' : 'union'
  if (type !== 'string') return type
  return JSON_NUMBER_PATTERN.test(text) ? 'digits' : parseInstant(text) === null ? 'text' : 'time'
}
