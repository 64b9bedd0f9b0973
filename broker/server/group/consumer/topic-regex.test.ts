import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { listSeeds, pickSeed } from '../../../testing/case-counts.ts'
import { compileTopicRegex } from './topic-regex.ts'

function matches(pattern: string, text: string): boolean {
  return compileTopicRegex(pattern).matches(text)
}

/** Compiles a regular expression and returns the error message, or null if the expression is valid. */
function getCompileError(pattern: string): string | null {
  try {
    compileTopicRegex(pattern)
    return null
  } catch (error) {
    if (error instanceof KafkaError && error.errorName === 'INVALID_REGULAR_EXPRESSION') return error.message
    throw error
  }
}

describe('a regular expression', () => {
  it.each([
    ['orders', 'orders', true],
    ['orders', 'orders-eu', false],
    ['order', 'orders', false],
    ['', '', true],
    ['', 'a', false],
    ['.*', '__consumer_offsets', true],
    ['orders.*', 'orders.eu', true],
    ['orders\\..*', 'orders-eu', false],
    ['(orders|clicks)-[0-9]+', 'clicks-17', true],
    ['(orders|clicks)-[0-9]+', 'views-17', false],
    ['^orders$', 'orders', true],
    ['a{2,3}', 'aa', true],
    ['a{2,3}', 'aaaa', false],
    ['a{2}', 'aaa', false],
    ['a{2,}', 'aaaaa', true],
    ['a{,2}', 'a{,2}', true],
    ['(?i)Orders', 'oRDERS', true],
    ['(?i:o)rders', 'ORDERS', false],
    ['(?i)[^a]', 'A', false],
    ['(?P<name>o)+', 'ooo', true],
    ['(?:ab)*', 'ababab', true],
    ['[[:alpha:]]+', 'abc', true],
    ['[[:^digit:]]+', 'abc1', false],
    ['[]a]+', ']a', true],
    ['[a-]+', 'a-a', true],
    ['\\Qa.b\\E', 'a.b', true],
    ['\\Qa.b\\E', 'axb', false],
    ['\\d+\\w\\S', '12x-', true],
    ['\\bfoo\\b.*', 'foo-bar', true],
    ['\\x61\\x{62}', 'ab', true],
    ['\\pL+', 'abc', true],
    ['\\p{Lu}+', 'abc', false],
    ['a??b', 'ab', true],
    ['(a*)*b', 'aaab', true],
    ['(|a)+', 'aaa', true],
  ])('%s applied to the topic name %s returns %s', (pattern, text, expected) => {
    expect(matches(pattern, text)).toBe(expected)
  })

  it.each([
    '(',
    ')',
    'a)',
    '[',
    '[b-a]',
    '*a',
    'a**',
    '(?=a)',
    '(?!a)',
    '(a)\\1',
    '\\',
    'a{1001}',
    '(?i',
    '\\p{Nope}',
    'a{3,2}',
  ])('is rejected if its syntax is invalid: %s', (pattern) => {
    expect(getCompileError(pattern)).not.toBeNull()
  })

  it('is rejected with the same error message as in Kafka', () => {
    expect(getCompileError('(a')).toBe(
      'SubscribedTopicRegex `(a` is not a valid regular expression: missing closing ).',
    )
  })

  it('is rejected if it exceeds the limit for repeat count, size, length or nesting depth', () => {
    expect(getCompileError('(a{500}){3}')).toContain('invalid repeat count')
    expect(getCompileError('(((){1000}){1000}){1000}')).toContain('expression too large')
    expect(getCompileError('(a?){900}'.repeat(3))).toContain('expression too large')
    expect(getCompileError('a'.repeat(8_001))).toContain('expression too long')
    expect(getCompileError(`${'('.repeat(1_100)}${')'.repeat(1_100)}`)).toContain(
      'expression nests too deeply',
    )
  })

  it('either compiles or fails with INVALID_REGULAR_EXPRESSION for random combinations of operators', () => {
    const random = new SeededRandom(pickSeed())
    const patternFragments = [
      'a',
      '(',
      ')',
      '[',
      ']',
      '^',
      '$',
      '|',
      '*',
      '?',
      '{2}',
      '{',
      '\\',
      '\\Q',
      '\\pL',
      '(?i)',
      '(?P<n>',
      '-',
      '😀',
    ]
    let validCount = 0
    for (let iteration = 0; iteration < 2_000; iteration += 1) {
      const pattern = Array.from(
        { length: 1 + random.below(6) },
        () => patternFragments[random.below(patternFragments.length)],
      ).join('')
      if (getCompileError(pattern) === null) validCount += 1
    }
    expect(validCount).toBeGreaterThan(100)
  })

  it.each(listSeeds(60))('matches the same names as a JavaScript RegExp (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const pattern = randomPattern(random, 3)
    const javaScriptRegex = new RegExp(`^(?:${pattern})$`)
    for (let iteration = 0; iteration < 40; iteration += 1) {
      const text = Array.from({ length: random.below(7) }, () => 'ab-'.charAt(random.below(3))).join('')
      expect([pattern, text, matches(pattern, text)]).toEqual([pattern, text, javaScriptRegex.test(text)])
    }
  })
})

function randomPattern(random: SeededRandom, depth: number): string {
  const randomPart = () => randomPattern(random, depth - 1)
  switch (depth === 0 ? random.below(4) : random.below(9)) {
    case 0:
      return 'a'
    case 1:
      return '[b-]'
    case 2:
      return '.'
    case 3:
      return '[^a]'
    case 4:
      return `(${randomPart()}|${randomPart()})`
    case 5:
      return `(${randomPart()})*`
    case 6:
      return `(${randomPart()}){1,2}`
    case 7:
      return `(${randomPart()})?`
    default:
      return `${randomPart()}${randomPart()}`
  }
}
