import { createStore, useStore } from '../lib/create-store.ts'

export type Density = 'compact' | 'comfortable'

/** The density setting. The heights in `useRowHeight` must match `--row` in tokens.css. */
export const densityStore = createStore<Density>('compact')

export function useRowHeight(): number {
  return useStore(densityStore) === 'compact' ? 26 : 32
}
