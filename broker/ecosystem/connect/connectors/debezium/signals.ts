/** Debezium's signals, from rows of a table or from a topic. They request and cancel snapshots of tables. */
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { fieldsOf } from '../../../../base/index.ts'
import type { CompactedTopicReader } from '../../../../client/index.ts'
import type { SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { REQUEST_PREFIX } from './snapshot-requests.ts'
import type { TableSnapshots } from './table-snapshots.ts'

const TOPIC_POLL_INTERVAL_MS = 2_000

const SignalData = z.object({
  'data-collections': z.array(z.string()).optional(),
  'additional-conditions': z.array(z.unknown()).optional(),
  'additional-condition': z.string().optional(),
})

/** The signals of one run of a task. */
export class Signals {
  readonly #settings: Settings
  readonly #context: SourceContext
  readonly #snapshots: TableSnapshots
  readonly #listTables: () => Promise<readonly string[]>
  readonly #pending: { readonly type: unknown; readonly data: unknown; readonly onDone?: () => void }[] = []
  #reader: CompactedTopicReader | null = null
  #pollAtMs = 0

  constructor(
    { settings, context }: { readonly settings: Settings; readonly context: SourceContext },
    snapshots: TableSnapshots,
    listTables: () => Promise<readonly string[]>,
  ) {
    this.#settings = settings
    this.#context = context
    this.#snapshots = snapshots
    this.#listTables = listTables
  }

  /** While this is true, no offset may be stored, because the signal would be lost. */
  get isPending(): boolean {
    return this.#pending.length > 0
  }

  /** Takes a new row of the signal table, whose columns are the id, the type and the data. */
  addRow([, type, data]: readonly unknown[]): void {
    if (this.#settings.list('signal.enabled.channels').some((channel) => /^source$/i.test(channel)))
      this.#pending.push({ type, data: parseJson(data) })
  }

  /** Call it before the offset after a row of the signal table is yielded. */
  async apply(): Promise<void> {
    await this.#readTopic()
    for (const { type, data, onDone } of this.#pending) {
      const problem = await this.#applySignal(type, data)
      if (problem !== null) this.#context.warn(`A signal had no effect. ${problem}`)
      onDone?.()
    }
    this.#pending.length = 0
  }

  async #applySignal(type: unknown, data: unknown): Promise<string | null> {
    const { notes } = this.#snapshots
    if (type === 'log') {
      this.#context.log('A signal of the type log has arrived.')
      return null
    }
    if (type !== 'execute-snapshot' && type !== 'stop-snapshot')
      return 'Loupe supports the types execute-snapshot, stop-snapshot and log.'
    const signal = SignalData.safeParse(data ?? {}).data
    const sources = signal?.['data-collections'] ?? []
    if (signal === undefined || (sources.length === 0 && type === 'execute-snapshot'))
      return 'Its data must be JSON like {"data-collections": ["public.orders"]}.'
    if (signal['additional-conditions']?.length || signal['additional-condition'])
      return 'Loupe reads whole tables, and does not support additional-conditions.'
    const isStop = type === 'stop-snapshot'
    const ids = isStop
      ? [...notes.entries.keys()].flatMap((key) =>
          key.startsWith(REQUEST_PREFIX) ? key.slice(REQUEST_PREFIX.length) : [],
        )
      : await this.#listTables()
    const matches = sources.map((source) => ids.filter((id) => this.#isMatch(source, id)))
    for (const id of sources.length === 0 ? ids : matches.flat())
      notes.set(REQUEST_PREFIX + id, isStop ? null : randomUUID())
    const unknownSources = sources.filter((_, index) => !isStop && matches[index]?.length === 0)
    if (unknownSources.length > 0)
      this.#context.warn(
        `A signal asks for ${unknownSources.join(', ')}, but the connector captures no such table.`,
      )
    return null
  }

  #isMatch(source: string, id: string): boolean {
    if (source.replaceAll('"', '') === id) return true
    try {
      return this.#settings.pattern('data-collections', source, 'i').test(id)
    } catch {
      return false // the warning names it
    }
  }

  async #readTopic(): Promise<void> {
    const { clock, kafka, signal } = this.#context
    const { notes } = this.#snapshots
    const topic = this.#settings.text('signal.kafka.topic')
    const isEnabled = this.#settings
      .list('signal.enabled.channels')
      .some((channel) => /^kafka$/i.test(channel))
    if (!isEnabled || clock.monotonicMs() < this.#pollAtMs) return
    this.#pollAtMs = clock.monotonicMs() + TOPIC_POLL_INTERVAL_MS
    this.#reader ??= kafka.own.compactedTopicReader({
      topic,
      isFollowing: false,
      onRecord: ({ key, value, partition, offset, timestampMs }) => {
        const noteKey = `signal/${topic}/${partition}`
        const [lastOffset = -1, lastTimeMs = 0] = notes.entries.get(noteKey)?.split(' ').map(Number) ?? []
        // A topic that was created again repeats offsets, but not times.
        if (offset <= lastOffset && timestampMs <= lastTimeMs) return
        if (key === null)
          this.#context.warn(`A signal in ${topic} had no effect, because its key must be the topic.prefix.`)
        const onDone = () => notes.set(noteKey, `${offset} ${Math.max(Number(timestampMs), lastTimeMs)}`)
        const { type, data } = fieldsOf(parseJson(String(value)))
        if (String(key) === this.#settings.text('topic.prefix')) this.#pending.push({ type, data, onDone })
        else if (this.#pending.length === 0) onDone()
      },
    })
    await this.#reader.catchUp({ signal })
  }
}

function parseJson(text: unknown): unknown {
  try {
    return typeof text === 'string' ? JSON.parse(text) : text
  } catch {
    return text // the check of its shape reports it
  }
}
