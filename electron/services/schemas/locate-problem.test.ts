import { expect, it } from 'vitest'
import { InvalidSchemaError } from '#broker/data/serde/schema-source'
import { describeSchemaError } from './locate-problem.ts'

it('locates an error in a schema with comments and a byte order mark', () => {
  const text = '\ufeff/* Licence\n   text */\n{"type": "array", // of what?\n "items": "lung"}'
  const error = new InvalidSchemaError('/items: The type lung is not defined.')
  expect(describeSchemaError(error, { type: 'AVRO', text })).toEqual({
    message: error.message,
    position: { line: 4, column: 11 },
  })
})
