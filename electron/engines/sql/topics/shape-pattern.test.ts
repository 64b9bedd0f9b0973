import { expect, it } from 'vitest'
import { emptyShape } from '#broker/data/serde/json-text/shape'
import { JsonScanner } from './json-scanner.ts'
import { shapePattern } from './shape-pattern.ts'

it.each([
  '{"a":-12, "b": [1.25,null],"c":{"d":true,"e":"x\\n"},"f":[[],[{}]]}',
  '{"a":["2023-02-28","2023-03-31"],"b":"2024-01-30T23:59:59.123456Z"}',
])(
  'matches a variant of %s only if the variant is valid JSON and does not change the inferred types',
  (text) => {
    const shape = emptyShape()
    new JsonScanner(shape).scan(Buffer.from(text))
    const pattern = shapePattern(shape)
    expect(pattern?.test(text)).toBe(true)
    const shapeBefore = JSON.stringify(shape)
    const variants = ['', ...Array.from('{}[]",:\\-+.e02469 \n')].flatMap((character) =>
      Array.from(text).flatMap((_, position) =>
        [position, position + 1].map((end) => text.slice(0, position) + character + text.slice(end)),
      ),
    )
    for (const variant of variants.filter((candidate) => pattern?.test(candidate))) {
      expect(new JsonScanner(shape).scan(Buffer.from(variant))?.toString()).toBe(variant)
      expect(JSON.stringify(shape), variant).toBe(shapeBefore)
    }
  },
)
