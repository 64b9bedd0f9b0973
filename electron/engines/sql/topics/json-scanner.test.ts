import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { emptyShape } from '#broker/data/serde/json-text/shape'
import { pickSeed } from '#broker/testing/case-counts'
import { JsonScanner } from './json-scanner.ts'
import { sqlTypeOf } from './shape.ts'

describe('JsonScanner', () => {
  it.each([
    [['9223372036854775807', '-9223372036854775808', 'null'], 'BIGINT'],
    [['9223372036854775808'], 'DECIMAL(38,0)'],
    [['1', '0.30000000000000004', '1E-7'], 'DOUBLE'],
    [['9007199254740993', '0.5'], 'DECIMAL(38,1)'],
    [['1e999'], 'VARCHAR'],
    [['"2024-02-29"'], 'DATE'],
    [['"2023-02-29"'], 'VARCHAR'],
    [['"2024-01-01T00:00:00.123456789Z"'], 'TIMESTAMP_NS'],
    [['[]', '[{"b":true}]'], 'STRUCT("b" BOOLEAN)[]'],
    [['{"id":1,"ID":2}'], 'JSON'],
    [['1', '"text", invalid'], 'BIGINT'],
  ])('scans the values %j and infers the type %s', (values, type) => {
    const shape = emptyShape()
    for (const value of values) new JsonScanner(shape).scan(Buffer.from(`{"a":${value}}`))
    expect(sqlTypeOf(shape)).toBe(`STRUCT("a" ${type})`)
  })

  it('gives the type JSON to the object that has too many paths, and keeps the types around it', () => {
    const shape = emptyShape()
    const scanner = new JsonScanner(shape)
    for (let id = 0; id < 10_000; id += 1) {
      const stock = { [`store${id % 100}`]: { [`sku${Math.floor(id / 100)}`]: 1 } }
      scanner.scan(Buffer.from(JSON.stringify({ id, data: { owner: { name: 'Ada' }, stock } })))
    }
    expect(sqlTypeOf(shape)).toBe(
      'STRUCT("id" BIGINT, "data" STRUCT("owner" STRUCT("name" VARCHAR), "stock" JSON))',
    )
  })

  it('accepts a randomly mutated object if and only if `JSON.parse` accepts it', async () => {
    const replacementCharacters = fc.constantFrom('', ...Array.from('{}[]",:\\-+.e0 \n'))
    await fc.assert(
      fc.property(
        fc.json({ maxDepth: 2 }),
        fc.nat(),
        replacementCharacters,
        (json, position, replacement) => {
          const mutationIndex = position % (json.length + 1)
          const text = `{"a":${json.slice(0, mutationIndex)}${replacement}${json.slice(mutationIndex + 1)}}`
          const parseAssertion = expect(() => JSON.parse(text))
          if (new JsonScanner(emptyShape()).scan(Buffer.from(text)) === null)
            parseAssertion.toThrow(SyntaxError)
          else parseAssertion.not.toThrow()
        },
      ),
      { seed: pickSeed(), numRuns: 1_000 },
    )
  })

  it('rejects deeply nested values without a stack overflow', () => {
    expect(new JsonScanner(emptyShape()).scan(Buffer.from(`{"a":${'['.repeat(50_000)}`))).toBeNull()
  })
})
