import { expect, it } from 'vitest'
import { readChange } from './change-event.ts'

const CONTEXT = { '__debezium.context.connectorName': 'postgresql' }

it.for([
  ['{"op":"u","source":{},"after":{"op":"d"}}', {}, 'write'],
  ['{"schema":{"type":"struct"},"payload":{"op":"d","source":{},"before":{}}}', {}, 'deletion'],
  ['{"id":1,"__deleted":"true"}', {}, 'deletion'],
  ['{"id":1,"__deleted":true}', {}, 'deletion'],
  ['{"id":1,"__deleted":{"string":"true"}}', {}, 'deletion'],
  ['{"id":1,"__deleted":"false"}', {}, 'write'],
  ['{"id":1,"__op":"d"}', {}, 'deletion'],
  ['{"id":1}', { __op: 'd' }, 'deletion'],
  ['{"id":1}', CONTEXT, 'write'],
  ['', CONTEXT, 'write'],
  ['{"type":"OrderPlaced"}', { ...CONTEXT, id: 'of the outbox' }, null],
  ['{"op":"d"}', {}, null],
] as const)('reads %s with the headers %j', ([valueText, texts, expected]) => {
  const headers = Object.entries(texts).map(([key, text]) => ({ key, value: Buffer.from(text) }))
  expect(readChange({ key: null, valueText, headers })).toBe(expected)
})
