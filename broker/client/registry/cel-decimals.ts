/** Confluent's exact decimals for CEL: `decimal(…)` and `decimals.*`. Scales and rounding follow Java's BigDecimal. */
import {
  type CelInput,
  type CelMap,
  CelScalar,
  celFunc,
  celMap,
  isCelMap,
  isCelUint,
  mapType,
} from '@bufbuild/cel'
import {
  Decimal,
  MAX_DECIMAL_DIGITS,
  powerOfTen,
  type Rounding,
  shiftDecimal,
} from '../../data/serde/index.ts'

const { BOOL, DOUBLE, DYN, INT, STRING } = CelScalar
const MAP = mapType(DYN, DYN)
/** The significant digits of a quotient or a root. */
const PRECISION = 38

const decimals = new WeakMap<CelMap, Decimal>()

/** The library has no custom types. A map of the digits without trailing zeros makes `==` and `in` compare by value. */
export function toCelDecimal(value: Decimal): CelInput & CelMap {
  if (Math.abs(value.scale) > MAX_DECIMAL_DIGITS || !value.hasAtMostDigits(4 * MAX_DECIMAL_DIGITS))
    throw new RangeError('The decimal has too many digits.')
  const map = celMap(new Map([['decimal', dropZeros(value, 0).toString()]]))
  decimals.set(map, value)
  return map
}

const COMPARISONS: Record<string, (a: bigint, b: bigint) => boolean> = {
  eq: (a, b) => a === b,
  lt: (a, b) => a < b,
  le: (a, b) => a <= b,
  gt: (a, b) => a > b,
  ge: (a, b) => a >= b,
}
const BINARY: Record<string, (a: Decimal, b: Decimal) => Decimal> = {
  add: (a, b) => combine(a, b, (x, y) => x + y),
  sub: (a, b) => combine(a, b, (x, y) => x - y),
  mod: (a, b) => combine(a, b, (x, y) => x % y),
  mul: (a, b) => new Decimal(a.unscaled * b.unscaled, a.scale + b.scale),
  div: divide,
  greatest: (a, b) => (combine(a, b, (x, y) => x - y).unscaled >= 0n ? a : b),
  least: (a, b) => (combine(a, b, (x, y) => x - y).unscaled <= 0n ? a : b),
}
const UNARY: Record<string, (a: Decimal) => Decimal> = {
  neg: (a) => new Decimal(-a.unscaled, a.scale),
  abs: (a) => new Decimal(a.unscaled < 0n ? -a.unscaled : a.unscaled, a.scale),
  round: (a) => round(a, 0n, 'half-up'),
  trunc: (a) => truncate(a, 0n),
  floor: (a) => round(a, 0n, 'floor'),
  ceil: (a) => round(a, 0n, 'ceiling'),
  sqrt: findRoot,
}

/** The functions. */
export const CEL_DECIMALS = [
  celFunc('decimal', [DYN], MAP, (value) => toCelDecimal(read(value))),
  celFunc('decimal', [DYN, INT], MAP, (value, scale) => {
    // In Java, an Avro decimal without a logical type conversion arrives as bytes.
    const bytes = value instanceof Uint8Array ? Buffer.from(value) : readMap(value).toBytes()
    return toCelDecimal(Decimal.fromBytes(bytes, Number(scale)))
  }),
  celFunc('string', [MAP], STRING, (value) => readMap(value).toString()),
  celFunc('double', [MAP], DOUBLE, (value) => Number(readMap(value).toString())),
  celFunc('decimals.sign', [DYN], INT, (value) => BigInt(Math.sign(Number(read(value).unscaled)))),
  celFunc('decimals.round', [DYN, INT], MAP, (value, scale) =>
    toCelDecimal(round(read(value), scale, 'half-up')),
  ),
  celFunc('decimals.trunc', [DYN, INT], MAP, (value, scale) => toCelDecimal(truncate(read(value), scale))),
  ...Object.entries(COMPARISONS).map(([name, test]) =>
    celFunc(`decimals.${name}`, [DYN, DYN], BOOL, (a, b) =>
      test(combine(read(a), read(b), (x, y) => x - y).unscaled, 0n),
    ),
  ),
  ...Object.entries(BINARY).map(([name, compute]) =>
    celFunc(`decimals.${name}`, [DYN, DYN], MAP, (a, b) => toCelDecimal(compute(read(a), read(b)))),
  ),
  ...Object.entries(UNARY).map(([name, compute]) =>
    celFunc(`decimals.${name}`, [DYN], MAP, (value) => toCelDecimal(compute(read(value)))),
  ),
]

