/** Compares the text of a search with the ids of a topic. It knows no format of ids, only their shape and their order. */
import type { FilterTarget, RecordFilter } from '#contract/types/record-filter'

/** A longer text is no id. */
export const MAX_ID_CHARACTERS = 256
/** A counter can have this many digits more or fewer than the samples. */
const LENGTH_MARGIN = 2
/** Fewer different samples can share a word by chance. */
const MIN_DISTINCT_COUNT = 4
const WORD = /[\p{L}\p{N}]+/gu
/** So many characters place an id between two others. */
const PLACED_CHARACTERS = 10

export interface SoughtId {
  readonly text: string
  readonly target: FilterTarget
}

/** Returns the text that each match must contain: that of a condition on the key, or else the longest. */
export function findSoughtId(filters: readonly RecordFilter[]): SoughtId | null {
  const weigh = ({ target, value }: RecordFilter) =>
    (target.type === 'key' || target.type === 'keyField' ? MAX_ID_CHARACTERS : 0) + value.length
  const [filter] = filters
    .filter(
      ({ target, operator, value, isNegated, or }) =>
        (operator === 'equals' || operator === 'contains') &&
        !(isNegated || or?.length || ['partition', 'offset', 'time'].includes(target.type)) &&
        value !== '' &&
        value.length <= MAX_ID_CHARACTERS,
    )
    .sort((left, right) => weigh(right) - weigh(left))
  return filter ? { text: filter.value, target: filter.target } : null
}

/** Returns the text in the letter case of the samples if it could be one of them, and otherwise null. */
export function fitToSamples(text: string, samples: readonly string[]): string | null {
  const toSkeleton = (each: string) => each.replaceAll(WORD, 'x')
  const skeleton = toSkeleton(text)
  const peers = [...new Set(samples)].filter(
    (sample) => Math.abs(sample.length - text.length) <= LENGTH_MARGIN && toSkeleton(sample) === skeleton,
  )
  if (peers.length < MIN_DISTINCT_COUNT) return null
  const joined = peers.join('')
  let fitted = text
  if (joined === joined.toUpperCase()) fitted = text.toUpperCase()
  else if (joined === joined.toLowerCase()) fitted = text.toLowerCase()
  const peerWords = peers.map((peer) => peer.match(WORD) ?? [])
  const fits = (fitted.match(WORD) ?? []).every((word, index) => {
    const others = peerWords.map((words) => words[index] ?? '')
    if (others.every(isNumber)) return isNumber(word)
    const isFixed = others.every((other) => other === others[0] && !/\d/.test(other))
    return !isFixed || word === others[0]
  })
  return fits ? fitted : null
}

export const isNumber = (text: string): boolean => /^\d+$/.test(text)

/** A counter without leading zeros grows longer, so the length comes first. */
export function compareIds(left: string, right: string): number {
  return left.length - right.length || Number(left > right) - Number(left < right)
}

/** Returns where `id` lies if `low` is 0 and `high` is 1. The digits are the characters that vary in the samples. */
export function placeBetween(
  id: string,
  [low, high]: readonly [string, string],
  samples: readonly string[],
): number {
  const countShared = (texts: readonly string[]) => {
    let count = 0
    while (count < low.length && texts.every((text) => text[count] === low[count])) count += 1
    return count
  }
  const toDigits = (text: string, start: number) => text.slice(start).match(WORD)?.join('') ?? ''
  const fixedCount = countShared(samples)
  const alphabet = [...new Set(samples.map((sample) => toDigits(sample, fixedCount)).join(''))].sort()
  const tails = [id, low, high].map((text) => toDigits(text, countShared([id, high])))
  const length = Math.max(...tails.map((tail) => tail.length))
  const [own = 0, start = 0, end = 0] = tails.map((tail) =>
    tail
      .padStart(length)
      .slice(0, PLACED_CHARACTERS)
      .split('')
      .reduce(
        (sum, character) => sum * alphabet.length + alphabet.filter((each) => each < character).length,
        0,
      ),
  )
  return end > start ? (own - start) / (end - start) : 0.5
}
