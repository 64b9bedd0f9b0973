import { execFileSync, spawnSync } from 'node:child_process'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { skipUnless } from '../../../testing/requirements.ts'
import { DataError } from '../model/data-error.ts'
import { JavaRegex } from './java-regex.ts'
import { compileTimePattern } from './time-pattern.ts'
import { findTimeZone } from './time-zone.ts'

const PROGRAM = path.resolve(import.meta.dirname, '../../../../e2e/interop/java/ApplyPatterns.java')
const OPERATIONS = {
  matches: (pattern, text) => String(new JavaRegex(pattern).whole.test(text)),
  find: (pattern, text) => new JavaRegex(pattern).replaceAll(text, '<$0>'),
  group: (pattern, text) => new JavaRegex(pattern).replaceAll(text, '<$1>'),
  simpleFormat: (pattern, text) => compileTimePattern(pattern, 'SimpleDateFormat').format(Number(text)),
  simpleParse: (pattern, text) => String(compileTimePattern(pattern, 'SimpleDateFormat').parse(text)),
  format: (pattern, text) =>
    compileTimePattern(pattern).format(Number(text), findTimeZone('America/New_York')),
} satisfies Record<string, (pattern: string, text: string) => string>
/** The refusals of patterns that Java accepts. */
const KNOWN_LIMITS = /Loupe lacks|can be empty|read the group|by their week/
type Case = readonly [operation: keyof typeof OPERATIONS, pattern: string, text: string]

const ATOMS =
  String.raw`a a b b A é É . . - ] } \. \- \d \W \s \S \h \v \n \x41 \u0061 \0141 \cJ \Qa.\E \p{Alpha} \P{Lower} \p{Lu} \pL \p{IsLatin} \p{Punct} [ab] [^a] [A-b] []a] [a-] [\w-.] [a[1]] [^a[1]] [\w&&[^a]] [^\w&&[ab]] [\Q]-\E] [[:alpha:]] [à-ü] \1`.split(
    ' ',
  )
const MARKS = String.raw`^ $ \A \z \Z | | (?i) (?iu) (?-i) (?m) (?s) (?d) (?x) (?<=a) (?<!b) #`.split(' ')
const COUNTS = ['', '', '', '', '?', '*', '+', '??', '*?', '+?', '{2}', '{0,2}']
const LETTERS =
  "G y yy yyyy YYYY M MM MMM MMMM MMMMM LL w ww W D DDD d dd E EEEE EEEEE u a H HH k K hh m ss S SSS SSSSSS z zzzz Z ZZZZ ZZZZZ X XX 'T' '' [mm]".split(
    ' ',
  )

function generateCases(seed: number): Case[] {
  const random = new SeededRandom(seed)
  const pick = (items: ArrayLike<string>) => items[random.below(items.length)] ?? ''
  const join = (maxCount: number, create: () => string) =>
    Array.from({ length: 1 + random.below(maxCount) }, create).join('')
  const createRegex = (depth: number): string =>
    join(3, () => {
      if (random.below(4) === 0) return pick(MARKS)
      const isGroup = depth < 2 && random.below(3) === 0
      return (
        (isGroup
          ? `(${pick(['', '', '', '?:', '?i:', '?=', '?!'])}${createRegex(depth + 1)})`
          : pick(ATOMS)) + pick(COUNTS)
      )
    })
  return Array.from({ length: 500 }, (): Case[] => {
    const regex = createRegex(0)
    const text = join(5, () => pick('aaabbAB1éÉ.-] \n\r\u0085\u00a0'))
    const timeMs = String(Math.floor(random.next() * 2e12))
    const letters = join(3, () => `${pick(LETTERS)}/`)
    const layout =
      pick(['yyyy-MM-dd', 'yyyyMMdd', 'd.M.yy', 'EEE, d MMM y', 'yyyy DDD']) +
      pick(['', "'T'HH:mm:ss.SSSXX", ' h:mm a z', ' kkmmss.S Z'])
    const written = OPERATIONS.simpleFormat(layout, timeMs).replace(
      /UTC|\+0000/,
      pick(['UTC', 'PDT', '-0330', 'GMT+02:00']),
    )
    return [
      ['matches', regex, text],
      ['find', regex, text],
      ['group', `(${regex})`, text],
      ['group', `${regex}()`, text],
      ['simpleFormat', letters, timeMs],
      ['format', letters, timeMs],
      ['simpleParse', layout, written.replace(':1', ':7')],
    ]
  }).flat()
}

/** Returns the result, or what `describeRefusal` makes of the error. */
function apply(
  [operation, pattern, text]: Case,
  describeRefusal: (error: DataError) => string = () => 'refused',
): string {
  try {
    return OPERATIONS[operation](pattern, text)
  } catch (error) {
    if (error instanceof DataError) return describeRefusal(error)
    throw error
  }
}

describe("Java's patterns", () => {
  it.each<readonly [...Case, string]>([
    ['group', String.raw`\Qraw.\E(\p{Alpha}+)`, 'raw.lamps', '<lamps>'],
    ['matches', 'orders|(?i)users', 'USERS', 'true'],
    ['matches', 'orders|(?i)users', 'ORDERS', 'false'],
    ['find', '(?i:a)b', 'AB Ab', 'AB <Ab>'],
    ['matches', '(?:(a)|b)+', 'ab', 'true'],
    ['group', '(?:(a)|b)+', 'ab', 'refused'],
    ['matches', String.raw`\p{InGreek}`, 'a', 'refused'],
    ['matches', 'a{1', 'a{1', 'refused'],
    ['matches', '('.repeat(10_000), '', 'refused'],
    ['simpleFormat', 'YYYY-ww', '1735603200000', '2025-01'],
    ['simpleParse', 'YYYY-MM-dd', '2024-12-31', 'refused'],
  ])('gives the known result %#', (operation, pattern, text, result) => {
    expect(apply([operation, pattern, text])).toBe(result)
  })

  const hasJdk = spawnSync('java', ['--list-modules']).stdout?.includes('jdk.compiler')
  it("gives Java's result for generated patterns, or refuses", {
    timeout: 120_000,
    ...skipUnless(hasJdk, 'no JDK is on the PATH'),
  }, () => {
    const cases = listSeeds(3).flatMap(generateCases)
    const input = cases.map((parts) => parts.map(encodeURIComponent).join(' ')).join('\n')
    const answers = execFileSync('java', [PROGRAM], { input, encoding: 'utf8', maxBuffer: 2 ** 28 }).split(
      /\r?\n/,
    )
    const differences = cases
      .map((item, index) => ({ item, loupe: apply(item), java: decodeURIComponent(answers[index] ?? '') }))
      .filter(({ loupe, java }) => loupe !== java)
    expect(
      differences
        .filter(({ item }) => !KNOWN_LIMITS.test(apply(item, String)))
        .slice(0, 20)
        .map((item) => JSON.stringify(item)),
    ).toEqual([])
    // The limits must remain rare, or a refusal of every pattern would pass.
    expect(differences.length / cases.length).toBeLessThan(0.1)
  })
})
