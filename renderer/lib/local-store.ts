/**
 * UI state that is kept after a reload and a restart: tabs, widths, filters and drafts. The back end stores this state.
 * The UI loads all values before it renders, so `readStored` is synchronous.
 */

/** The first change is sent to the back end immediately. Further changes within this interval are sent as one batch. */
const SAVE_INTERVAL_MS = 300

/** The back end's limit for key length. A key that contains a long schema subject name can exceed this limit. */
const MAX_KEY_CHARACTERS = 1_024

/** The `sessionStorage` key for changes that the back end had not acknowledged when the window closed. */
const UNSAVED_CHANGES_KEY = 'loupe.unsaved'

/** Maps each key to its value as JSON text. Null means that the key is removed. */
export type StoredTexts = Readonly<Record<string, string | null>>

/** Sends changes to the back end. Resolves to false when the connection to the back end is lost. */
type SaveTexts = (texts: StoredTexts) => Promise<boolean>

const texts = new Map<string, string>()
const unsavedChanges = new Map<string, string | null>()
let save: SaveTexts | null = null
let saveTimer: ReturnType<typeof setTimeout> | null = null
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
  unsavedChanges.set(key, text)
  if (isPageClosing) saveBeforeClose()
  else saveTimer ??= setTimeout(savePeriodically)
}

/** Applies values from the back end. Ignores a value if the UI has an unsaved change for the same key. */
export function receiveStored(receivedTexts: StoredTexts): void {
  for (const [key, text] of Object.entries(receivedTexts)) if (!unsavedChanges.has(key)) setText(key, text)
}

/** Sets the function that saves changes, and saves all unsaved changes. */
export function connectStorage(saveTexts: SaveTexts): void {
  save = saveTexts
  restoreUnsavedChanges()
  if (unsavedChanges.size > 0) void saveChanges()
}

function setText(key: string, text: string | null): void {
  if (text === null) texts.delete(key)
  else texts.set(key, text)
}

function savePeriodically(): void {
  const canSave = unsavedChanges.size > 0 && save !== null
  saveTimer = canSave ? setTimeout(savePeriodically, SAVE_INTERVAL_MS) : null
  if (canSave && !isSaving) void saveChanges()
}

async function saveChanges(): Promise<void> {
  if (save === null) return
  const sentChanges = new Map(unsavedChanges)
  isSaving = true
  const isSaved = await save(Object.fromEntries(sentChanges))
  isSaving = false
  if (!isSaved)
    save = null // The changes are sent again after reconnecting.
  else for (const [key, text] of sentChanges) if (unsavedChanges.get(key) === text) unsavedChanges.delete(key)
}

/**
 * Sends the unsaved changes and also writes them to the session storage, because the back end might not receive the
 * last message of a closing window.
 */
function saveBeforeClose(): void {
  if (unsavedChanges.size === 0) return
  try {
    sessionStorage.setItem(UNSAVED_CHANGES_KEY, JSON.stringify([...unsavedChanges]))
  } catch {
    // The session storage is full or blocked. The changes are still sent to the back end.
  }
  void saveChanges()
}

function restoreUnsavedChanges(): void {
  try {
    const storedChanges: unknown = JSON.parse(sessionStorage.getItem(UNSAVED_CHANGES_KEY) ?? '[]')
    sessionStorage.removeItem(UNSAVED_CHANGES_KEY)
    for (const [key, text] of storedChanges as [string, string | null][]) {
      // The cast is safe, because only `saveBeforeClose` writes this entry.
      if (unsavedChanges.has(key)) continue
      unsavedChanges.set(key, text)
      setText(key, text)
    }
  } catch {
    // The session storage is blocked, or the stored entry is invalid. Only the values from the back end are used.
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

/** The `as…` functions are parsers for `readStored`. Each returns null if the value has the wrong type. */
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
