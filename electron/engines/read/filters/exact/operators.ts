/**
 * What `rewrite-condition.ts` calls in place of operators. Without a long number, each gives the result of JavaScript.
 * This function runs in the sandbox, so it uses nothing outside itself.
 */
import type { Numbers, Ratio } from './numbers.ts'

/** An operand can be anything. The type only lets JavaScript's own operator take it. */
type Operand = number
type Operator = (left: Operand, right: Operand) => unknown

export type Operators = ReturnType<typeof createOperators>

export function createOperators(numbers: Numbers) {
  const { abs, isExact, isLarge, fromRatio, fromText, toNumber, toRatio, toDouble, toBigInt } = numbers
  const { Array, BigInt, Number, Reflect, String } = globalThis
  const MAX_EXPONENT = 400n
  const subtract = ([a, b]: Ratio, [c, d]: Ratio): Ratio => [a * d - c * b, b * d]
  const isText = (item: unknown) => typeof item === 'string' || Array.isArray(item)
  const isNumeric = (item: unknown) => typeof item === 'number' || typeof item === 'bigint' || isExact(item)
  const isLong = (item: unknown) => isExact(isText(item) ? toNumber(item) : item)

  const comparison =
    (test: Operator, convertsText: boolean): Operator =>
    (left, right) => {
      if (!isExact(left) && !isExact(right)) return test(left, right)
      if (![left, right].every((item) => isNumeric(item) || (convertsText && isText(item))))
        return test(left, right)
      const [a, b] = [toNumber(left), toNumber(right)]
      if (toDouble(a) !== toDouble(b)) return test(toDouble(a), toDouble(b))
      // No double is exactly a third, but 1 / 3 means one. A large double also means its binary value.
      const means = (item: typeof a, other: typeof a) =>
        typeof item === 'number' &&
        isExact(other) &&
        (isLarge(item) ? String(BigInt(item)) === other.toString() : other.$isEndless)
      return test(means(a, b) || means(b, a) ? 0 : Number(subtract(toRatio(a), toRatio(b))[0]), 0)
    }

  /** If `calculateExactly` returns null, the result is that of the doubles. */
  const arithmetic =
    (calculate: Operator, calculateExactly: (left: Ratio, right: Ratio) => Ratio | null): Operator =>
    (left, right) => {
      if (typeof left === 'number' && typeof right === 'number') return calculate(left, right)
      // JavaScript refuses to mix the two types, but a field is long in one record and short in the next.
      if ([left, right].some((item: unknown) => typeof item === 'bigint'))
        return Reflect.apply(calculate, null, [toBigInt(left), toBigInt(right)])
      if (!isLong(left) && !isLong(right)) return calculate(left, right)
      const [a, b] = [toNumber(left), toNumber(right)]
      const double = calculate(toDouble(a), toDouble(b))
      const areFinite = [double, toDouble(a), toDouble(b)].every(Number.isFinite)
      const ratio = areFinite ? calculateExactly(toRatio(a), toRatio(b)) : null
      return ratio === null ? double : fromRatio(ratio)
    }

  /** JavaScript keeps only the low 32 bits. That stays so, unless the operands ask for the high ones. */
  const bitwise = (calculate: Operator, needsHighBits: (left: bigint, right: bigint) => boolean) =>
    arithmetic(calculate, ([a, b], [c, d]) => {
      const integers = [a / b, c / d]
      const operands = needsHighBits(a / b, c / d)
        ? integers
        : integers.map((each) => Number(BigInt.asIntN(32, each)))
      return [toBigInt(Reflect.apply(calculate, null, operands)), 1n]
    })
  const areWide = (x: bigint, y: bigint) => abs(x) >= 2n ** 32n && abs(y) >= 2n ** 32n
  const shiftsWide = (x: bigint, count: bigint) => isLarge(Number(x)) && count > 0n
  const shiftUnsigned: Operator = (a, b) =>
    typeof a === 'bigint' ? BigInt.asUintN(64, a) >> BigInt(b) : a >>> b
  const add = arithmetic(
    (a, b) => a + b,
    (left, [c, d]) => subtract(left, [-c, d]),
  )
  const isAddend = (item: unknown) =>
    isNumeric(item) || item === null || item === undefined || typeof item === 'boolean'
  const concatenate: Operator = (a, b) =>
    isExact(a) ? a.toString() + b : isExact(b) ? a + b.toString() : a + b

  // oxlint-disable eqeqeq -- these are JavaScript's operators
  const operators = {
    '===': comparison((a, b) => a === b, false),
    '!==': comparison((a, b) => a !== b, false),
    '==': comparison((a, b) => a == b, true),
    '!=': comparison((a, b) => a != b, true),
    '<': comparison((a, b) => a < b, true),
    '<=': comparison((a, b) => a <= b, true),
    '>': comparison((a, b) => a > b, true),
    '>=': comparison((a, b) => a >= b, true),
    '+': (a, b) =>
      typeof a === 'number' && typeof b === 'number'
        ? a + b
        : (isAddend(a) && isAddend(b) ? add : concatenate)(a, b),
    '-': arithmetic((a, b) => a - b, subtract),
    '*': arithmetic(
      (a, b) => a * b,
      ([a, b], [c, d]) => [a * c, b * d],
    ),
    '/': arithmetic(
      (a, b) => a / b,
      ([a, b], [c, d]) => [a * d, b * c],
    ),
    '%': arithmetic(
      (a, b) => a % b,
      ([a, b], [c, d]) => [(a * d) % (c * b), b * d],
    ),
    '**': arithmetic(
      (a, b) => a ** b,
      ([a, b], [c, d]) => (d === 1n && c >= 0n && c <= MAX_EXPONENT ? [a ** c, b ** c] : null),
    ),
    '&': bitwise((a, b) => a & b, areWide),
    '|': bitwise((a, b) => a | b, areWide),
    '^': bitwise((a, b) => a ^ b, areWide),
    '<<': bitwise(
      (a, b) => a << b,
      () => false,
    ),
    '>>': bitwise((a, b) => a >> b, shiftsWide),
    '>>>': bitwise(shiftUnsigned, shiftsWide),
  } satisfies Record<string, Operator>

  const toNumeric = (item: unknown) => (typeof item === 'bigint' ? item : toNumber(item))
  const constants = new Map<string, unknown>()
  const once = (name: string, create: (name: string) => unknown) =>
    constants.get(name) ?? constants.set(name, create(name)).get(name)
  return {
    ...operators,
    instanceof: (item: unknown, type: typeof Object) => !isExact(item) && item instanceof type,
    typeOf: (item: unknown) => (isExact(item) ? 'number' : typeof item),
    toNumber,
    toNumeric,
    toDouble,
    subtotal: undefined,
    first: (item: unknown) => item,
    literal: (text: string) => once(text, fromText),
    once,
    update: (
      owner: Record<string, unknown>,
      name: string,
      operator: keyof typeof operators,
      returnsOld: boolean,
    ) => {
      const old = owner[name]
      return (operand: Operand) => {
        const result = operators[operator](old as Operand, operand) // see `Operand`
        owner[name] = result
        return returnsOld ? toNumeric(old) : result
      }
    },
  }
}
