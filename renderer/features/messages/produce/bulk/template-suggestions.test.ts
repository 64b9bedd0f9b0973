import { expect, it } from 'vitest'
import { filterSuggestions, getTemplateSuggestions } from './template-suggestions.ts'

const context = { seed: 1, index: 0, key: 'c-1' }

function acceptSuggestion(text: string, label: string): string {
  const caret = text.indexOf('|')
  const line = text.replace('|', '')
  const suggestions = getTemplateSuggestions(line, caret, context)
  const item = suggestions?.items.find((suggestion) => suggestion.label === label)
  if (suggestions === null || item === undefined) return 'nothing'
  return line.slice(0, suggestions.start) + item.insertText + line.slice(suggestions.end)
}

it('`getTemplateSuggestions` completes an expression after `{{`, with or without `}}`', () => {
  expect(acceptSuggestion('"{{n|"', 'now')).toBe('"{{now}}"')
  expect(acceptSuggestion('{{n|}} x', 'now')).toBe('{{now}} x')
  expect(acceptSuggestion('{{uuid}} {{|}', 'key')).toBe('{{uuid}} {{key}}')
})

it('`getTemplateSuggestions` inserts the braces if there is no `{{` before the cursor', () => {
  expect(acceptSuggestion('id-|', 'uuid')).toBe('id-{{uuid}}')
  expect(acceptSuggestion('{{uuid}}-|', 'key')).toBe('{{uuid}}-{{key}}')
})

it('each suggestion has an example value, and `filterSuggestions` keeps only the suggestions that match the typed text', () => {
  const suggestions = getTemplateSuggestions('{{n', 3, context)
  expect(suggestions?.items.find(({ label }) => label === 'key')?.detail).toBe('c-1')
  if (suggestions === null) expect.fail('no suggestions')
  expect(filterSuggestions('{{n', 3, suggestions).map(({ label }) => label)).toEqual([
    'now',
    'now ms',
    'number 1 100',
    'name',
  ])
})
