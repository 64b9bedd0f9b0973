/** The functions for numbers. */

import { quoteValue } from '../../../data/index.ts'
import { decimalToDouble, type Rounding, shiftDecimal } from '../../../data/serde/index.ts'
import type { Int64 } from '../../../protocol/index.ts'
import { doubleToBigint } from '../types/cast.ts'
import { compareValues, isOrdered } from '../types/compare-values.ts'
import { digitsOf, parseDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { addExactly, checkBigint, checkInteger } from '../types/overflow.ts'
import { decimalOf, formatType, type SqlValue } from '../types/sql-type.ts'
import { defineScalars, nullable, type ScalarVariant, strict } from './define.ts'

/** Rounding to more places before the point gives 0 for every number. */
const MAX_PLACES = 2_000

const real = (run: (value: number) => number) => strict('value DOUBLE', 'DOUBLE', run)
const whole = (returns?: string) =>
  ['INTEGER', 'BIGINT'].map((type) => strict(`value ${type}`, returns ?? type, (value: Int64) => value))
const sameDecimal = (
  parameters: string,
  run: (value: bigint, scale: number, places: number) => bigint,
): ScalarVariant => ({
  parameters,
  returns: 'DECIMAL',
  typeOf: ({ types }) => decimalOf(digitsOf(types[0]).precision, digitsOf(types[0]).scale),
  create:
    ({ types }) =>
    (value: bigint, places: number = 0) =>
      run(value, digitsOf(types[0]).scale, places),
})

/** The functions. */
export const NUMBER_FUNCTIONS = defineScalars('Numbers', {
  ABS: [
    'The absolute value.',
    strict('value INTEGER', 'INTEGER', (value: number) => checkInteger(Math.abs(value))),
    strict('value BIGINT', 'BIGINT', (value: Int64) =>
      value < 0 ? checkBigint(addExactly(0, value, -1)) : value,
    ),
    real(Math.abs),
    sameDecimal('value DECIMAL', (value) => (value < 0n ? -value : value)),
  ],
  ACOS: ['The arc cosine, in radians.', real(Math.acos)],
  ASIN: ['The arc sine, in radians.', real(Math.asin)],
  ATAN: ['The arc tangent, in radians.', real(Math.atan)],
  ATAN2: ['The angle of the point (x, y), in radians.', strict('y DOUBLE, x DOUBLE', 'DOUBLE', Math.atan2)],
  CBRT: ['The cube root.', real(Math.cbrt)],
  CEIL: [
    'Rounds up to a whole number.',
    ...whole(),
    real(Math.ceil),
    sameDecimal('value DECIMAL', roundDecimal('ceiling')),
  ],
  COS: ['The cosine of radians.', real(Math.cos)],
  COSH: ['The hyperbolic cosine.', real(Math.cosh)],
  COT: ['The cotangent of radians.', real((value) => 1 / Math.tan(value))],
  DEGREES: ['Converts radians to degrees.', real((value) => value * (180 / Math.PI))],
  EXP: ['e to the power of the value.', real(Math.exp)],
  FLOOR: [
    'Rounds down to a whole number.',
    ...whole(),
    real(Math.floor),
    sameDecimal('value DECIMAL', roundDecimal('floor')),
  ],
  GEO_DISTANCE: [
    'The distance between two places on the earth, in `KM` (the default) or `MI`.',
    ...['', ', unit STRING'].map((unit) =>
      nullable(`lat1 DOUBLE, lon1 DOUBLE, lat2 DOUBLE, lon2 DOUBLE${unit}`, 'DOUBLE', geoDistance),
    ),
  ],
  GREATEST: ['The largest value that is not null.', extreme(1)],
  LEAST: ['The smallest value that is not null.', extreme(-1)],
  LN: ['The natural logarithm.', real(Math.log)],
  LOG: [
    'The logarithm to the given base, or the natural logarithm.',
    real(Math.log),
    strict('base DOUBLE, value DOUBLE', 'DOUBLE', (base: number, value: number) =>
      base <= 0 || base === 1 ? Number.NaN : Math.log(value) / Math.log(base),
    ),
  ],
  PI: ['The number π.', strict('', 'DOUBLE', () => Math.PI)],
  POWER: [
    'The base to the power of the exponent.',
    strict('base DOUBLE, exponent DOUBLE', 'DOUBLE', Math.pow),
  ],
  RADIANS: ['Converts degrees to radians.', real(toRadians)],
  RANDOM: ['A random number that is at least 0 and less than 1.', strict('', 'DOUBLE', Math.random)],
  ROUND: [
    'Rounds to the given number of decimal places. A tie is rounded up.',
    ...rounders('half-ceiling', Math.round),
  ],
  SIGN: ['-1, 0 or 1.', strict('value DOUBLE', 'INTEGER', (value: number) => Math.sign(value) | 0)],
  SIN: ['The sine of radians.', real(Math.sin)],
  SINH: ['The hyperbolic sine.', real(Math.sinh)],
  SQRT: ['The square root.', real(Math.sqrt)],
  TAN: ['The tangent of radians.', real(Math.tan)],
  TANH: ['The hyperbolic tangent.', real(Math.tanh)],
  TRUNC: ['Truncates to the given number of decimal places.', ...rounders('down', Math.trunc)],
})

function roundDecimal(rounding: Rounding): (value: bigint, scale: number, places: number) => bigint {
  return (value, scale, places) => {
    const dropped = Math.min(Math.max(0, scale - places), MAX_PLACES)
    return shiftDecimal(shiftDecimal(value, -dropped, rounding), dropped, rounding)
  }
}

function rounders(rounding: Rounding, round: (value: number) => number): ScalarVariant[] {
  return [
    ...whole('BIGINT'),
    strict('value DOUBLE', 'BIGINT', (value: number) => doubleToBigint(round(value))),
    strict('value DOUBLE, places INTEGER', 'DOUBLE', (value: number, places: number) => {
      const { unscaled, scale } = parseDecimal(String(value))
      return decimalToDouble(roundDecimal(rounding)(unscaled, scale, places), scale)
    }),
    {
      parameters: 'value DECIMAL',
      returns: 'DECIMAL',
      typeOf: ({ types }) =>
        decimalOf(Math.max(1, digitsOf(types[0]).precision - digitsOf(types[0]).scale), 0),
      create:
        ({ types }) =>
        (value: bigint) =>
          shiftDecimal(value, -digitsOf(types[0]).scale, rounding),
    },
    sameDecimal('value DECIMAL, places INTEGER', roundDecimal(rounding)),
  ]
}

function extreme(sign: number): ScalarVariant {
  return {
    parameters: 'first T, others T...',
    returns: 'T',
    acceptsNull: true,
    create: ({ resultType }) => {
      if (!isOrdered(resultType))
        throw new KsqlError(`The values of ${formatType(resultType)} have no order.`)
      return (...values: SqlValue[]) =>
        values.reduce((best, value) =>
          best === null || compareValues(value, best) * sign > 0 ? value : best,
        )
    },
  }
}

function geoDistance(...values: (number | string | null)[]): number | null {
  if (values.slice(0, 4).includes(null)) return null
  const [lat1 = 0, lon1 = 0, lat2 = 0, lon2 = 0] = values.map(Number)
  if (Math.max(Math.abs(lat1) * 2, Math.abs(lat2) * 2, Math.abs(lon1), Math.abs(lon2)) > 180)
    throw new KsqlError('A latitude is from -90 to 90, and a longitude from -180 to 180.')
  const unit = String(values[4] ?? 'KM')
  if (!/^(mi|miles?|km|kilomet(er|re)s?)$/i.test(unit))
    throw new KsqlError(`The unit must be KM or MI, not ${quoteValue(unit)}.`)
  const haversine = (degrees: number) => Math.sin(toRadians(degrees) / 2) ** 2
  const angle =
    haversine(lat2 - lat1) + haversine(lon2 - lon1) * Math.cos(toRadians(lat1)) * Math.cos(toRadians(lat2))
  return 2 * Math.asin(Math.sqrt(angle)) * (/^m/i.test(unit) ? 3_959 : 6_371)
}

function toRadians(degrees: number): number {
  return degrees * (Math.PI / 180)
}
