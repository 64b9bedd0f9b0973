/**
 * UI state that is kept after a reload and a restart: tabs, widths, filters and drafts. The back end stores this state.
 * The UI loads all values before it renders, so `readStored` is synchronous.
 */

/** The first change is sent immediately. Further changes within this time are sent together. */
const SAVE_INTERVAL_MS = 300

/** The back end's limit for key length. A key that contains a long subject name can exceed it. */
const MAX_KEY_CHARACTERS = 1_024

/** Session storage key for changes that the back end had not confirmed when the window closed. */
const UNSAVED_KEY = 'loupe.unsaved'

/** JSON texts by key; null removes the value. */
export type StoredTexts = Readonly<Record<string, string | null>>

/** Sends changes to the back end. Resolves to false when the connection to the back end is lost. */
type SaveTexts = (texts: StoredTexts) => Promise<boolean>

const texts = new Map<string, string>()
const unsaved = new Map<string, string | null>()
let save: SaveTexts | null = null
let timer: ReturnType<typeof setTimeout> | null = null
let isSaving = false
let isPageClosing = false

export function readStored<T>(key: string, parse: (value: unknown) => T | null): T | null {
  const text = texts.get(key)
  if (text === undefined) return null
  try {
    return parse(JSON.parse(text))
  } catch {
    return null // The value is invalid, so the caller uses its default.
  }
}

/** Stores a JSON value. `undefined` removes it. Ignores keys that are too long for the back end. */
export function writeStored(key: string, value: unknown): void {
  if (key.length > MAX_KEY_CHARACTERS) return
  const text = value === undefined ? null : JSON.stringify(value)
  if ((texts.get(key) ?? null) === text) return
  setText(key, text)
  unsaved.set(key, text)
  if (isPageClosing) saveBeforeClose()
  else timer ??= setTimeout(saveRepeatedly)
}

/** Applies values from the back end. Ignores a value if the UI has an unsaved change for the same key. */
export function receiveStored(received: StoredTexts): void {
  for (const [key, text] of Object.entries(received)) if (!unsaved.has(key)) setText(key, text)
}

/** Sets the function that saves changes, and saves all unsaved changes. */
export function connectStorage(saveTexts: SaveTexts): void {
  save = saveTexts
  restoreUnsaved()
  if (unsaved.size > 0) void saveChanges()
}

function setText(key: string, text: string | null): void {
  if (text === null) texts.delete(key)
  else texts.set(key, text)
}

function saveRepeatedly(): void {
  const hasWork = unsaved.size > 0 && save !== null
  timer = hasWork ? setTimeout(saveRepeatedly, SAVE_INTERVAL_MS) : null
  if (hasWork && !isSaving) void saveChanges()
}

async function saveChanges(): Promise<void> {
  if (save === null) return
  const sent = new Map(unsaved)
  isSaving = true
  const isDone = await save(Object.fromEntries(sent))
  isSaving = false
  if (!isDone)
    save = null // the next connection sends the changes again
  else for (const [key, text] of sent) if (unsaved.get(key) === text) unsaved.delete(key)
}

/**
 * Sends the unsaved changes and also writes them to the session storage, because the back end may not receive the last
 * message of a closing window.
 */
function saveBeforeClose(): void {
  if (unsaved.size === 0) return
  try {
    sessionStorage.setItem(UNSAVED_KEY, JSON.stringify([...unsaved]))
  } catch {
    // The session storage is full or blocked. The changes are still sent to the back end.
  }
  void saveChanges()
}

function restoreUnsaved(): void {
  try {
    const stored: unknown = JSON.parse(sessionStorage.getItem(UNSAVED_KEY) ?? '[]')
    sessionStorage.removeItem(UNSAVED_KEY)
    for (const [key, text] of stored as [string, string | null][]) {
      // The cast is safe, because only `saveBeforeClose` writes this entry.
      if (unsaved.has(key)) continue
      unsaved.set(key, text)
      setText(key, text)
    }
  } catch {
    // The session storage is blocked or invalid. Only the values from the back end are used.
  }
}

if (typeof window !== 'undefined') {
  window.addEventListener('pagehide', () => {
    isPageClosing = true
    saveBeforeClose()
  })
  window.addEventListener('pageshow', () => {
    isPageClosing = false
  })
}

/** A parser for `readStored`. */
export function asNumber(value: unknown): number | null {
  return typeof value === 'number' && Number.isFinite(value) ? value : null
}

export function asText(value: unknown): string | null {
  return typeof value === 'string' ? value : null
}

export function asBoolean(value: unknown): boolean | null {
  return typeof value === 'boolean' ? value : null
}

export function asStringList(value: unknown): readonly string[] | null {
  return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : null
}
