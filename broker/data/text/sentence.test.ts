import { describe, expect, it } from 'vitest'
import { asSentence } from './sentence.ts'

describe('asSentence', () => {
  it.each([
    ['connect ECONNREFUSED', 'connect ECONNREFUSED.'],
    ['It failed.', 'It failed.'],
    ['It failed. ', 'It failed.'],
    ['Did it?', 'Did it?'],
    ['still waiting…', 'still waiting…'],
  ])('adds a full stop to %j unless it already ends a sentence', (text, sentence) => {
    expect(asSentence(text)).toBe(sentence)
  })
})
