import { expect, it } from 'vitest'
import { createPayloadEncoder } from './payload-encoder.ts'

it('sends the bytes of a copied text, although its format would write others', async () => {
  const encode = await createPayloadEncoder([], null)
  const input = { type: 'text', text: '42', format: 'messagepack' } as const
  expect(encode(input)?.toString('hex')).toBe('2a')
  expect(encode({ ...input, sourceBase64: 'zCo=' })?.toString('hex')).toBe('cc2a')
})

it('keeps the spacing of an envelope whose payload is edited', async () => {
  const fields = '[{"field": "n", "type": "double"}, {"field": "s", "type": "string"}]'
  const envelope = `{"schema": {"type": "struct", "fields": ${fields}}, "payload": {"n": 10.10, "s": "old"}}`
  const encode = await createPayloadEncoder([], null)
  const bytes = encode({ type: 'text', text: '{"n":10.10,"s":"new"}', envelope })
  expect(bytes?.toString()).toBe(envelope.replace('old', 'new'))
})
