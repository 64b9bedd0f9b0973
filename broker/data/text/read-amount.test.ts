import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { formatTypedNumber, readDuration, readNumber, readSize, readWholeNumber } from './read-amount.ts'

const LOCALES = ['en-US', 'de-DE', 'fr-FR', 'de-CH', 'en-IN', 'sv-SE', 'pt-BR', 'es-ES', 'pl-PL']
const SAMPLE_COUNT = 2_000

it.each(LOCALES)('reads the whole numbers that Intl writes for %s', (locale) => {
  const random = new SeededRandom(1)
  const intl = new Intl.NumberFormat(locale)
  const format = (value: number) => intl.format(value)
  for (let index = 0; index < SAMPLE_COUNT; index++) {
    const value = Math.floor(random.next() * 10 ** (1 + random.below(15))) + 1
    expect(readWholeNumber(format(value)), format(value)).toEqual({ value })
    expect(readWholeNumber(format(-value))).toEqual({ value: -value })
    expect(readSize(`${format(value)} B`)).toEqual({ value })
    expect(readDuration(`${format(value)} ms`)).toEqual({ value })
  }
})

it.each(LOCALES)('reads the fractions of %s, unless another locale writes another number so', (locale) => {
  const random = new SeededRandom(2)
  const intl = new Intl.NumberFormat(locale)
  const format = (value: number) => intl.format(value)
  const others = ['en-US', 'de-DE'].map((other) => new Intl.NumberFormat(other))
  for (let index = 0; index < SAMPLE_COUNT; index++) {
    const thousandths = random.below(10 ** (1 + random.below(6))) * 10 ** random.below(4)
    const [value, text] = [thousandths / 1_000, format(thousandths / 1_000)]
    const readings = [readNumber(text), readSize(`${text} kB`), readDuration(`${text} s`)]
    if (readings[0]?.problem === undefined)
      expect(readings, text).toEqual([{ value }, { value: thousandths }, { value: thousandths }])
    else
      expect(
        others.some((other) => other.format(Number(text.replace(/\D/, ''))) === text),
        text,
      ).toBe(true)
    expect(readNumber(formatTypedNumber(value))).toEqual({ value })
  }
})

it.each([
  [readWholeNumber, '1_000', 1_000],
  [readWholeNumber, ' +1 000 ', 1_000],
  [readWholeNumber, '007', 7],
  [readWholeNumber, '1.1K', 1_100],
  [readNumber, ',5', 0.5],
  [readSize, '2 MB', 2_000_000],
  [readSize, '2mib', 2_097_152],
  [readSize, '2M', 2_097_152],
  [readDuration, '1,5 d', 129_600_000],
  [readDuration, '1.5d', 129_600_000],
  [readDuration, '1,000 s', 1_000_000],
  [readDuration, 'PT1M30S', 90_000],
])('reads spelling %#', (read, text, value) => {
  expect(read(text)).toEqual({ value })
})

it('names both readings of an ambiguous text', () => {
  expect(readDuration('1,500 d').problem).toBe('1,500 d can mean 1500 d or 1.5 d. Enter one of these.')
  expect(readSize('1.125 GiB').problem).toBe('1.125 GiB can mean 1125 GiB or 1.1250 GiB. Enter one of these.')
})

it.each(['', 'two', '.', '1e3', '1 2', '1,2,3', '0x10', '1.5', '10 XB', '1 constructor', '9007199254740993'])(
  'refuses %j as a count, a size and a duration',
  (text) => {
    for (const read of [readWholeNumber, readSize, readDuration]) expect(read(text).problem).toBeDefined()
  },
)
