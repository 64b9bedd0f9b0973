import { describe, expect, it } from 'vitest'
import { asSentence } from './sentence.ts'

describe('asSentence', () => {
  it.each([
    ['connect ECONNREFUSED', 'connect ECONNREFUSED.'],
    ['It failed.', 'It failed.'],
    ['It failed. ', 'It failed.'],
    ['Did it?', 'Did it?'],
    ['still waiting…', 'still waiting…'],
  ])('ends %j with exactly one full stop', (text, sentence) => {
    expect(asSentence(text)).toBe(sentence)
  })
})
