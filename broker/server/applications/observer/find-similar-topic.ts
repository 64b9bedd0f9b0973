import { distance as editDistance } from 'fastest-levenshtein'

const MAX_COMPARED_TOPICS = 2_000
/** Shorter words differ on purpose, like `eu` and `us`. */
const MIN_WORD_LENGTH = 4
const MAX_WORD_LENGTH = 40

/** Returns a topic whose name differs only in letter case, in separators, or by one slip in one word. */
export function findSimilarTopic(name: string, topics: Iterable<{ readonly name: string }>): string | null {
  const words = toWords(name)
  let comparedCount = 0
  for (const topic of topics) {
    if (topic.name === name || Math.abs(topic.name.length - name.length) > 1) continue
    comparedCount += 1
    if (comparedCount > MAX_COMPARED_TOPICS) break
    const otherWords = toWords(topic.name)
    if (otherWords.length !== words.length) continue
    const differences = words.flatMap((word, index) =>
      word === otherWords[index] ? [] : { word, other: otherWords[index] ?? '' },
    )
    if (differences.length <= 1 && differences.every(isSlip)) return topic.name
  }
  return null
}

function toWords(name: string): string[] {
  return name.toLowerCase().split(/[._-]/)
}

/** A slip is one wrong, missing or additional letter, or two swapped letters. */
function isSlip({ word, other }: { readonly word: string; readonly other: string }): boolean {
  if (other.length < MIN_WORD_LENGTH || other.length > MAX_WORD_LENGTH || /\d/.test(word + other))
    return false
  const distance = editDistance(word, other)
  return distance === 1 || (distance === 2 && word.split('').sort().join() === other.split('').sort().join())
}
