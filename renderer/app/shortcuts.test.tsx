import { expect, it } from 'vitest'
import { matchesShortcut } from './shortcuts.ts'

const SHORTCUTS = ['mod+w', 'alt+w', 'mod+k', 'mod+b', 'alt+1', 'alt+5', 'alt+8']
const CTRL = { ctrlKey: true }
const ALT = { altKey: true }

it.each<[string, KeyboardEventInit, 'input' | 'button', string[]]>([
  ['German Mac types {', { ...ALT, key: '{', code: 'Digit8', keyCode: 56 }, 'input', []],
  ['German Mac types [', { ...ALT, key: '[', code: 'Digit5', keyCode: 53 }, 'input', []],
  ['German Mac, Option+8', { ...ALT, key: '{', code: 'Digit8', keyCode: 56 }, 'button', ['alt+8']],
  [
    'German Windows types { with AltGr',
    { ...ALT, ...CTRL, key: '{', code: 'Digit8', keyCode: 56 },
    'input',
    [],
  ],
  ['AZERTY, Ctrl+Z', { ...CTRL, key: 'z', code: 'KeyW', keyCode: 90 }, 'input', []],
  ['AZERTY, Ctrl+W', { ...CTRL, key: 'w', code: 'KeyZ', keyCode: 87 }, 'input', ['mod+w']],
  ['AZERTY, Alt+1', { ...ALT, key: '&', code: 'Digit1', keyCode: 49 }, 'button', ['alt+1']],
  ['AZERTY Mac, Option+Z', { ...ALT, key: 'Â', code: 'KeyW', keyCode: 90 }, 'button', []],
  ['Dvorak, Ctrl+X', { ...CTRL, key: 'x', code: 'KeyB', keyCode: 88 }, 'input', []],
  ['Russian, Ctrl+K', { ...CTRL, key: 'л', code: 'KeyK', keyCode: 75 }, 'input', ['mod+k']],
  ['US Mac, Option+W', { ...ALT, key: '∑', code: 'KeyW', keyCode: 87 }, 'button', ['alt+w']],
  ['US Windows, Alt+1', { ...ALT, key: '1', code: 'Digit1', keyCode: 49 }, 'input', ['alt+1']],
])('follows the keyboard layout: %s', (_, init, tagName, expectedShortcuts) => {
  const event = new KeyboardEvent('keydown', init)
  let matches: string[] | undefined
  const element = document.createElement(tagName)
  element.addEventListener('keydown', () => {
    matches = SHORTCUTS.filter((keys) => matchesShortcut(event, keys))
  })
  element.dispatchEvent(event)
  expect(matches).toEqual(expectedShortcuts)
})
