/** The routes of queries, and the state of their tabs. */
import { z } from 'zod'
import { SqlScope } from '#contract/sql'
import { createStore, useStore } from '../../lib/create-store.ts'
import { readStored, writeStored } from '../../lib/local-store.ts'
import {
  beforePageStateRemoved,
  readPageState,
  usePageState,
  writePageState,
} from '../../navigation/page-state.ts'
import { linkTo, type PageRoute, type Target } from '../../navigation/routes.ts'
import { tabStore } from '../../navigation/tab-store.ts'

export const sqlRoute: PageRoute = { name: 'sql', path: '/c/$connectionId/sql' }
/** The route parameter is the name of a saved query, or an id such as `~2` for an unsaved query. */
export const queryRoute: PageRoute = { name: 'sqlQuery', path: '/c/$connectionId/sql/$name' }

const QueryState = z.object({
  /** Null shows the saved text. */
  draft: z.string().nullable(),
  parameters: z.record(z.string(), z.string()),
  /** Null until the user selects a scope. */
  scope: SqlScope.nullable(),
  /** One result for each statement of the last run. */
  runIds: z.array(z.string()),
})
export type QueryState = z.infer<typeof QueryState>

const INITIAL: QueryState = { draft: null, parameters: {}, scope: null, runIds: [] }
const parse = (stored: unknown) => QueryState.safeParse(stored).data ?? null

/** The state for the tab that opens next. Only the router knows the path of this tab. */
let pendingTab: { readonly name: string; readonly state: Partial<QueryState> } | null = null

const MAX_CLOSED_DRAFTS = 20
const CLOSED_DRAFTS_KEY = 'sql.closedDrafts'
const ClosedDraft = z.object({ id: z.string(), path: z.string(), state: QueryState })
type ClosedDraft = z.infer<typeof ClosedDraft>
const draftChanges = createStore(0)

beforePageStateRemoved((path) => {
  const state = readQueryState(path)
  if (!state.draft?.trim()) return
  const others = readClosedDrafts().filter((other) => other.state.draft !== state.draft)
  writeClosedDrafts([{ id: crypto.randomUUID(), path, state }, ...others].slice(0, MAX_CLOSED_DRAFTS))
})

/** The unsaved queries of closed tabs, newest first. */
export function useClosedDrafts(): readonly ClosedDraft[] {
  useStore(draftChanges)
  return readClosedDrafts()
}

/** Removes a draft from the list, and returns its state. */
export function takeClosedDraft({ id, state }: ClosedDraft): QueryState {
  writeClosedDrafts(readClosedDrafts().filter((other) => other.id !== id))
  return state
}

export function useQueryState(): QueryState {
  return usePageState('query', INITIAL, parse)[0]
}

export function readQueryState(path: string): QueryState {
  return readPageState(path, 'query', { initial: INITIAL, parse })
}

export function changeQueryState(path: string, change: Partial<QueryState>): void {
  writePageState(path, 'query', { value: { ...readQueryState(path), ...change }, isStored: true })
}

/** Returns a link to a query. With `state`, the link must be opened immediately. */
export function queryLink(connectionId: string, name: string, state?: Partial<QueryState>): Target {
  if (state !== undefined) pendingTab = { name, state }
  return linkTo(queryRoute, { connectionId, name })
}

/** Initializes a new tab with the state from its link. A reopened tab gets its unsaved draft back. */
export function applyOpeningState(path: string, name: string | undefined): void {
  if (pendingTab !== null && pendingTab.name === name) {
    changeQueryState(path, pendingTab.state)
    pendingTab = null
  } else if (readQueryState(path) === INITIAL) {
    const closedDraft = readClosedDrafts().find((draft) => draft.path === path)
    if (closedDraft !== undefined) changeQueryState(path, takeClosedDraft(closedDraft))
  }
}

export function newQuery(connectionId: string, state: Partial<QueryState> = {}): Target {
  const names = new Set(tabStore.get().tabs.map(({ params }) => params['name']))
  let number = 1
  while (names.has(`~${number}`)) number += 1
  return queryLink(connectionId, `~${number}`, { ...INITIAL, ...state })
}

export function titleOf(name: string | undefined): string {
  return name?.replace(/^~/, 'Query ').replace(/.*\//, '') ?? 'SQL'
}

function readClosedDrafts(): readonly ClosedDraft[] {
  return readStored(CLOSED_DRAFTS_KEY, (stored) => z.array(ClosedDraft).safeParse(stored).data ?? null) ?? []
}

function writeClosedDrafts(drafts: readonly ClosedDraft[]): void {
  writeStored(CLOSED_DRAFTS_KEY, drafts)
  draftChanges.update((count) => count + 1)
}
