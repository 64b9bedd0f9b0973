import { expect, it } from 'vitest'
import { parseJsonNode, positionAt } from '#broker/data/json/json-node'
import { nameField } from './name-field.ts'

const party = { type: 'record', name: 'Party', fields: [{ name: 'vatId', type: ['null', 'long'] }] }
const text = JSON.stringify(
  { type: 'record', name: 'Invoice', fields: [{ name: 'payer', type: party }] },
  null,
  2,
)

it.each([
  ['"long"', 'long cannot read string.', 'vatId: long cannot read string.'],
  ['"Party"', 'The name Party has no alias.', 'payer: The name Party has no alias.'],
  ['"vatId"', 'The field vatId has no default.', 'The field vatId has no default.'],
  ['"Invoice"', 'The name Invoice has no alias.', 'The name Invoice has no alias.'],
])('names the field around %s once', (token, message, expected) => {
  const position = positionAt(text, text.indexOf(token))
  expect(nameField({ message, position }, { text, root: parseJsonNode(text) })).toBe(expected)
})
