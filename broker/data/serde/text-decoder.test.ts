import { describe, expect, it } from 'vitest'
import { decodeTextPrefix, isJson, readText } from './text-decoder.ts'

describe('the text decoder', () => {
  it('distinguishes JSON from other text', () => {
    expect(isJson('{"id":9007199254740993}')).toBe(true)
    expect(isJson('{id}')).toBe(false)
  })

  it('returns the reason why bytes are not text', () => {
    expect(readText(Buffer.from([0xff, 0x00]))).toEqual({ reason: expect.stringMatching(/not valid UTF-8/) })
    expect(readText(Buffer.from('a\u0001'))).toEqual({
      reason: expect.stringMatching(/control character 0x01/),
    })
  })
})

it('decodeTextPrefix removes an incomplete character at the end', () => {
  expect(decodeTextPrefix(Buffer.from('aé'), 2)).toBe('a')
  expect(decodeTextPrefix(Buffer.from('aé'), 3)).toBe('aé')
  expect(decodeTextPrefix(Buffer.from([0xff]), 3)).toBeNull()
})
