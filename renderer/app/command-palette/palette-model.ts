/** Computes the rows that the command palette shows for a search query. */
import fuzzysort from 'fuzzysort'
import type { Command, PaletteTarget } from '../../navigation/feature.ts'

export interface PaletteRow {
  readonly id: string
  readonly label: string
  /** The category that the row displays, for example `Topic` or `Action`. */
  readonly kind: string
  /** The name of the connection that the row belongs to. Undefined for the current connection. */
  readonly connectionName?: string
  /** Indexes of the characters in the label that match the query. */
  readonly positions: readonly number[]
  readonly shortcut?: string
  readonly disabledReason?: string | null
  /** The page to open, or the command to run. */
  readonly item: PaletteTarget | Command
}

export interface TargetSources {
  /** The pages of the app. The palette lists them even if the query is empty. */
  readonly pages: readonly PaletteTarget[]
  readonly resources: readonly PaletteTarget[]
  /** Ids of the pages and resources that the user opened recently, newest first. */
  readonly recentIds: readonly string[]
}

/** Maximum number of rows. */
const MAX_ROWS = 60
/** Maximum number of commands below the pages and resources, unless they contain the words of the query. */
const MAX_COMMANDS = 5
const MAX_RECENT_ROWS = 8
const MIN_KEYWORD_LENGTH = 3

/** Added to the match score, which is between 0 and 1, of recently opened pages and resources. */
const RECENT_BONUS = 0.1
/** A label that contains the query comes before any label that has only its scattered letters. */
const SUBSTRING_BONUS = 2
const EXACT_BONUS = 1

const COMMAND_PREFIX = '>'

/**
 * Returns the pages and resources that match the query. For an empty query, returns the recently opened resources and
 * all pages.
 */
export function findTargetRows(query: string, sources: TargetSources): readonly PaletteRow[] {
  const { pages, resources } = sources
  if (query.startsWith(COMMAND_PREFIX)) return []
  const recentIds = new Set(sources.recentIds)
  const text = query.trim()
  if (text === '') {
    const resourcesById = new Map(resources.map((resource) => [resource.id, resource]))
    const recentResources = sources.recentIds
      .flatMap((id) => resourcesById.get(id) ?? [])
      .slice(0, MAX_RECENT_ROWS)
    return [...recentResources, ...pages].slice(0, MAX_ROWS).map((item) => toTargetRow(item, []))
  }
  const lowerText = text.toLowerCase()
  const bonusOf = ({ id, label }: PaletteTarget) =>
    (recentIds.has(id) ? RECENT_BONUS : 0) +
    (label.toLowerCase().includes(lowerText)
      ? SUBSTRING_BONUS + (label.length === text.length ? EXACT_BONUS : 0)
      : 0)
  // `fuzzysort.go` would not keep the order of equal matches, in which the current connection comes first.
  const rows = [...pages, ...resources]
    .flatMap((item) => {
      const match = fuzzysort.single(text, item.label)
      return match === null ? [] : [{ item, score: match.score + bonusOf(item) }]
    })
    .sort((left, right) => right.score - left.score)
    .slice(0, MAX_ROWS)
    .map(({ item }) => toTargetRow(item, fuzzysort.single(text, item.label)?.indexes ?? []))
  const keywordRows = pages
    .filter(
      (page) =>
        text.length >= MIN_KEYWORD_LENGTH && hasWords(page, text) && !rows.some(({ item }) => item === page),
    )
    .map((page) => toTargetRow(page, []))
  // A keyword says more than letters that are scattered over a name.
  const position = rows.findLastIndex(({ label }) => label.toLowerCase().includes(text.toLowerCase())) + 1
  return rows.toSpliced(position, 0, ...keywordRows)
}

/** Returns the commands that match the query. A query that starts with `>` searches only commands. */
export function findCommandRows(query: string, commands: readonly Command[]): readonly PaletteRow[] {
  const hasCommandPrefix = query.startsWith(COMMAND_PREFIX)
  const text = (hasCommandPrefix ? query.slice(COMMAND_PREFIX.length) : query).trim()
  if (text === '' && !hasCommandPrefix) return []
  return commands
    .flatMap((command) => {
      const words = command.title.startsWith('New ') ? text.replace(/^(create|add) /i, 'new ') : text
      const match = fuzzysort.single(words, command.title)
      const startsTitle = command.title.toLowerCase().startsWith(words.toLowerCase())
      const matchesKeyword = hasWords(
        { ...command, label: command.title.replace(/^New /, 'New create add ') },
        text,
      )
      if (match === null && !matchesKeyword && text !== '') return []
      return [
        { command, matchesKeyword, startsTitle, score: match?.score ?? 0, positions: match?.indexes ?? [] },
      ]
    })
    .sort(
      (left, right) =>
        Number(right.startsTitle) - Number(left.startsTitle) ||
        Number(right.matchesKeyword) - Number(left.matchesKeyword) ||
        right.score - left.score ||
        tieBreakRank(left.command) - tieBreakRank(right.command),
    )
    .filter(
      ({ matchesKeyword }, index) => index < (hasCommandPrefix || matchesKeyword ? MAX_ROWS : MAX_COMMANDS),
    )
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

/** Lists commands after the targets, but a command with the words of the query before targets with scattered letters. */
export function joinRows(
  query: string,
  { targets, commands }: Readonly<Record<'targets' | 'commands', readonly PaletteRow[]>>,
): readonly PaletteRow[] {
  const text = query.trim().toLowerCase()
  const namedCommands = commands.filter(
    (row) => text.length >= MIN_KEYWORD_LENGTH && !row.disabledReason && hasWords(row, text),
  )
  const position =
    targets.findLastIndex(
      ({ label, item }) => label.toLowerCase().includes(text) || hasWords({ ...item, label }, text),
    ) + 1
  return [
    ...targets.toSpliced(position, 0, ...namedCommands),
    ...commands.filter((row) => !namedCommands.includes(row)),
  ]
}

/** Guides come after everything that does the job, and letters scattered over their long titles do not count. */
export function findGuideRows(query: string, guides: readonly PaletteTarget[]): readonly PaletteRow[] {
  if (query.trim().length < MIN_KEYWORD_LENGTH) return []
  return guides.filter((guide) => hasWords(guide, query)).map((guide) => toTargetRow(guide, []))
}

/** True if each word of the query starts a word of the label or the keywords. */
function hasWords(
  { label, keywords = '' }: Pick<PaletteTarget, 'label' | 'keywords'>,
  query: string,
): boolean {
  const text = ` ${label} ${keywords}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(` ${word}`))
}

function tieBreakRank({ isForOneResource }: Command): number {
  return isForOneResource === true ? 1 : 0
}

export interface TextPart {
  /** The index in the full text at which this part starts. */
  readonly start: number
  readonly part: string
  readonly isHighlighted: boolean
}

/** Splits a text into highlighted and plain parts. */
export function splitAtHighlights(text: string, positions: readonly number[]): readonly TextPart[] {
  const matchPositions = new Set(positions)
  const parts: TextPart[] = []
  for (let start = 0, end = 1; start < text.length; start = end, end += 1) {
    const isHighlighted = matchPositions.has(start)
    while (end < text.length && matchPositions.has(end) === isHighlighted) end += 1
    parts.push({ start, part: text.slice(start, end), isHighlighted })
  }
  return parts
}

function toTargetRow(item: PaletteTarget, positions: readonly number[]): PaletteRow {
  return {
    id: item.id,
    label: item.label,
    kind: item.kind,
    ...(item.connectionName === undefined ? {} : { connectionName: item.connectionName }),
    positions,
    item,
  }
}
