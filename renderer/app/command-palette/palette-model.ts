/** The rows of the command palette for a query. */
import { fuzzyMatch, fuzzyRank } from '../../lib/fuzzy.ts'
import type { Command, PaletteTarget } from '../../navigation/feature.ts'

export interface PaletteRow {
  readonly id: string
  readonly label: string
  /** The type of the row as text, for example `Topic` or `Action`. */
  readonly kind: string
  /** The name of the connection. Undefined for the current connection. */
  readonly connectionName?: string
  /** Indexes of the characters in the label that match the query. */
  readonly positions: readonly number[]
  readonly shortcut?: string
  readonly disabledReason?: string | null
  /** The page to open, or the command to run. */
  readonly item: PaletteTarget | Command
}

export interface TargetSources {
  /** Shown while the query is empty. */
  readonly pages: readonly PaletteTarget[]
  readonly resources: readonly PaletteTarget[]
  /** Ids of recent entries, newest first. */
  readonly recent: readonly string[]
}

/** Maximum number of rows. */
const MAX_ROWS = 60
/** Maximum number of commands below the matching pages and objects. */
const MAX_COMMANDS = 5
const MAX_RECENT_ROWS = 8

/** Added to the score of recent entries. */
const RECENT_BONUS = 30

const COMMAND_PREFIX = '>'

/** Returns the pages and objects that match the query. Without a query, returns recent objects and all pages. */
export function targetRows(query: string, sources: TargetSources): readonly PaletteRow[] {
  const { pages, resources } = sources
  if (query.startsWith(COMMAND_PREFIX)) return []
  const recent = new Set(sources.recent)
  const text = query.trim()
  if (text === '') {
    const byId = new Map(resources.map((object) => [object.id, object]))
    const recentObjects = sources.recent.flatMap((id) => byId.get(id) ?? []).slice(0, MAX_RECENT_ROWS)
    return [...recentObjects, ...pages].slice(0, MAX_ROWS).map((item) => targetRow(item, []))
  }
  const bonus = (item: PaletteTarget) => (recent.has(item.id) ? RECENT_BONUS : 0)
  return fuzzyRank([...pages, ...resources], { query: text, limit: MAX_ROWS, textOf: (item) => item.label })
    .toSorted((left, right) => right.match.score + bonus(right.item) - left.match.score - bonus(left.item))
    .map(({ item, match }) => targetRow(item, match.positions))
}

/** Returns the commands that match the query. A query that starts with `>` searches only commands. */
export function commandRows(query: string, commands: readonly Command[]): readonly PaletteRow[] {
  const isPrefixed = query.startsWith(COMMAND_PREFIX)
  const text = (isPrefixed ? query.slice(COMMAND_PREFIX.length) : query).trim()
  if (text === '' && !isPrefixed) return []
  return commands
    .flatMap((command) => {
      const match = fuzzyMatch(text, command.title)
      const byKeyword =
        match === null && command.keywords?.toLowerCase().includes(text.toLowerCase()) === true
      if (match === null && !byKeyword) return []
      return [{ command, score: match?.score ?? 0, positions: match?.positions ?? [] }]
    })
    .sort(
      (left, right) => right.score - left.score || tieBreakRank(left.command) - tieBreakRank(right.command),
    )
    .slice(0, isPrefixed ? MAX_ROWS : MAX_COMMANDS)
    .map(({ command, positions }) => ({
      id: command.id,
      label: command.title,
      kind: 'Action',
      positions,
      ...(command.shortcut === undefined ? {} : { shortcut: command.shortcut }),
      ...(command.disabledReason === undefined ? {} : { disabledReason: command.disabledReason }),
      item: command,
    }))
}

function tieBreakRank({ isForOneObject }: Command): number {
  return isForOneObject === true ? 1 : 0
}

export interface TextPart {
  /** Index of the first character in the text. */
  readonly start: number
  readonly part: string
  readonly isMarked: boolean
}

/** Splits a text into highlighted and plain parts. */
export function splitAtHighlights(text: string, positions: readonly number[]): readonly TextPart[] {
  const matchPositions = new Set(positions)
  const parts: TextPart[] = []
  for (let start = 0, end = 1; start < text.length; start = end, end += 1) {
    const isMarked = matchPositions.has(start)
    while (end < text.length && matchPositions.has(end) === isMarked) end += 1
    parts.push({ start, part: text.slice(start, end), isMarked })
  }
  return parts
}

function targetRow(item: PaletteTarget, positions: readonly number[]): PaletteRow {
  return {
    id: item.id,
    label: item.label,
    kind: item.kind,
    ...(item.connectionName === undefined ? {} : { connectionName: item.connectionName }),
    positions,
    item,
  }
}
