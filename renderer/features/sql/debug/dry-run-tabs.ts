/** The route of a dry run, and the state of its tab, which survives a restart. */
import { z } from 'zod'
import { DryRunRequest } from '#contract/kafka/stream-debug'
import { DropType } from '#contract/types/query-stages'
import { readPageState, usePageState, writePageState } from '../../../navigation/page-state.ts'
import { linkTo, type PageRoute, type Target } from '../../../navigation/routes.ts'
import { tabStore } from '../../../navigation/tab-store.ts'

export const dryRunRoute: PageRoute = { name: 'dryRun', path: '/c/$connectionId/dry-run/$number' }

/** Stops at an item with this key at any stage, or at a drop. */
const Breakpoint = z.union([
  z.object({ key: z.string() }),
  z.object({ drop: z.union([DropType, z.literal('any')]) }),
])
export type Breakpoint = z.infer<typeof Breakpoint>

const DryRunState = DryRunRequest.extend({
  /** The current item. Null for the last record of a stream. */
  index: z.int().nullable(),
  /** How many of its stages are shown. Null for all. */
  stageCount: z.int().nullable(),
  breakpoints: z.array(Breakpoint),
})
export type DryRunState = z.infer<typeof DryRunState>

const INITIAL_STATE: DryRunState = {
  text: '',
  start: { type: 'newest' },
  recordCount: 1_000,
  ranges: [],
  advances: [],
  index: null,
  stageCount: null,
  breakpoints: [],
}
const parse = (stored: unknown) => DryRunState.safeParse(stored).data ?? null

/** The path of a tab is not known before the router has navigated. */
let pendingState: Partial<DryRunState> | null = null

/** Returns a link to a new dry run. The caller must open it at once. */
export function newDryRunLink(connectionId: string, state: Partial<DryRunState>): Target {
  const numbers = new Set(tabStore.get().tabs.map(({ params }) => params['number']))
  let number = 1
  while (numbers.has(String(number))) number += 1
  pendingState = state
  return linkTo(dryRunRoute, { connectionId, number: String(number) })
}

export function initializeDryRunTab(path: string): void {
  if (pendingState !== null) changeDryRunState(path, pendingState)
  pendingState = null
}

export function useDryRunState(): DryRunState {
  return usePageState('dryRun', INITIAL_STATE, parse)[0]
}

export function readDryRunState(path: string): DryRunState {
  return readPageState(path, 'dryRun', { initial: INITIAL_STATE, parse })
}

export function changeDryRunState(path: string, change: Partial<DryRunState>): void {
  writePageState(path, 'dryRun', { value: { ...readDryRunState(path), ...change }, isStored: true })
}
