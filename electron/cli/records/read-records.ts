/** Reads records with the ranges, filters and decoders of the message browser, for commands and for assistants. */

import { findNearestName } from '#broker/data'
import type { AppClient } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ReadEvent, ScanEnd, SeekPosition } from '#contract/kafka/messages'
import type { PayloadFormat, PayloadFormats } from '#contract/payload-formats'
import type { RecordFilter } from '#contract/types/record-filter'
import type { ConnectionId, Int64 } from '#contract/values'
import { toRecordFilters } from '#logic/filter/condition'
import { parseExpression, parseFilterText } from '#logic/filter/parse-expression'
import { parseEndTime, parsePastTime } from '#logic/filter/parse-time'
import { readTopicFormats } from '../../store/topic-formats.ts'

export type ReadProgress = Extract<ReadEvent, { type: 'progress' }>

const TIME_EXAMPLES = '14:30, yesterday, 2h, or 2026-03-01T09:15Z'

/**
 * Parses a time, in the local time zone unless it names another. Pass `startText` for the end of a range.
 * @throws AppError with code `invalid-input`.
 */
export function parseTimeText(text: string, startText?: string): Int64 {
  const context = { timeZone: 'local', nowMs: Date.now() }
  const timestampMs =
    startText === undefined ? parsePastTime(text, context) : parseEndTime(text, context, startText)
  if (timestampMs !== null) return timestampMs
  throw new AppError('invalid-input', `"${text}" is not a time, such as ${TIME_EXAMPLES}.`)
}

/** Parses `earliest`, `latest`, `group:ID`, an offset or a time. A number of 12 or more digits is a time. */
export function parseStart(text = 'earliest'): Exclude<SeekPosition, { type: 'live' }> {
  if (text === 'earliest' || text === 'beginning') return { type: 'earliest' }
  if (text.startsWith('group:')) return { type: 'group', groupId: text.slice('group:'.length) }
  const position = parsePosition(text)
  return position.type === 'latest' ? { type: 'offset', offset: Number.MAX_SAFE_INTEGER } : position
}

/** Parses `latest`, an offset or a time. */
export function parseEnd(text = 'latest', startText = ''): ScanEnd {
  return parsePosition(text, startText)
}

function parsePosition(text: string, startText?: string): ScanEnd {
  if (text === 'latest' || text === 'end') return { type: 'latest' }
  const [, offset] = /^(?:offset:(?=\d{1,15}$)|(?=\d{1,11}$))(\d+)$/.exec(text) ?? []
  return offset === undefined
    ? { type: 'timestamp', timestampMs: parseTimeText(text, startText) }
    : { type: 'offset', offset: Number(offset) }
}

/** Returns true if the range starts after its end. Its empty result would look like an answer. */
export function isReversedRange(from: SeekPosition, to: ScanEnd): boolean {
  if (from.type === 'offset' && to.type === 'offset') return from.offset > to.offset
  return (
    from.type === 'timestamp' && to.type === 'timestamp' && Number(from.timestampMs) > Number(to.timestampMs)
  )
}

/** A mistyped condition is a valid text search, so its empty result would look like an answer. */
export function describeTextSearches(filters: readonly string[]): string[] {
  return filters
    .filter((text) => /[<>=:~]/.test(text) && parseExpression(text) === null)
    .map((text) => `"${text}" was searched for as text; a condition has the form "field = value".`)
}

/** Parses what a user would type into the filter field. @throws AppError with code `invalid-input`. */
export function parseFilters(texts: readonly string[], isCaseSensitive: boolean): RecordFilter[] {
  const orThrow = <Value>(result: Value | string): Value => {
    if (typeof result === 'string') throw new AppError('invalid-input', result)
    return result
  }
  const context = { isCaseSensitive, timeZone: 'local', nowMs: Date.now() } as const
  const conditions = texts.flatMap((text) => orThrow(parseFilterText(text)))
  return toRecordFilters(conditions, context).map((filter) => orThrow<RecordFilter>(filter))
}

interface TopicContext extends CallContext {
  readonly client: AppClient
  readonly connectionId: ConnectionId
  readonly topic: string
}

/** Returns the given formats, and for the others those that the user has selected in the message browser. */
export async function chooseFormats(
  { client, signal, ...topic }: TopicContext,
  chosen: Readonly<Partial<Record<'key' | 'value', PayloadFormat | undefined>>> = {},
): Promise<PayloadFormats> {
  const saved = await readTopicFormats({ read: (name) => client.workspace.read({ name }, { signal }) }, topic)
  return { key: chosen.key ?? saved.key, value: chosen.value ?? saved.value }
}

/** Runs `task`. If the topic does not exist, the error suggests the nearest name. */
export async function withTopicSuggestion<Result>(
  context: TopicContext,
  task: () => Promise<Result>,
): Promise<Result> {
  const { client, connectionId, topic, signal } = context
  try {
    return await task()
  } catch (error) {
    if (!(error instanceof AppError) || error.code !== 'not-found') throw error
    const names = (await client.topics.list({ connectionId, omitsOwners: true }, { signal })).map(
      ({ name }) => name,
    )
    if (names.includes(topic)) throw error
    const nearestName = findNearestName(topic, names)
    const suggestion = nearestName === null ? '' : ` Did you mean ${nearestName}?`
    throw new AppError('not-found', `The topic ${topic} does not exist.${suggestion}`, {
      cause: error,
      detail: { missingTopic: topic },
    })
  }
}
