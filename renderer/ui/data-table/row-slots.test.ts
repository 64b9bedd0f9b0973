import { expect, it } from 'vitest'
import { createRowSlots } from './row-slots.ts'

function slotsAsText() {
  const slotsOf = createRowSlots()
  return (keys: string, reuses: boolean) =>
    [...slotsOf(keys.split(''), reuses)].map((entry) => entry.join('')).join(' ')
}

it('gives the elements of removed rows to new rows, and restores the order afterwards', () => {
  const render = slotsAsText()
  expect(render('abc', false)).toBe('a0 b1 c2')
  expect(render('cdef', true)).toBe('d0 e1 c2 f3')
  expect(render('cde', true)).toBe('d0 e1 c2')
  expect(render('cde', false)).toBe('c2 d0 e1')
})

it('creates elements for new rows if reuse is off', () => {
  const render = slotsAsText()
  render('ab', false)
  expect(render('cb', false)).toBe('c2 b1')
})
