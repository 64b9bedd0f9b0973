import vm from 'node:vm'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { createExactNumbersCode } from './exact-numbers.ts'
import { EXACT, rewriteCondition } from './rewrite-condition.ts'
import { parseJavaScript } from './syntax-tree.ts'

const plainContext = vm.createContext()
const exactContext = vm.createContext()
vm.runInContext(`const ${EXACT} = ${createExactNumbersCode()}`, exactContext)
const runPlain = (code: string) => vm.runInContext(`{ ${code} }`, plainContext)
const runExact = (code: string) =>
  vm.runInContext(`{ ${rewriteCondition(code, parseJavaScript(code))} }`, exactContext)

const random = new SeededRandom(listSeeds(1)[0] ?? 1)
const pick = (words: string) => words.split(' ')[Math.floor(random.next() * words.split(' ').length)]
const digits = (count: number) => Array.from({ length: count }, () => pick('0 0 1 3 4 5 7 9 9')).join('')

it('gives the results of JavaScript for values that a double holds', () => {
  const expression = (depth: number): string => {
    if (depth === 0)
      return `${pick('0 1 7 0.1 2.5 NaN Infinity null undefined true "3" "a" "" [2] ({}) x o.n x++ --o.n o["n"]++')}`
    const [a, b] = [expression(depth - 1), expression(depth - 1)]
    const form = pick(
      'A#B A#B A#B -(A) +(A) ~(A) !(A) typeof(A) x+=A o.n*=A A,B [A].includes(B) Math.max(A,B) Math.round(A) Number(A) parseInt(A) parseFloat(A) Object.is(A,B)',
    )
    const operator = pick('+ - * / % & | ^ >> === !== == != < <= > >= && ??')
    return `(${form?.replace(/[AB#]/g, (mark) => ({ A: a, B: b })[mark] ?? ` ${operator} `)})`
  }
  for (let run = 0; run < 600; run += 1) {
    const code = `let x = 2, o = { n: "5" }; [${expression(1 + (run % 2))}, x, o.n].map((each) => [typeof each, each, Object.is(each, -0)]).join()`
    expect(runExact(code), code).toBe(runPlain(code))
  }
})

it('gives the results of BigInts for long integers and decimals', () => {
  for (let run = 0; run < 150; run += 1) {
    const a = BigInt(`${pick('1 -9')}${digits(19)}`)
    const b = run % 2 === 0 ? a + BigInt(`${pick('-1 0 1')}`) : BigInt(`${pick('7 -1')}${digits(run % 19)}`)
    const terms = 'a + b, a - b, a * b, a % b, a < b, a === b, a >= b, -a'
    const expected = runPlain(
      `const a = ${a}n, b = ${b}n; [${terms}, a / b, a >> 22n, a & 255n, a > b ? a : b].join()`,
    )
    const results = `[${terms}, Math.trunc(a / b), a >> 22, a & 255, Math.max(a, b)].join()`
    const decimal = `${a}1`.replace(/\d{9}$/, '.$&')
    expect(runExact(`const [a, b] = JSON.parse('[${a},${b}]'); ${results}`)).toBe(expected)
    expect(runExact(`const a = Math.trunc(JSON.parse('${decimal}') * 1e8), b = ${b}; ${results}`)).toBe(
      expected,
    )
    expect(runExact(`JSON.stringify(JSON.parse('[${a},${decimal}]'))`)).toBe(`[${a},${decimal}]`)
  }
})

