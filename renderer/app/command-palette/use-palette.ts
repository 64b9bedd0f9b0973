import { type KeyboardEvent, useMemo, useState } from 'react'
import { isLink } from '#logic/app-links'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { requestTrace } from '../../domain/records/request-trace.ts'
import { asStringList, readStored, writeStored } from '../../lib/local-store.ts'
import type { Command, ResourceChoice } from '../../navigation/feature.ts'
import { useSwitchToPage } from '../../navigation/navigation.tsx'
import { requestOpen } from '../shell/open-request-banner.tsx'
import { findCommandRows, findGuideRows, findTargetRows, joinRows, type PaletteRow } from './palette-model.ts'
import { usePaletteSources } from './use-palette-sources.ts'
import { type ShellActions, useShellCommands } from './use-shell-commands.ts'

/** Maximum number of recently opened pages and resources that are stored for each connection. */
const MAX_RECENT_IDS = 20

const NO_TARGETS = [] as const

interface PendingCommand {
  readonly title: string
  readonly choice: ResourceChoice
}

/**
 * Manages the search query, rows and keyboard input of the command palette. `command` is set while the user selects the
 * target of an action.
 */
export function usePalette(shellActions: ShellActions, onClose: () => void) {
  const connectionId = useConnectionId()
  const recentIdsStorageKey = `palette.recent.${connectionId}`
  const [recentIds] = useState(() => readStored(recentIdsStorageKey, asStringList) ?? [])
  const [query, setQuery] = useState('')
  const [activeIndex, setActiveIndex] = useState(0)
  const [command, setCommand] = useState<PendingCommand | null>(null)
  const { pages, resources, guides, commands } = usePaletteSources()
  const shellCommands = useShellCommands(shellActions)
  const switchToPage = useSwitchToPage()
  const kind = command?.choice.kind
  const candidates = useMemo(
    () =>
      kind === undefined
        ? { pages, resources, recentIds }
        : {
            // While the user picks the target of an action, pass the candidates as `pages`, because pages are listed
            // even for an empty query.
            pages: resources.filter(
              (resource) => resource.kind === kind && resource.connectionName === undefined,
            ),
            resources: NO_TARGETS,
            recentIds,
          },
    [kind, pages, resources, recentIds],
  )
  // Memoized, so that moving the selection does not repeat the search, which can take longer than a frame.
  const targets = useMemo(() => findTargetRows(query, candidates), [query, candidates])
  const rows =
    command === null
      ? [
          ...findLinkRows(query),
          ...joinRows(query, { targets, commands: findCommandRows(query, [...commands, ...shellCommands]) }),
          ...findGuideRows(query, guides),
          ...findTraceRows(query, (value) =>
            switchToPage(requestTrace(connectionId, { value, fromMs: null })),
          ),
        ]
      : targets

  const updateQuery = (text: string) => {
    setQuery(text)
    setActiveIndex(0)
  }
  const changePendingCommand = (nextCommand: PendingCommand | null) => {
    setCommand(nextCommand)
    updateQuery(nextCommand === null ? '>' : '')
  }
  const choose = (row: PaletteRow | undefined) => {
    if (row === undefined || (row.disabledReason ?? null) !== null) return
    if ('run' in row.item) return runCommand(row.item)
    onClose()
    writeStored(
      recentIdsStorageKey,
      [row.id, ...recentIds.filter((id) => id !== row.id)].slice(0, MAX_RECENT_IDS),
    )
    if (command === null) switchToPage(row.item.target)
    else command.choice.onChoose(row.label)
  }
  const runCommand = ({ title, run }: Command) => {
    if (typeof run !== 'function') return changePendingCommand({ title, choice: run })
    onClose()
    run()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    const isBack = event.key === 'Escape' || (event.key === 'Backspace' && query === '')
    if (step !== 0 && rows.length > 0) setActiveIndex((activeIndex + step + rows.length) % rows.length)
    else if (event.key === 'Enter') choose(rows[activeIndex])
    else if (isBack && command !== null) changePendingCommand(null)
    else return
    event.preventDefault()
  }
  return { query, rows, activeIndex, command, setQuery: updateQuery, setActiveIndex, choose, onKeyDown }
}

/** Offers to look for a pasted id in the records. Names of pages and actions have neither digits nor `@`. */
function findTraceRows(text: string, trace: (value: string) => void): readonly PaletteRow[] {
  if (!/[\d@]/.test(text) || text.startsWith('>') || isLink(text)) return []
  const item = {
    id: 'trace',
    title: 'Find this id in the records of all topics',
    run: () => trace(text.trim()),
  }
  return [{ id: item.id, label: item.title, kind: 'Action', positions: [], item }]
}

/** Offers to open a pasted link. The banner explains what is wrong with an invalid one. */
function findLinkRows(text: string): readonly PaletteRow[] {
  if (!isLink(text)) return []
  const item = { id: 'link', title: 'Open this link', run: () => requestOpen({ type: 'link', text }) }
  return [{ id: item.id, label: item.title, kind: 'Action', positions: [], item }]
}
