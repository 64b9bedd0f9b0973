/** Prints the partitions that a group has assigned to the command, and knows the offsets that may be committed. */
import { partitionKey } from '#broker/base'
import type { Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { MemberOffset } from '#contract/kafka/groups'
import type { TopicsScan, WholeRecord } from '#contract/kafka/messages'
import type { ClusterCall } from '../call.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import type { Flags } from '../flags.ts'
import type { TrackedOutput } from '../terminal/tracked-output.ts'
import type { ReadProgress } from './read-records.ts'
import { createTailReporter } from './tail-reporter.ts'

const COMMIT_INTERVAL_MS = 1_000

export interface GroupPrinter {
  readonly input: TopicsScan & { readonly includesBytes: boolean }
  readonly format: (records: readonly WholeRecord[]) => string | Buffer | Promise<string>
}

export interface GroupRead {
  readonly call: Pick<ClusterCall<Flags>, 'backend' | 'terminal'>
  readonly printer: GroupPrinter
  readonly output: TrackedOutput
  readonly isFollowing: boolean
  /** Ends the read at its next progress event, so that all printed records can be committed. */
  readonly stop: AbortSignal
  /** The records that may still be printed. It outlasts a rebalance. */
  readonly limit: { remainingCount: number }
}

export class AssignmentReader {
  caveats: readonly Caveat[] = []
  readonly #read: GroupRead
  /** By partition: all records before this offset were passed to the output. */
  readonly #offsets: Map<string, MemberOffset>
  /** By partition: the first record that was read, but not printed. */
  readonly #unprintedOffsets = new Map<string, number>()
  #isCaughtUp: boolean
  /** Oldest first. Each holds once `sentBytes` of the output have arrived. */
  #checkpoints: { readonly sentBytes: number; readonly offsets: MemberOffset[] }[] = []
  #committedAtMs = 0

  constructor(read: GroupRead, starts: readonly MemberOffset[]) {
    this.#read = read
    this.#offsets = new Map(starts.map((start) => [partitionKey(start), start]))
    this.#isCaughtUp = starts.length === 0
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
    const { call, printer, isFollowing, limit, stop } = this.#read
    const starts = [...this.#offsets.values()]
    if (starts.length === 0) return
    const startsByTopic = Map.groupBy(starts, ({ topic }) => topic)
    const topics = printer.input.topics.flatMap((entry) => {
      const partitions = startsByTopic.get(entry.topic)?.map(({ partition }) => partition)
      return partitions === undefined ? [] : { ...entry, partitions }
    })
    const reportTail = createTailReporter(call.terminal, {
      print: (caveat) => call.terminal.report([caveat]),
    })
    const reportWait = createWaitReporter(call.terminal)
    const events = call.backend.client.messages.read({
      ...printer.input,
      topics,
      from: { type: isFollowing ? 'live' : 'earliest' },
      ranges: starts.map(({ topic, partition, offset }) => ({
        topic,
        partition,
        from: offset,
        to: Number.MAX_SAFE_INTEGER,
      })),
    })
    for await (const event of events) {
      if (event.type === 'records') await this.#print(event.records)
      if (event.type !== 'progress') continue
      this.#advance(event)
      if (isFollowing) reportTail(event)
      else reportWait(event.waitingFor)
      await this.#commitIfDue(commit)
      // Only a progress event tells how far the printed records reach.
      if (limit.remainingCount === 0 || stop.aborted) return
    }
  }

  /** While records wait, the reader of a pipe can be far behind. */
  async settleIfCaughtUp(): Promise<void> {
    if (this.#isCaughtUp) await this.#read.output.settle(COMMIT_INTERVAL_MS)
  }

  #toKey({ topic, partition }: Pick<WholeRecord, 'topic' | 'partition'>): string {
    return partitionKey({ topic: topic ?? this.#read.printer.input.topics[0]?.topic ?? '', partition })
  }

  async #print(records: readonly WholeRecord[]) {
    const { stop, limit, output, printer } = this.#read
    const count = stop.aborted ? 0 : Math.min(records.length, limit.remainingCount)
    for (const record of records.slice(count))
      if (!this.#unprintedOffsets.has(this.#toKey(record)))
        this.#unprintedOffsets.set(this.#toKey(record), record.offset)
    limit.remainingCount -= count
    if (count > 0) await output.write(await printer.format(records.slice(0, count)))
  }

  #advance({ partitions, rest, caveats }: ReadProgress): void {
    const { output, isFollowing } = this.#read
    const replaced = caveats.find(({ code }) => code === 'replaced')
    if (replaced !== undefined) throw new AppError('not-found', replaced.message)
    // The offsets that would be committed belong to records that no longer exist.
    if (caveats.some(({ code }) => code === 'truncated')) {
      this.#checkpoints = []
      throw new AppError(
        'not-found',
        "A log was truncated or restored during the read. Run the command again to continue at the group's current offsets.",
      )
    }
    this.caveats = caveats
    const restOffsets = new Map(rest.map((range) => [this.#toKey(range), range.from]))
    for (const progress of partitions) {
      const key = this.#toKey(progress)
      const known = this.#offsets.get(key)
      const readOffset = restOffsets.get(key) ?? progress.toOffset
      const offset = Math.min(
        readOffset,
        progress.skipped?.offset ?? readOffset,
        this.#unprintedOffsets.get(key) ?? readOffset,
      )
      if (known !== undefined && offset > known.offset) this.#offsets.set(key, { ...known, offset })
    }
    this.#isCaughtUp = isFollowing && partitions.every(({ position, toOffset }) => position >= toOffset)
    const { sentBytes } = output
    if (this.#checkpoints.at(-1)?.sentBytes === sentBytes) this.#checkpoints.pop()
    this.#checkpoints.push({ sentBytes, offsets: [...this.#offsets.values()] })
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
