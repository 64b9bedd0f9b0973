import { expect, it } from 'vitest'
import { placeOnDisplays } from './window-state.ts'

const laptop = { x: 0, y: 0, width: 1_536, height: 824 }
const monitor = { x: -2_560, y: -400, width: 2_560, height: 1_400 }
const bounds = { x: -2_400, y: -300, width: 2_000, height: 1_200 }
const state = { ...bounds, isMaximized: false }

it('keeps the place of the window while its display is there', () => {
  expect(placeOnDisplays(state, [laptop, monitor])).toEqual(bounds)
})

it.each([state, { ...state, x: 100 }, { ...state, x: 1_500, y: 10 }])(
  'fits the window to the laptop if its title bar would be out of reach at $x, $y',
  (saved) => expect(placeOnDisplays(saved, [laptop])).toEqual({ width: 1_536, height: 824 }),
)
