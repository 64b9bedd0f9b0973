import { expect, it } from 'vitest'
import { createWordFinder, replaceWords } from './distinctive-text.ts'

it.each([10, 1_000])('finds and replaces all of %d hidden values inside a text', (length) => {
  const words = Array.from({ length }, (_, id) => `user${id}@example.com`)
  const findWords = createWordFinder([...words, 'other1@example.com', 'other2@example.com'])
  const rest = 'another1@example.com other2@example.community'
  const text = `To ${words.join(', ')}. ${rest}`
  expect(findWords(text)).toEqual(words)
  expect(replaceWords(text, findWords(text), () => '*')).toBe(
    `To ${words.map(() => '*').join(', ')}. ${rest}`,
  )
})