it.each([
  'let n = 1, list = [0, 0]; list[n--] += 5; list + n',
  'let n = 1; n++\n;[n].join()',
  'const a = 1, { b = a + 1 } = { a }; JSON.stringify({ a, b, [a + b]: -a })',
  'let n = 1; const old = n++\n[old, n].join()',
  '((n) => { if (n) return n++\n[n].join() })(1)',
  'let sum = 0; for (let n = 0; n < 2; n++) for (const item of [1, 2].reverse()) sum = sum * 10 + item',
  '["key", "double", "ratio", "isInteger"].map((name) => 1e18[name]).join()',
  '[1, "1", -0, 10 ** 18, null].map((id) => [[0, 1, 1e18].includes(id), [1, 0].includes(id, 1), new Set([1, 1e18]).has(id)]).join()',
  '(() => { return-1 })()',
  'class A { #n = 1; up() { return ++this.#n } }; new A().up()',
  'switch (1 + 1) { case"2": 0; break; case 2: typeof missing }',
  'if (1 > 2) 3\nelse /a-1/.test("a-" + 1)',
  'String(7n / 2n) + (5).constructor.name + Number.MAX_SAFE_INTEGER',
  'const sum = (n) => n && n + 1 + sum(n - 1) + n; sum(3) + ("a" in {}) + 1',
  '[1e18, {}].map((item) => [item === Object(item), item == [1e18], [1e18] == item]).join()',
  'const [a, b] = new Set([7n, 2n]); a / b',
  'const mass = JSON.parse("5.972190000000001e+24"); [mass * 3, mass * 3 / mass].join()',
  'JSON.parse("[1.9999999999999998E23,0.30000000000000004,-1.5e-7]").join()',
  'JSON.parse("9.223372036854775808E18") === 2 ** 63',
  '[BigInt(5) !== 5, [5n].includes(5), new Set([5n, 5]).size, Boolean([].map)].join()',
  'let hash = 2166136261; for (const code of [104, 105, 33]) hash = ((hash ^ code) * 16777619) >>> 0; hash',
  'JSON.parse("[19.990000000000000000, 1.100000000000000000]").map((price) => price * 100).join()',
  'JSON.stringify([1e18], (name, item) => typeof item === "number" ? 0 : item)',
  'JSON.parse("9007199254740993", (name, item, context) => context?.source)',
  'Map.groupBy([1e18, 10 ** 18, 1], (id) => id).get(1e18).length',
  ...'union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom'
    .split(' ')
    .map(
      (name) =>
        `[[1e18], [1e18, 2], [1e18, 2, 3], [3]].map((ids) => new Set(ids).${name}(new Set([2, 10 ** 18]))).map((set) => set.keys ? [...set] : set).join(' ')`,
    ),
])('keeps the meaning of %s', (code) => {
  expect(runExact(code)).toBe(runPlain(code))
})

it.each([
  'Number("a:9007199254740993".match(/[0-9]+/)) === 9007199254740993 && ["9007199254740993"] % 2 === 1',
  'new Number("9007199254740993") == 9007199254740993 && new Number(2) == 2',
  '(12345678901234567.89).toLocaleString("en-US") === "12,345,678,901,234,567.89"',
  '2 ** 63 - 1 === 9223372036854775807 && 2 ** 63 !== 9223372036854775807',
  'new Date(1704067199999999999 / 1e6).getUTCFullYear() === 2023',
  'JSON.parse("0.10000000000000001") === 0.1 && JSON.parse("0.100000000000000001") > 0.1',
  '1e18 / 3e18 === 1 / 3 && 17e17 / 1e18 === 1.7 && [1.7].includes(17e17 / 1e18)',
  'parseInt("-20000000000001", 16) === -9007199254740993 && parseFloat("9007199254740993 x") % 2 === 1',
  'new Set(JSON.parse("[9007199254740993,9007199254740993,9007199254740992]")).size === 2',
  '(12345678901234567.895).toFixed(2) === "12345678901234567.90"',
  '({ 9007199254740993: 1, 9007199254740992: 2 })[9007199254740993..valueOf()] === 1',
  '[9007199254740993n].includes(9007199254740993) && 0.1000000000000000010 > 0.1',
  String.raw`JSON.parse(JSON.stringify(['', '\\', '\\" 9007199254740993', 9007199254740993]))[3] % 2 === 1`,
])('finds that %s', (code) => {
  expect(runExact(code)).toBe(true)
})

it('gives equal numbers equal results, however they are written', () => {
  const uses =
    '[x * 100, x + 0.1, x % 7, x / 3, -x, x | 0, `${x}`, typeof x, Math.round(x), JSON.stringify(x), x.toFixed(2)]'
  for (let run = 0; run < 100; run += 1) {
    const [whole, fraction] = [`1${digits(run % 24)}`, digits(1 + (run % 21))]
    const texts = [
      `${whole}.${fraction}`,
      `${whole}.${fraction}000000000000000000`,
      `${whole}${fraction}e-${fraction.length}`,
    ]
    const code = `const all = [...JSON.parse('[${texts.join()}]'), ${texts.join()}, ...${JSON.stringify(texts)}.map(Number)];
      [new Set(all).size, new Set(all.map((x) => ${uses}.join())).size].join()`
    expect(runExact(code), code).toBe('1,1')
  }
})

it('adds 1,500 terms', () => {
  expect(runExact(`0${'+1'.repeat(1_500)}`)).toBe(1_500)
})

it.each('+ - * / % ** & | ^ << >> >>> === !== == != < <= > >='.split(' '))(
  'converts the operands of %s as JavaScript does',
  (operator) => {
    const code = `const items = [0, -1, 3, 2.5, NaN, Infinity, null, undefined, true, "3", "10", "a", "", [3], {}, new Date(3)]
    items.map((a) => items.map((b) => a ${operator} b)).join()`
    expect(runExact(code)).toBe(runPlain(code))
  },
)
