/**
 * The long numbers of a JavaScript condition (ADR 36). This function runs in the sandbox, so it uses nothing outside itself.
 *
 * A long number is an `Exact`: a `Number` object that also holds all its digits. Whether a number is long depends only on
 * its value, not on how it is written, and one value has one object. So sets, maps and `switch` work as they are.
 */

/** `[numerator, denominator]`. The denominator is positive. */
export type Ratio = readonly [bigint, bigint]

export type Numbers = ReturnType<typeof createNumbers>

export function createNumbers(mark: string) {
  // A global variable of a sandbox is slow to read.
  const { Array, BigInt, Math, Number, String, WeakRef } = globalThis
  const { isFinite, MAX_SAFE_INTEGER } = Number
  /** A ratio with a longer denominator becomes a double, so that a loop of divisions stays fast. */
  const MAX_DENOMINATOR = 10n ** 400n
  /** The table of long numbers is cleaned when it has this many, or twice as many as after the last time. */
  const MIN_SWEPT_COUNT = 10_000
  const DECIMAL = /^\s*([-+]?\d*)\.?(\d*)(?:e([-+]?\d+))?/i

  const abs = (integer: bigint) => (integer < 0n ? -integer : integer)
  const isLarge = (double: number) => double > MAX_SAFE_INTEGER || double < -MAX_SAFE_INTEGER
  const floor = ([a, b]: Ratio) => a / b - (a % b < 0n ? 1n : 0n)
  const round = ([a, b]: Ratio) => floor([2n * a + b, 2n * b])
  const cutZeros = (text: string) =>
    text.includes('.') ? text.replace(/(?<!0)0+$/, '').replace(/\.$/, '') : text
  const listDigits = (text: string) => text.replaceAll(/e.*|[-.]/g, '').replaceAll(/^0+|(?<!0)0+$/g, '')
  const parseRatio = (text: string): Ratio => {
    const [, whole = '', fraction = '', exponent = 0] = DECIMAL.exec(text) ?? []
    const shift = BigInt(Number(exponent) - fraction.length)
    return shift < 0n
      ? [BigInt(whole + fraction), 10n ** -shift]
      : [BigInt(whole + fraction) * 10n ** shift, 1n]
  }
  const formatFixed = ([a, b]: Ratio, places: number) => {
    const digits = String(round([abs(a) * 10n ** BigInt(places), b])).padStart(places + 1, '0')
    return (
      (a < 0n ? '-' : '') + (places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`)
    )
  }

  // The names start with $, because a condition can look for fields such as `double` in any item.
  class Exact extends Number {
    /** All digits without an exponent, or `1/3` if they never end. */
    readonly #text: string
    #ratio: Ratio | undefined
    constructor(double: number, text: string, ratio?: Ratio) {
      super(double)
      this.#text = text
      this.#ratio = ratio
    }
    get $ratio(): Ratio {
      return (this.#ratio ??= parseRatio(this.#text))
    }
    get $isInteger(): boolean {
      return !/[./]/.test(this.#text)
    }
    get $isEndless(): boolean {
      return this.#text.includes('/')
    }
    get $double(): number {
      return super.valueOf()
    }
    override valueOf(): never {
      return this as never // to a condition, this object is a number
    }
    [Symbol.toPrimitive](hint: string): string | number {
      if (hint === 'string') return this.toString()
      // Date cuts off a fraction, so the last nanosecond of a day must not round up to the next day.
      const { $double: double } = this
      const isRoundedUp =
        Number.isSafeInteger(double) && abs(BigInt(double)) > abs(this.$ratio[0] / this.$ratio[1])
      return isRoundedUp ? double * (1 - 2 ** -53) : double
    }
    override toString(radix = 10): string {
      if (radix === 10 && !this.$isEndless) return this.#text
      return this.$isInteger ? this.$ratio[0].toString(radix) : super.toString(radix)
    }
    override toFixed(places = 0): string {
      return formatFixed(this.$ratio, places | 0)
    }
    override toLocaleString(locales?: string, options?: Intl.NumberFormatOptions): string {
      return new Intl.NumberFormat(locales, options).format(this.toString() as `${number}`) // it takes digits as text
    }
    toJSON(): string {
      return mark + this.toString()
    }
  }
  Reflect.deleteProperty(Exact.prototype, 'constructor')

  const known = new Map<string, WeakRef<Exact>>()
  let sweptCount = MIN_SWEPT_COUNT
  const intern = (double: number, text: string, ratio?: Ratio): Exact => {
    const knownNumber = known.get(text)?.deref()
    if (knownNumber !== undefined) return knownNumber
    if (known.size >= sweptCount) {
      for (const [key, reference] of known) if (reference.deref() === undefined) known.delete(key)
      sweptCount = Math.max(MIN_SWEPT_COUNT, 2 * known.size)
    }
    const number = new Exact(double, text, ratio)
    known.set(text, new WeakRef(number))
    return number
  }

  /**
   * Takes digits without an exponent or needless zeros. An integer from 2^53 to 1e21 is always long, because ids and
   * nanoseconds end with zeros by chance. Any other number is ordinary if a program prints a double like this: C with
   * 17 digits, as 0.10000000000000001, and Java 17 some large ones with 18.
   */
  const fromDigits = (text: string, ratio?: Ratio): number | Exact => {
    const double = Number(text)
    if (!isFinite(double)) return double
    if (isLarge(double) && Math.abs(double) < 1e21) return intern(double, text, ratio)
    const digits = listDigits(text)
    const isOrdinary =
      digits.length <= (Math.abs(double) < 1e6 ? 17 : 15) ||
      [undefined, 16, isLarge(double) ? 17 : 16].some(
        (count) => listDigits(double.toExponential(count)) === digits,
      )
    return isOrdinary ? double : intern(double, text, ratio)
  }
  const fromRatio = ([a, b]: Ratio): number | Exact => {
    if (a % b === 0n) return fromDigits(String(a / b), [a / b, 1n])
    let divisor = abs(b)
    for (let rest = abs(a); rest !== 0n;) [divisor, rest] = [rest, divisor % rest]
    const ratio = [(b < 0n ? -a : a) / divisor, abs(b) / divisor] as const
    if (MAX_DENOMINATOR % ratio[1] === 0n)
      return fromDigits(cutZeros(formatFixed(ratio, ratio[1].toString(2).length)), ratio)
    // At least 40 digits, of which the double takes 17.
    const double = Number(formatFixed(ratio, String(ratio[1]).length + 40))
    return !isFinite(double) || ratio[1] > MAX_DENOMINATOR ? double : intern(double, ratio.join('/'), ratio)
  }
  const fromText = (text: string): number | Exact => {
    if (text.length >= 16 && /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(text)) return fromDigits(cutZeros(text))
    const double = Number(text)
    if (!isFinite(double) || double === 0 || (text.length < 16 && !isLarge(double))) return double
    return fromRatio(/^\s*0[xob]/i.test(text) ? [BigInt(text), 1n] : parseRatio(text))
  }

  const isExact = (item: unknown): item is Exact => item instanceof Exact
  /** Like `Number`. An array, such as the result of `match`, converts through its text. */
  const toNumber = (item: unknown): number | Exact => {
    if (typeof item === 'number' || isExact(item)) return item
    const isText = typeof item === 'string' || typeof item === 'bigint' || Array.isArray(item)
    return isText ? fromText(String(item)) : Number(item)
  }
  /** A double stands for its shortest text, so 1e-9 is exactly a billionth. */
  const toRatio = (item: number | bigint | Exact): Ratio =>
    isExact(item) ? item.$ratio : parseRatio(String(item))
  const toDouble = (item: number | Exact): number => (isExact(item) ? item.$double : item)
  const toBigInt = (item: unknown): bigint => BigInt(isExact(item) ? item.toString() : (item as number)) // `BigInt` refuses what it cannot convert

  return {
    DECIMAL,
    abs,
    floor,
    round,
    isLarge,
    isExact,
    fromText,
    fromRatio,
    toNumber,
    toRatio,
    toDouble,
    toBigInt,
  }
}