function read(value: unknown): Decimal {
  if (isCelUint(value)) return new Decimal(value.value, 0)
  if (typeof value === 'bigint') return new Decimal(value, 0)
  // A double keeps its point, as in Java and Python.
  if (typeof value === 'number') return Decimal.parse(String(value).replace(/^-?\d+$/, '$&.0'))
  return typeof value === 'string' ? Decimal.parse(value) : readMap(value)
}

function readMap(value: unknown): Decimal {
  const decimal = isCelMap(value) ? decimals.get(value) : undefined
  if (decimal === undefined) throw new TypeError('The value is no decimal.')
  return decimal
}

function combine(a: Decimal, b: Decimal, compute: (x: bigint, y: bigint) => bigint): Decimal {
  const scale = Math.max(a.scale, b.scale)
  return new Decimal(compute(a.withScale(scale).unscaled, b.withScale(scale).unscaled), scale)
}

function round({ unscaled, scale }: Decimal, newScale: bigint, rounding: Rounding): Decimal {
  if (Math.abs(Number(newScale)) > MAX_DECIMAL_DIGITS) throw new RangeError('The scale is too large.')
  return new Decimal(shiftDecimal(unscaled, Number(newScale) - scale, rounding), Number(newScale))
}

function truncate(value: Decimal, scale: bigint): Decimal {
  return scale >= value.scale ? value : round(value, scale, 'down')
}

function divide(a: Decimal, b: Decimal): Decimal {
  const places = PRECISION + 1 + countDigits(b.unscaled)
  const dividend = a.unscaled * powerOfTen(places)
  const quotient = new Decimal(dividend / b.unscaled, a.scale - b.scale + places)
  return toPrecision(quotient, dividend % b.unscaled === 0n ? a.scale - b.scale : null)
}

function findRoot({ unscaled, scale }: Decimal): Decimal {
  if (unscaled < 0n) throw new RangeError('A negative number has no root.')
  const places = 2 * (PRECISION + 1) + Math.abs(scale % 2)
  const square = unscaled * powerOfTen(places)
  let root = square === 0n ? 0n : powerOfTen(Math.ceil(countDigits(square) / 2))
  // Newton's method approaches the root from above.
  while (root * root > square) root = (root + square / root) / 2n
  return toPrecision(
    new Decimal(root, (scale + places) / 2),
    root * root === square ? Math.trunc(scale / 2) : null,
  )
}

/** An exact result has no more zeros at its end than its preferred scale needs. */
function toPrecision(value: Decimal, preferredScale: number | null): Decimal {
  const short = preferredScale === null ? value : dropZeros(value, preferredScale)
  const excess = Math.max(0, countDigits(short.unscaled) - PRECISION)
  return new Decimal(shiftDecimal(short.unscaled, -excess, 'half-up'), short.scale - excess)
}

function dropZeros(value: Decimal, minScale: number): Decimal {
  let { unscaled, scale } = value
  for (; scale > minScale && unscaled % 10n === 0n; scale -= 1) unscaled /= 10n
  return new Decimal(unscaled, scale)
}

function countDigits(value: bigint): number {
  return String(value < 0n ? -value : value).length
}
