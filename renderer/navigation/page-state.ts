/**
 * State of a page, such as filters, selections and scroll positions. The state is kept when the user opens another
 * tab, and removed when the tab closes.
 */
import { useCallback, useRef, useSyncExternalStore } from 'react'
import { fieldsOf } from '#broker/base'
import { readStored, writeStored } from '../lib/local-store.ts'
import { useCurrentPage } from './navigation.tsx'
import { onTabClosed } from './tab-store.ts'

export { onTabClosed }

/** The state of all tabs, by tab path and then by value name. */
const statesByPath = new Map<string, Map<string, unknown>>()
const listeners = new Set<() => void>()
const removalListeners = new Set<(path: string) => void>()

/**
 * Like `useState`, but the value is kept while the tab is open. If `parse` is given, the value is also stored as JSON
 * and kept after a restart. `parse` checks the stored value and returns null if it is invalid; the state then starts
 * with `initial`.
 */
export function usePageState<T>(
  name: string,
  initial: T,
  parse?: (storedValue: unknown) => T | null,
): [T, (next: T) => void] {
  const { path } = useCurrentPage()
  const initialOptions = useRef({ initial, parse })
  const value = useSyncExternalStore(subscribe, () => readPageState(path, name, initialOptions.current))
  const isStored = parse !== undefined
  const setValue = useCallback(
    (next: T) => writePageState(path, name, { value: next, isStored }),
    [path, name, isStored],
  )
  return [value, setValue]
}

/** Returns a named state value of the tab at `path`. The first call loads the persisted value, if there is one. */
export function readPageState<T>(
  path: string,
  name: string,
  {
    initial,
    parse,
  }: { readonly initial: T; readonly parse?: ((storedValue: unknown) => T | null) | undefined },
): T {
  const values = getOrCreateTabState(path)
  if (!values.has(name)) {
    const storedValue =
      parse === undefined
        ? null
        : readStored(getStorageKey(path), (storedValues) => parse(fieldsOf(storedValues)[name]))
    values.set(name, storedValue ?? initial)
  }
  return values.get(name) as T // callers always use the same type for a name
}

export function writePageState(
  path: string,
  name: string,
  { value, isStored }: { readonly value: unknown; readonly isStored: boolean },
): void {
  const values = getOrCreateTabState(path)
  if (Object.is(values.get(name), value)) return
  values.set(name, value)
  if (isStored) persistPageState(path, name, value)
  for (const listener of listeners) listener()
}

/** Persists a value, so that the tab starts with it after a reload. Does not change the value in memory. */
export function persistPageState(path: string, name: string, value: unknown): void {
  const storedValues = readStored(getStorageKey(path), asObject) ?? {}
  writeStored(getStorageKey(path), { ...storedValues, [name]: value })
}

/** Registers a listener that is called when a tab closes, before the state of the tab is removed. */
export function beforePageStateRemoved(listener: (path: string) => void): void {
  removalListeners.add(listener)
}

onTabClosed((path) => {
  for (const listener of removalListeners) listener(path)
  statesByPath.delete(path)
  writeStored(getStorageKey(path), undefined)
})

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

function getOrCreateTabState(path: string): Map<string, unknown> {
  return statesByPath.getOrInsert(path, new Map<string, unknown>())
}

/** A stored name has at most 1,024 characters, and the path of several topics can have more. */
const MAX_STORED_PATH_LENGTH = 1_000

function getStorageKey(path: string): string {
  if (path.length <= MAX_STORED_PATH_LENGTH) return `page.${path}`
  const hash = path.split('').reduce((sum, letter) => (Math.imul(sum, 31) + letter.charCodeAt(0)) >>> 0, 0)
  return `page.${path.slice(0, MAX_STORED_PATH_LENGTH)}#${hash}`
}

function asObject(value: unknown): object | null {
  return typeof value === 'object' && value !== null ? value : null
}
