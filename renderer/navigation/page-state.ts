/**
 * State of a page, such as filters, selections and scroll positions. The state is kept when the user opens another
 * tab, and removed when the tab closes.
 */
import { useCallback, useRef, useSyncExternalStore } from 'react'
import { readStored, writeStored } from '../lib/local-store.ts'
import { useCurrentPage } from './navigation.tsx'
import { onTabClosed } from './tab-store.ts'

export { onTabClosed }

/** The values of each tab. The keys are the path of the tab and the name of the value. */
const pages = new Map<string, Map<string, unknown>>()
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
  parse?: (stored: unknown) => T | null,
): [T, (next: T) => void] {
  const { path } = useCurrentPage()
  const first = useRef({ initial, parse })
  const value = useSyncExternalStore(subscribe, () => readPageState(path, name, first.current))
  const isStored = parse !== undefined
  const setValue = useCallback(
    (next: T) => writePageState(path, name, { value: next, isStored }),
    [path, name, isStored],
  )
  return [value, setValue]
}

/** Returns a value of a tab. The first call reads the stored value. */
export function readPageState<T>(
  path: string,
  name: string,
  { initial, parse }: { readonly initial: T; readonly parse?: ((stored: unknown) => T | null) | undefined },
): T {
  const values = valuesOf(path)
  if (!values.has(name)) {
    const stored =
      parse === undefined ? null : readStored(keyOf(path), (all) => parse(Reflect.get(Object(all), name)))
    values.set(name, stored ?? initial)
  }
  return values.get(name) as T // each name is used with one type
}

export function writePageState(
  path: string,
  name: string,
  { value, isStored }: { readonly value: unknown; readonly isStored: boolean },
): void {
  const values = valuesOf(path)
  if (Object.is(values.get(name), value)) return
  values.set(name, value)
  if (isStored) storePageState(path, name, value)
  for (const listener of listeners) listener()
}

/** Sets the value that a tab has after a reload. Does not change the current value. */
export function storePageState(path: string, name: string, value: unknown): void {
  const previous = readStored(keyOf(path), asObject) ?? {}
  writeStored(keyOf(path), { ...previous, [name]: value })
}

/** Like `onTabClosed`, but `listener` can still read the state of the tab. */
export function beforePageStateRemoved(listener: (path: string) => void): void {
  removalListeners.add(listener)
}

onTabClosed((path) => {
  for (const listener of removalListeners) listener(path)
  pages.delete(path)
  writeStored(keyOf(path), undefined)
})

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

function valuesOf(path: string): Map<string, unknown> {
  const values = pages.get(path) ?? new Map<string, unknown>()
  pages.set(path, values)
  return values
}

function keyOf(path: string): string {
  return `page.${path}`
}

function asObject(value: unknown): object | null {
  return typeof value === 'object' && value !== null ? value : null
}
