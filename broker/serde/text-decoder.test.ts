import { describe, expect, it } from 'vitest'
import { decodeTextPrefix, textDecoder } from './text-decoder.ts'

const source = { topic: 't', part: 'value' } as const
const decode = (bytes: Buffer) => textDecoder.decode(bytes, source)

describe('the text decoder', () => {
  it('distinguishes JSON from other text, and does not round large numbers', async () => {
    const json = '{"id":9007199254740993}'
    expect(await decode(Buffer.from(json))).toEqual({ isDecoded: true, kind: 'json', text: json })
    expect(await decode(Buffer.from('{id}'))).toMatchObject({ kind: 'text' })
  })

  it('returns the reason why bytes are not text', async () => {
    expect(await decode(Buffer.from([0xff, 0x00]))).toMatchObject({
      reason: expect.stringMatching(/not valid UTF-8/),
    })
    expect(await decode(Buffer.from('a\u0001'))).toMatchObject({
      reason: expect.stringMatching(/control character 0x01/),
    })
  })
})

it('decodeTextPrefix removes an incomplete character at the end', () => {
  expect(decodeTextPrefix(Buffer.from('aé'), 2)).toBe('a')
  expect(decodeTextPrefix(Buffer.from('aé'), 3)).toBe('aé')
  expect(decodeTextPrefix(Buffer.from([0xff]), 3)).toBeNull()
})
