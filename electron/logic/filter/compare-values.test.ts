import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { compareValues } from './compare-values.ts'

it.each([
  ['9007199254740993', '9007199254740992', 1],
  ['10', '9', 1],
  ['5990', '5990.0', 0],
  ['0.1', '1e-1', 0],
  ['-1', '1', -1],
  ['12345678901234567890.5', '12345678901234567890.25', 1],
  ['1e3000', '1e2999', 1],
  ['12e4567', '98e7654', -1],
  ['12e4567', '120e4566', 0],
  ['1e-4000', '0', 1],
  ['-0', '0e999', 0],
  ['c-10', 'c-9', -1],
  ['007', '7', -1],
  ['a', 'a', 0],
])('compares %s with %s', (left, right, expected) => {
  expect(Math.sign(compareValues(left, right))).toBe(expected)
})

it('orders numbers of any size as BigInts do', async () => {
  const number = fc.record({
    digits: fc.oneof(fc.bigInt(-20n, 20n), fc.bigInt(10n ** 20n, 10n ** 20n + 20n)),
    exponent: fc.constantFrom(-401, -400, -1, 0, 1, 400, 401),
  })
  const toText = ({ digits, exponent }: { digits: bigint; exponent: number }) => `${digits}e${exponent}`
  await fc.assert(
    fc.property(number, number, (a, b) => {
      const difference =
        a.digits * 10n ** BigInt(a.exponent + 401) - b.digits * 10n ** BigInt(b.exponent + 401)
      expect(compareValues(toText(a), toText(b))).toBe(Math.sign(Number(difference)))
    }),
    { seed: 1, numRuns: 2_000 },
  )
})
