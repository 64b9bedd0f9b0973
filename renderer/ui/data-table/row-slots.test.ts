import { expect, it } from 'vitest'
import { createRowSlots } from './row-slots.ts'

function createSlotRenderer() {
  const assignSlots = createRowSlots()
  return (keys: string, shouldReuse: boolean) =>
    [...assignSlots(keys.split(''), shouldReuse)].map((entry) => entry.join('')).join(' ')
}

it('reuses the slots of removed rows for new rows, and restores the row order when reuse is turned off', () => {
  const render = createSlotRenderer()
  expect(render('abc', false)).toBe('a0 b1 c2')
  expect(render('cdef', true)).toBe('d0 e1 c2 f3')
  expect(render('cde', true)).toBe('d0 e1 c2')
  expect(render('cde', false)).toBe('c2 d0 e1')
})

it('assigns new slots to new rows if reuse is off', () => {
  const render = createSlotRenderer()
  render('ab', false)
  expect(render('cb', false)).toBe('c2 b1')
})
