/**
 * Lets built-in functions create and take long numbers. The others, such as `Math.sqrt`, see the nearest double. These
 * functions run in the sandbox, so they use nothing outside themselves.
 */
import type { Numbers, Ratio } from './numbers.ts'
import type { Operators } from './operators.ts'

type BuiltIn = (this: unknown, ...args: unknown[]) => unknown

export function replaceBuiltIns(numbers: Numbers, operators: Operators): void {
  const { DECIMAL, abs, floor, round, isExact, fromRatio, fromText, toNumber, toBigInt } = numbers
  const { BigInt, Number, Reflect, String, parseFloat, parseInt } = globalThis
  const { isFinite, isInteger, isSafeInteger } = Number
  const replace = (owner: object, name: string, wrap: (original: BuiltIn) => unknown) =>
    Reflect.set(owner, name, wrap(Reflect.get(owner, name)))

  for (const [name, convert] of Object.entries({ Number: toNumber, BigInt: toBigInt }))
    replace(globalThis, name, (type) => {
      type.prototype.constructor = new Proxy(type, {
        apply: (_type, _this, args) => (args.length === 0 ? type.call(null) : convert(args[0])),
        construct: (_type, args, target) =>
          [toNumber(args[0])].find(isExact) ?? Reflect.construct(type, args, target),
      })
      return type.prototype.constructor
    })
  Number.isInteger = (item) => (isExact(item) ? item.$isInteger : isInteger(item))
  Number.isFinite = (item) => isExact(item) || isFinite(item)
  const parsers = {
    parseFloat: (item: string) => {
      const double = parseFloat(item)
      return isFinite(double) ? fromText(DECIMAL.exec(item)?.[0] ?? '') : double
    },
    parseInt: (item: unknown, radix = 0) => {
      const text = String(isExact(item) && (radix || 10) === 10 ? item.$ratio[0] / item.$ratio[1] : item)
      const double = parseInt(text, radix)
      if (isSafeInteger(double) || !isFinite(double)) return double
      const digits = text.trim().replace(/^[-+]/, '')
      const base = radix | 0 || (/^0x/i.test(digits) ? 16 : 10)
      let integer = 0n
      for (const digit of base === 16 ? digits.replace(/^0x/i, '') : digits) {
        if (!isFinite(parseInt(digit, base))) break
        integer = integer * BigInt(base) + BigInt(parseInt(digit, base))
      }
      return fromRatio([double < 0 ? -integer : integer, 1n])
    },
  }
  for (const owner of [globalThis, Number]) Object.assign(owner, parsers)

  const roundings: Record<string, (ratio: Ratio) => Ratio> = {
    abs: ([a, b]) => [abs(a), b],
    trunc: ([a, b]) => [a / b, 1n],
    floor: (ratio) => [floor(ratio), 1n],
    ceil: ([a, b]) => [-floor([-a, b]), 1n],
    round: (ratio) => [round(ratio), 1n],
  }
  for (const [name, calculate] of Object.entries(roundings))
    replace(Math, name, (original) => (item: unknown) => {
      const number = toNumber(item)
      return isExact(number) ? fromRatio(calculate(number.$ratio)) : original.call(null, number)
    })
  for (const [name, isBetter] of Object.entries({ min: operators['<'], max: operators['>'] }))
    replace(Math, name, (original) => (...args: unknown[]) => {
      const items = args.map(toNumber)
      const double = original.apply(null, items)
      if (!items.some(isExact) || Number.isNaN(double)) return double
      return items.reduce((best, item) => (Reflect.apply(isBetter, null, [item, best]) ? item : best))
    })
  replace(Math, 'pow', () => operators['**'])

  // A list of ids can be written as BigInts, which equal long numbers.
  const findTwin = (item: unknown) =>
    isExact(item)
      ? item.$isInteger && toBigInt(item)
      : typeof item === 'bigint' && [toNumber(item)].find(isExact)
  const lookups = [
    [Array.prototype, 'includes', false],
    [Array.prototype, 'indexOf', -1],
    [Set.prototype, 'has', false],
    [Map.prototype, 'get', undefined],
  ] as const
  for (const [owner, name, absent] of lookups)
    replace(
      owner,
      name,
      (original): BuiltIn =>
        function (item, start) {
          const result = original.call(this, item, start)
          const twin = result === absent && typeof item !== 'string' && findTwin(item)
          return twin ? original.call(this, twin, start) : result
        },
    )
}

