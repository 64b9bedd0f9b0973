/** The topics of `loupe consume`: those that it names, and those of `--topic-pattern`. */

import { delay } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { MAX_SCAN_TOPICS } from '#contract/kafka/messages'
import type { TopicSummary } from '#contract/kafka/topics'
import { UsageError } from '../../flags/options.ts'
import type { ClusterCall } from '../call.ts'
import type { CONSUME_FLAGS } from '../commands/consume-flags.ts'

/** How often `--follow` looks for new topics. The list of a large cluster is megabytes, so it waits longer after a slow one. */
const LOOKUP_INTERVAL_MS = 2_000
const LOOKUP_PAUSE_FACTOR = 20
const MAX_LOOKUP_INTERVAL_MS = 60_000

export interface TopicChoice {
  readonly names: readonly string[]
  /** False for one topic without a pattern, whose output does not name it. */
  readonly namesTopics: boolean
  /** The named topics that the login does not see. */
  readonly missingNames: readonly string[]
  /** Returns the wanted topics that have appeared since the last call. It asks the cluster only if that is due. */
  findNew(): Promise<readonly TopicSummary[]>
  waitForNew(signal: AbortSignal): Promise<readonly TopicSummary[]>
  /** Returns the topics that still exist. Any other topic is new if it is created again. */
  dropDeleted(topics: readonly string[]): Promise<string[]>
}

/** @throws UsageError, or AppError if nothing matches. */
export async function chooseTopics(call: ClusterCall<typeof CONSUME_FLAGS>): Promise<TopicChoice> {
  const { args, flags, terminal, connectionId, options } = call
  const source = flags['topic-pattern']
  if (source === undefined && args.length === 0)
    throw new UsageError('Specify a topic, or use --topic-pattern.')
  const namesTopics = source !== undefined || args.length > 1
  if (namesTopics && flags.view !== undefined)
    throw new UsageError('A view belongs to one topic. Specify only that topic.')
  const pattern = source === undefined ? null : await compile(source)
  const list = async () =>
    (await call.backend.client.topics.list({ connectionId, omitsOwners: true }, options)).filter(
      ({ name, isInternal }) => args.includes(name) || (!isInternal && pattern?.matches(name) === true),
    )
  const needsList = pattern !== null || (namesTopics && (flags.follow || flags.group !== undefined))
  const knownNames = new Set(needsList ? (await list()).map(({ name }) => name) : args)
  const names = [...new Set([...args, ...knownNames])]
  if (names.length > MAX_SCAN_TOPICS)
    throw new UsageError(
      `You selected ${names.length} topics. Loupe reads at most ${MAX_SCAN_TOPICS} together.`,
    )
  const missingNames = names.filter((name) => !knownNames.has(name))
  if (pattern !== null && ![...knownNames].some((name) => pattern.matches(name))) {
    const text = `No topic that you can see matches "${source}". The pattern must match the whole name, as "orders.*" does.`
    if (names.length === 0 && !flags.follow) throw new AppError('not-found', text)
    terminal.note(flags.follow ? `${text} Waiting for one.` : text)
  }
  const wantedNames = new Set(names)
  let dueAtMs = performance.now() + LOOKUP_INTERVAL_MS
  const findNew = async () => {
    const startMs = performance.now()
    if (startMs < dueAtMs || (pattern === null && knownNames.size === names.length)) return []
    const topics = await list().catch((error: unknown) => {
      if (error instanceof AppError && !options.signal.aborted) return [] // the read reports an outage
      throw error
    })
    const pauseMs = Math.min(MAX_LOOKUP_INTERVAL_MS, LOOKUP_PAUSE_FACTOR * (performance.now() - startMs))
    dueAtMs = performance.now() + Math.max(LOOKUP_INTERVAL_MS, pauseMs)
    const found = topics.filter(({ name }) => !knownNames.has(name))
    for (const { name } of found) {
      knownNames.add(name)
      if (wantedNames.size < MAX_SCAN_TOPICS) wantedNames.add(name)
      terminal.note(
        wantedNames.has(name)
          ? `Reading the new topic ${name}.`
          : `The new topic ${name} is not read, because Loupe reads at most ${MAX_SCAN_TOPICS} together.`,
      )
    }
    return found.filter(({ name }) => wantedNames.has(name))
  }
  const waitForNew = async (signal: AbortSignal) => {
    for (;;) {
      await delay(systemRuntime.clock, Math.max(1, dueAtMs - performance.now()), signal)
      const topics = await findNew()
      if (topics.length > 0) return topics
      dueAtMs = Math.max(dueAtMs, performance.now() + LOOKUP_INTERVAL_MS)
    }
  }
  const dropDeleted = async (topics: readonly string[]) => {
    const existingNames = new Set((await list()).map(({ name }) => name))
    for (const name of topics.filter((topic) => !existingNames.has(topic))) {
      knownNames.delete(name)
      wantedNames.delete(name)
    }
    return topics.filter((topic) => existingNames.has(topic))
  }
  return { names, namesTopics, missingNames, findNew, waitForNew, dropDeleted }
}

async function compile(source: string) {
  const { RE2JS, RE2JSSyntaxException } = await import('re2js') // only this flag needs it
  try {
    return RE2JS.compile(source)
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    throw new UsageError(`--topic-pattern needs a regular expression, such as "orders.*": ${error.message}`)
  }
}
