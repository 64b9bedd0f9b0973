/** Returns true for the key on which the user's layout has this lower-case Latin letter. */
export function isLetterKey(event: KeyboardEvent, letter: string): boolean {
  if (event.key.toLowerCase() === letter) return true
  // Cyrillic layouts and Option report no Latin letter. Unlike `code`, `keyCode` then still follows the layout.
  return !/^[ -~]$/.test(event.key) && event.keyCode === letter.toUpperCase().charCodeAt(0)
}

/** Whether the event comes from a text field. */
export function isTyping(event: KeyboardEvent): boolean {
  const target = event.target
  if (!(target instanceof HTMLElement)) return false
  return (
    target.isContentEditable ||
    target.closest('input:not([type="checkbox"]), textarea, select, .monaco-editor') !== null
  )
}
