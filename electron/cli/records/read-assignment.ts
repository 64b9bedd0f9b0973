/** Prints the partitions that a group has assigned to the command, and knows the offsets that may be committed. */
import { groupBy } from '#broker/base/group-by'
import { type Caveat, withSubject } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { MemberOffset } from '#contract/groups'
import type { ReadEvent, ScanInput, WholeRecord } from '#contract/messages'
import type { ClusterCall } from '../call.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import type { Flags } from '../flags.ts'
import type { TrackedOutput } from '../terminal/tracked-output.ts'
import type { ReadProgress } from './read-records.ts'

const COMMIT_INTERVAL_MS = 1_000

export interface TopicPrinter {
  readonly input: ScanInput & { readonly includesBytes: boolean }
  readonly format: (records: readonly WholeRecord[]) => string | Buffer | Promise<string>
}

export interface GroupRead {
  readonly call: Pick<ClusterCall<Flags>, 'backend' | 'terminal'>
  readonly printers: readonly TopicPrinter[]
  readonly output: TrackedOutput
  readonly isFollowing: boolean
  /** Ends the read at its next progress event, so that all printed records can be committed. */
  readonly stop: AbortSignal
  /** The records that may still be printed. It outlasts a rebalance. */
  readonly limit: { remainingCount: number }
}

interface TopicState {
  readonly topic: string
  /** By partition: all records before this offset were passed to the output. */
  offsets: ReadonlyMap<number, number>
  /** By partition: the first record that was read, but not printed. */
  readonly unprintedOffsets: Map<number, number>
  isCaughtUp: boolean
  caveats: readonly Caveat[]
}

export class AssignmentReader {
  readonly #read: GroupRead
  readonly #topics = new Map<string, TopicState>()
  /** Oldest first. Each holds once `sentBytes` of the output have arrived. */
  #checkpoints: { readonly sentBytes: number; readonly offsets: MemberOffset[] }[] = []
  #committedAtMs = 0
  /** The topics take turns at the output. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor(read: GroupRead, starts: readonly MemberOffset[]) {
    this.#read = read
    for (const [topic, rows] of groupBy(starts, (row) => row.topic)) {
      const offsets = new Map(rows.map(({ partition, offset }) => [partition, offset]))
      this.#topics.set(topic, { topic, offsets, unprintedOffsets: new Map(), isCaughtUp: false, caveats: [] })
    }
  }

  get caveats(): Caveat[] {
    return [...this.#topics.values()].flatMap(({ caveats }) => caveats)
  }

  /** The offsets behind the records that have arrived. */
  get arrivedOffsets(): MemberOffset[] {
    const index = this.#checkpoints.findLastIndex(
      ({ sentBytes }) => sentBytes <= this.#read.output.arrivedBytes,
    )
    this.#checkpoints = this.#checkpoints.slice(Math.max(0, index))
    return index < 0 ? [] : (this.#checkpoints[0]?.offsets ?? [])
  }

  /** Ends at the end of the partitions, at the limit or after `stop`. */
  async run(commit: () => Promise<unknown>): Promise<void> {
    const { call, printers, isFollowing, limit } = this.#read
    const reportWait = createWaitReporter(call.terminal)
    const failure = new AbortController()
    const readTopic = async ({ input, format }: TopicPrinter) => {
      const state = this.#topics.get(input.topic)
      if (state === undefined) return
      const ranges = [...state.offsets].map(([partition, from]) => ({
        partition,
        from,
        to: Number.MAX_SAFE_INTEGER,
      }))
      const events = call.backend.client.messages.read(
        {
          ...input,
          from: { type: isFollowing ? 'live' : 'earliest' },
          partitions: [...state.offsets.keys()],
          ranges,
        },
        { signal: failure.signal },
      )
      const handle = async (event: ReadEvent) => {
        if (event.type === 'records') await this.#print(state, event.records, format)
        if (event.type !== 'progress') return
        reportWait(event.waitingFor)
        this.#advance(state, event)
        await this.#commitIfDue(commit)
      }
      for await (const event of events) {
        await (this.#turn = this.#turn.then(() => handle(event)))
        // Only a progress event tells how far the printed records reach.
        if (event.type === 'progress' && (limit.remainingCount === 0 || this.#read.stop.aborted)) return
      }
    }
    try {
      await Promise.all(printers.map(readTopic))
    } finally {
      failure.abort()
      await Promise.allSettled([this.#turn])
    }
  }

  /** While records wait, the reader of a pipe can be far behind. */
  async settleIfCaughtUp(): Promise<void> {
    if ([...this.#topics.values()].every(({ isCaughtUp }) => isCaughtUp)) await this.#read.output.settle()
  }

  async #print(state: TopicState, records: readonly WholeRecord[], format: TopicPrinter['format']) {
    const { stop, limit, output } = this.#read
    const count = stop.aborted ? 0 : Math.min(records.length, limit.remainingCount)
    for (const { partition, offset } of records.slice(count))
      if (!state.unprintedOffsets.has(partition)) state.unprintedOffsets.set(partition, offset)
    limit.remainingCount -= count
    if (count > 0) await output.write(await format(records.slice(0, count)))
  }

  #advance(state: TopicState, { partitions, rest, ...progress }: ReadProgress): void {
    const { call, output, isFollowing, printers } = this.#read
    const caveats = progress.caveats.map((each) =>
      printers.length > 1 ? withSubject(state.topic, each) : each,
    )
    const replaced = caveats.find(({ code }) => code === 'replaced')
    if (replaced !== undefined) throw new AppError('not-found', replaced.message)
    // A count that grows is no news.
    if (isFollowing)
      call.terminal.report(caveats.filter(({ code }) => !state.caveats.some((known) => known.code === code)))
    state.caveats = caveats
    const restOffsets = new Map(rest.map(({ partition, from }) => [partition, from]))
    const offsets = new Map(state.offsets)
    for (const { partition, toOffset, skipped } of partitions) {
      const readOffset = restOffsets.get(partition) ?? toOffset
      const offset = Math.min(
        readOffset,
        skipped?.offset ?? readOffset,
        state.unprintedOffsets.get(partition) ?? readOffset,
      )
      offsets.set(partition, Math.max(offset, offsets.get(partition) ?? 0))
    }
    state.offsets = offsets
    state.isCaughtUp = isFollowing && partitions.every(({ position, toOffset }) => position >= toOffset)
    const { sentBytes } = output
    if (this.#checkpoints.at(-1)?.sentBytes === sentBytes) this.#checkpoints.pop()
    this.#checkpoints.push({
      sentBytes,
      offsets: [...this.#topics].flatMap(([topic, each]) =>
        [...each.offsets].map(([partition, offset]) => ({ topic, partition, offset })),
      ),
    })
  }

  async #commitIfDue(commit: () => Promise<unknown>): Promise<void> {
    const { output, call } = this.#read
    if (call.terminal.signal.aborted) return
    await output.releaseIfDue()
    if (performance.now() - this.#committedAtMs < COMMIT_INTERVAL_MS) return
    await this.settleIfCaughtUp()
    await commit()
    this.#committedAtMs = performance.now()
  }
}