/** Long numbers pass as marked strings, so a text without them needs no reviver. */
export function replaceJson({ fromText, isExact }: Numbers, mark: string): void {
  const { JSON, Object, Reflect } = globalThis
  const { parse, stringify } = JSON
  const MAYBE_LONG = /[\d.]{16}|\d[eE]\+?[12]\d/
  const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?$/i
  const [QUOTE, BACKSLASH, MINUS, POINT, ZERO, NINE] = [0x22, 0x5c, 0x2d, 0x2e, 0x30, 0x39] as const
  // Pattern cost: the mark is a part of a UUID.
  const MARKED_NUMBER = new RegExp(`"${mark}([^"]*)"`, 'g')

  const findStringEnd = (text: string, start: number) => {
    for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
      let escapeStart = end
      while (text.charCodeAt(escapeStart - 1) === BACKSLASH) escapeStart -= 1
      if ((end - escapeStart) % 2 === 0) return end + 1
    }
    return text.length
  }
  /** Returns the same text if it has no long number. It runs for every record, so it looks at a digit only once. */
  const markNumbers = (text: string, found: (readonly [number: unknown, source: string])[]) => {
    let markedText = ''
    let copiedEnd = 0
    for (let start = 0, end = 0; start < text.length; start = end) {
      let code = text.charCodeAt(start)
      end = code === QUOTE ? findStringEnd(text, start) : start + 1
      if (code !== MINUS && (code < ZERO || code > NINE)) continue
      let point = -1
      let digitCount = code > ZERO ? 1 : 0
      for (
        code = text.charCodeAt(end);
        code === POINT || (code >= ZERO && code <= NINE);
        code = text.charCodeAt(end)
      ) {
        if (code === POINT) point = end
        else if (digitCount > 0 || code > ZERO) digitCount += 1
        end += 1
      }
      const hasExponent = (code | 0x20) === 0x65
      if (hasExponent) while (/[-+\de]/i.test(text.charAt(end))) end += 1
      // The first test of `fromDigits`.
      if (!hasExponent && digitCount <= (point >= 0 && point - start < 7 ? 17 : 15)) continue
      const digits = text.slice(start, end)
      // A mark must not make invalid JSON valid.
      const isName = text.charAt(end) !== ',' && /^\s*:/.test(text.slice(end, end + 16))
      const number = isName || !NUMBER.test(digits) ? null : fromText(digits)
      if (!isExact(number)) continue
      markedText += `${text.slice(copiedEnd, start)}"${mark}${found.push([number, digits]) - 1}"`
      copiedEnd = end
    }
    return copiedEnd === 0 ? text : markedText + text.slice(copiedEnd)
  }

  JSON.parse = (text: unknown, revive?: unknown) => {
    const found: (readonly [number: unknown, source: string])[] = []
    const readMark = (item: unknown) =>
      typeof item === 'string' && item.startsWith(mark) ? found[+item.slice(mark.length)] : undefined
    const markedText = typeof text === 'string' && MAYBE_LONG.test(text) ? markNumbers(text, found) : text
    if (markedText === text) return Reflect.apply(parse, null, [text, revive])
    if (typeof revive === 'function')
      return parse(String(markedText), function (this: unknown, name, item: unknown, ...context: unknown[]) {
        const long = readMark(item)
        return Reflect.apply(
          revive,
          this,
          long ? [name, long[0], { source: long[1] }] : [name, item, ...context],
        )
      })
    // A reviver would take several times as long.
    const root = { value: parse(String(markedText)) }
    const owners: Record<string, unknown>[] = [root]
    for (let index = 0, restCount = found.length; restCount > 0 && index < owners.length; index += 1) {
      const owner = owners[index] ?? {}
      for (const name of Object.keys(owner)) {
        const item = owner[name]
        const long = readMark(item)
        if (long !== undefined) [owner[name], restCount] = [long[0], restCount - 1]
        else if (typeof item === 'object' && item !== null) owners.push(item as typeof owner) // parsed JSON
      }
    }
    return root.value
  }
  JSON.stringify = (value: unknown, replacer?: unknown, indent?: unknown) => {
    function replaceUnmarked(this: Record<string, unknown>, name: string, item: unknown): unknown {
      const result: unknown =
        typeof replacer === 'function' && replacer.call(this, name, isExact(this[name]) ? this[name] : item)
      return isExact(result) ? result.toJSON() : result
    }
    const text = Reflect.apply(stringify, null, [
      value,
      typeof replacer === 'function' ? replaceUnmarked : replacer,
      indent,
    ])
    return text?.replace(MARKED_NUMBER, '$1')
  }
}
