/** Page routes and tab state for the SQL editor. */

import { useEffect } from 'react'
import { z } from 'zod'
import { RemoteEngine } from '#contract/kafka/ksql'
import { SqlScope } from '#contract/kafka/sql'
import { createStore, useStore } from '../../lib/create-store.ts'
import { readStored, writeStored } from '../../lib/local-store.ts'
import {
  beforePageStateRemoved,
  readPageState,
  usePageState,
  writePageState,
} from '../../navigation/page-state.ts'
import { linkTo, type PageRoute, type Target } from '../../navigation/routes.ts'
import { closeOpenTab, tabStore } from '../../navigation/tab-store.ts'

export const sqlRoute: PageRoute = { name: 'sql', path: '/c/$connectionId/sql' }
/** The route parameter is the name of a saved query, or an id such as `~2` for an unsaved query. */
export const queryRoute: PageRoute = { name: 'sqlQuery', path: '/c/$connectionId/sql/$name' }

/** A saved query is a plain file, so its words show that it is for Flink. */
export const FLINK_WORDS = /'connector'\s*=/i

const Engine = z.enum(['snapshot', 'streaming'])
export type Engine = z.infer<typeof Engine>

const QueryState = z.object({
  /** Null until the user chooses an engine. */
  engine: Engine.nullable().default(null),
  /** Where streaming statements run. Null until the user chooses. */
  server: z
    .enum(['builtIn', ...RemoteEngine.options])
    .nullable()
    .default(null),
  /** True if the tab has yet to run its draft. */
  runsAtOnce: z.boolean().default(false),
  /** Where streaming queries start. */
  startAt: z.enum(['earliest', 'latest']).default('earliest'),
  /** A topic whose CREATE STREAM statement the tab has yet to write. */
  topicToDeclare: z.string().nullable().default(null),
  /** The edited SQL text. Null if the tab shows the saved query unchanged. */
  draft: z.string().nullable(),
  /** The text with which another page has opened the tab. */
  linkedDraft: z.string().nullable().default(null),
  parameters: z.record(z.string(), z.string()),
  /** Which records of each topic the query reads. Null until the user chooses a scope. */
  scope: SqlScope.nullable(),
  /** The ids of the latest runs, one per statement. */
  runIds: z.array(z.string()),
})
export type QueryState = z.infer<typeof QueryState>

const INITIAL_STATE: QueryState = QueryState.parse({ draft: null, parameters: {}, scope: null, runIds: [] })
const parseQueryState = (stored: unknown) => QueryState.safeParse(stored).data ?? null

/**
 * The initial state of a tab that is about to open. Page state is stored by path, and the path is not known until the
 * router has navigated.
 */
let pendingTab: { readonly name: string; readonly state: Partial<QueryState> } | null = null

const MAX_CLOSED_DRAFTS = 20
const CLOSED_DRAFTS_KEY = 'sql.closedDrafts'
const ClosedDraft = z.object({ id: z.string(), path: z.string(), state: QueryState })
type ClosedDraft = z.infer<typeof ClosedDraft>
const closedDraftsVersion = createStore(0)

beforePageStateRemoved((path) => {
  const state = readQueryState(path)
  if (!state.draft?.trim()) return
  const otherDrafts = readClosedDrafts().filter((closedDraft) => closedDraft.state.draft !== state.draft)
  writeClosedDrafts([{ id: crypto.randomUUID(), path, state }, ...otherDrafts].slice(0, MAX_CLOSED_DRAFTS))
})

/** The unsaved queries of closed tabs, newest first. */
export function useClosedDrafts(): readonly ClosedDraft[] {
  useStore(closedDraftsVersion)
  return readClosedDrafts()
}

/** Removes a draft from the list of closed drafts, and returns its state. */
export function takeClosedDraft({ id, state }: ClosedDraft): QueryState {
  writeClosedDrafts(readClosedDrafts().filter((closedDraft) => closedDraft.id !== id))
  return state
}

export function useQueryState(): QueryState {
  return usePageState('query', INITIAL_STATE, parseQueryState)[0]
}

export function readQueryState(path: string): QueryState {
  return readPageState(path, 'query', { initial: INITIAL_STATE, parse: parseQueryState })
}

export function changeQueryState(path: string, change: Partial<QueryState>): void {
  writePageState(path, 'query', { value: { ...readQueryState(path), ...change }, isStored: true })
}

/**
 * Returns a link to a query. If `state` is given, the caller must open the link immediately, because only one pending
 * state is stored.
 */
export function queryLink(connectionId: string, name: string, state?: Partial<QueryState>): Target {
  if (state !== undefined) pendingTab = { name, state }
  return linkTo(queryRoute, { connectionId, name })
}

/**
 * Initializes a new tab with the state that was passed to `queryLink`. If the tab is reopened, restores its unsaved
 * draft.
 */
export function initializeTabState(path: string, name: string | undefined): void {
  if (pendingTab !== null && pendingTab.name === name) {
    changeQueryState(path, pendingTab.state)
    pendingTab = null
  } else if (readQueryState(path) === INITIAL_STATE) {
    const closedDraft = readClosedDrafts().find((draft) => draft.path === path)
    if (closedDraft !== undefined) changeQueryState(path, takeClosedDraft(closedDraft))
  }
}

export function newQueryLink(connectionId: string, state: Partial<QueryState> = {}): Target {
  const names = new Set(tabStore.get().tabs.map(({ params }) => params['name']))
  let queryNumber = 1
  while (names.has(`~${queryNumber}`)) queryNumber += 1
  return queryLink(connectionId, `~${queryNumber}`, { ...INITIAL_STATE, ...state })
}

/** Closes the tabs that another page has opened, unless the user has changed or saved their query. */
export function closeLinkedQueries(): void {
  for (const { path, page, params } of tabStore.get().tabs) {
    if (page !== queryRoute.name || !params['name']?.startsWith('~')) continue
    const { draft, linkedDraft } = readQueryState(path)
    if (linkedDraft === null || draft !== linkedDraft) continue
    changeQueryState(path, { draft: null }) // it is not the user's work, so it is not kept as a closed draft
    closeOpenTab(path)
  }
}

export function queryTabTitle(name: string | undefined): string {
  return name?.replace(/^~/, 'Query ').replace(/^.*\//m, '') ?? 'SQL'
}

function readClosedDrafts(): readonly ClosedDraft[] {
  return readStored(CLOSED_DRAFTS_KEY, (stored) => z.array(ClosedDraft).safeParse(stored).data ?? null) ?? []
}

function writeClosedDrafts(drafts: readonly ClosedDraft[]): void {
  writeStored(CLOSED_DRAFTS_KEY, drafts)
  closedDraftsVersion.update((count) => count + 1)
}

/** Runs a tab that was opened with `runsAtOnce`. `onRunAll` must be stable. */
export function useRunAtOnce(path: string, onRunAll: () => void): void {
  const { runsAtOnce } = useQueryState()
  useEffect(() => {
    if (!runsAtOnce) return
    // After a timer, because React may unmount a new component once, which would stop the run.
    const timer = setTimeout(() => {
      changeQueryState(path, { runsAtOnce: false })
      onRunAll()
    })
    return () => clearTimeout(timer)
  }, [path, runsAtOnce, onRunAll])
}
