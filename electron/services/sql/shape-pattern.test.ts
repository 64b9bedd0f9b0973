import { expect, it } from 'vitest'
import { JsonScanner } from './json-scanner.ts'
import { emptyShape } from './shape.ts'
import { shapePattern } from './shape-pattern.ts'

it.each([
  '{"a":-12, "b": [1.25,null],"c":{"d":true,"e":"x\\n"},"f":[[],[{}]]}',
  '{"a":["2023-02-28","2023-03-31"],"b":"2024-01-30T23:59:59.123456Z"}',
])('matches a variant of %s only if it is valid JSON and does not change the inferred types', (text) => {
  const shape = emptyShape()
  new JsonScanner(shape).scan(Buffer.from(text))
  const pattern = shapePattern(shape)
  expect(pattern?.test(text)).toBe(true)
  const before = JSON.stringify(shape)
  const variants = ['', ...Array.from('{}[]",:\\-+.e02469 \n')].flatMap((sign) =>
    Array.from(text).flatMap((_, at) =>
      [at, at + 1].map((end) => text.slice(0, at) + sign + text.slice(end)),
    ),
  )
  for (const variant of variants.filter((one) => pattern?.test(one))) {
    expect(new JsonScanner(shape).scan(Buffer.from(variant))?.toString()).toBe(variant)
    expect(JSON.stringify(shape), variant).toBe(before)
  }
})
