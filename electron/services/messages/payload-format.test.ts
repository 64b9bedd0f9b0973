import { describe, expect, it } from 'vitest'
import type { PayloadFormat } from '#contract/messages'
import { decoderFor } from '../payload-format.ts'
import { decodePayload, toPayloadPreview } from './payload.ts'

const hexToBytes = (hex: string) => Buffer.from(hex, 'hex')

describe('toPayloadPreview', () => {
  it.each<readonly [Exclude<PayloadFormat, 'auto'>, string, string]>([
    ['text', '41ff42', 'A\ufffdB'],
    ['int16', 'ffff', '-1'],
    ['int32', '0000002a', '42'],
    ['int64', '0020000000000001', '9007199254740993'],
    ['float32', '3dcccccd', '0.1'],
    ['float64', '3fb999999999999a', '0.1'],
    ['uuid', '00112233445566778899aabbccddeeff', '00112233-4455-6677-8899-aabbccddeeff'],
  ])('decodes %s', (format, hex, text) => {
    expect(toPayloadPreview(hexToBytes(hex), format)).toMatchObject({
      kind: 'text',
      text,
      isTruncated: false,
    })
  })

  it('shows a text payload as hex digits if the format is `hex`', () => {
    expect(toPayloadPreview(Buffer.from('AB'), 'hex')).toMatchObject({ kind: 'binary', text: '41 42' })
  })

  it('returns a binary preview if the payload length is wrong for the format', () => {
    expect(toPayloadPreview(hexToBytes('0102'), 'int64')).toMatchObject({ kind: 'binary', text: '01 02' })
  })
})

it('`decodePayload` explains why a payload cannot be decoded in the selected format', async () => {
  const source = { topic: 'orders', part: 'key' } as const
  const payload = await decodePayload(hexToBytes('0102'), decoderFor('int64'), source)
  expect(payload).toMatchObject({
    kind: 'binary',
    text: null,
    base64: 'AQI=',
    undecodedReason: 'The selected format needs 8 bytes, but the payload has 2.',
  })
})
