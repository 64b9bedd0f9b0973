/** Counts what the user does, so that an action can tell a second attempt from a shortcut that was followed by a click. */

const MODIFIER_KEYS: ReadonlySet<string> = new Set(['Control', 'Meta', 'Shift', 'Alt'])

let gestureCount = 0

export function countGestures(): number {
  return gestureCount
}

export function watchGestures(signal: AbortSignal): void {
  const count = (event: Event) => {
    if (!(event instanceof KeyboardEvent && MODIFIER_KEYS.has(event.key))) gestureCount += 1
  }
  for (const type of ['mousedown', 'keydown', 'input'])
    document.addEventListener(type, count, { capture: true, signal })
}
