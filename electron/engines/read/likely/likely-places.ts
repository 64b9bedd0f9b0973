/**
 * Decides what a search of a large topic reads before its turn: the partition of a key, the place of an id that rises, and the time
 * of a hit. Only the order of reading changes, so a wrong guess costs no result. See `docs/internals/long-reads.md`.
 */
import { setMaxListeners } from 'node:events'
import { KIB, MIB } from '#broker/base'
import type { OffsetRange } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { RecordPreview } from '#contract/kafka/messages'
import type { LikelyFirst } from '#contract/types/search-plan'
import { type AheadSource, SHARED_LINK_BYTES } from '../../cluster/index.ts'
import { countOffsets } from '../scan-ranges.ts'
import { type AheadOptions, AheadReader } from './ahead-reader.ts'
import { findSoughtId, type SoughtId } from './id-text.ts'
import { guessKeyPartitions } from './key-partitions.ts'
import { bisect, findRisingFields, type Probe } from './rising-id.ts'

export const LIKELY_SIZES = {
  /** A smaller range is soon read in its order. */
  minOffsetCount: 10_000,
  minBytes: 8 * MIB,
  /** What is read around a time in all partitions together, step by step. */
  ringBytes: [1, 4, 16, 64].map((size) => size * MIB),
  /** One fetch. */
  fetchBytes: 512 * KIB,
}
/** Where the first probes are in the largest partition. */
const PROBED_SHARES = [0, 0.5, 0.98]
const MAX_RISING_FIELDS = 2
const MAX_FOLLOWED_TIMES = 4
/** Hits in other topics that are further apart have a time of their own. */
const SAME_TIME_MS = 60_000
const NARROW_RING_COUNT = 2
/** A text with more matches is no id. */
export const MAX_ID_MATCHES = 100
/** The fetches of likely places that are on their way. They fill the link also if all go to one broker. */
const OPEN_LIMITS = { sizeBytes: 3 * SHARED_LINK_BYTES, minCount: 3, maxCount: 256 }
/** A window ends in the first batch of the next one, which has been read by then unless the window is shorter. */
const MIN_WINDOW_BATCHES = 3
const LOOKUP_TIMEOUT_MS = 8_000
/** The lowest rank is read first. Each ring around a time, and each further time, adds 1. */
const RANKS = { risingId: -1, hit: 0, key: 0.5 }

interface Task {
  readonly rank: number
  /** What has not been started. */
  readonly ranges: OffsetRange[]
  readonly isGuess?: boolean
  /** It does not go before other reads. The search has its hit, and the user may be waiting for another one. */
  readonly yieldsLink?: boolean
}

/** Offsets that are read with one fetch at a time. */
interface Window extends OffsetRange {
  readonly task: Task
  /** Of one fetch. */
  readonly sizeBytes: number
}

/** A time, and its offset in one partition if that is known. */
interface Spot {
  readonly timeMs: number
  readonly anchor?: { readonly partition: number; readonly offset: number }
}

export interface LikelyOptions extends AheadOptions {
  readonly sizes: typeof LIKELY_SIZES
  readonly onChange: () => void
}

export class LikelyPlaces {
  readonly #options: LikelyOptions
  readonly #wish: LikelyFirst
  readonly #reader: AheadReader
  readonly #link: AheadSource | undefined
  readonly #controller = new AbortController()
  #tasks: Task[] = []
  /** The hits that have not been followed yet. */
  readonly #hits: Spot[]
  /** Each time that was followed, with its second ring. */
  readonly #followed: { readonly timeMs: number; readonly ring: readonly OffsetRange[] }[] = []
  #matchCount = 0
  #isId = false
  #isStopped = false
  #isLocating = false
  #lookupCount = 0
  readonly #windows = new Set<Window>()
  #failure: { readonly error: unknown } | null = null

  private constructor(options: LikelyOptions, wish: LikelyFirst) {
    const signal = AbortSignal.any([options.signal, this.#controller.signal])
    setMaxListeners(0, signal) // one for each open fetch
    this.#options = { ...options, signal }
    this.#wish = wish
    this.#link = options.client.aheadOf?.(options.input.topic)
    this.#reader = new AheadReader(this.#options)
    this.#hits = (wish.timesMs ?? []).map((timeMs) => ({ timeMs }))
  }

  /** Returns null if the search has nothing to guess. */
  static start(options: LikelyOptions): LikelyPlaces | null {
    const { input, run, plan, sizes } = options
    const sought = findSoughtId(input.filters)
    const isSmall = countOffsets([...plan.ranges, ...plan.deferredRanges]) < sizes.minOffsetCount
    // A sample has the input of its search, but wants only the newest records.
    const isSample = input.ignoresTransactions === true
    if (
      !input.likelyFirst ||
      input.from.type === 'live' ||
      isSample ||
      sought === null ||
      isSmall ||
      !run.canReadAhead
    )
      return null
    const places = new LikelyPlaces(options, input.likelyFirst)
    places.#lookUp(() => places.#guess(sought))
    places.#link?.reserveLink(true)
    return places
  }

  /** True while the search looks for an id, whose few hits are wanted at once. */
  get #isSeekingId(): boolean {
    return this.#isId && this.#matchCount <= MAX_ID_MATCHES
  }

  get isBusy(): boolean {
    return this.#isWorking && this.#reader.ranges.some((range) => this.#reader.listUnread(range).length > 0)
  }

  get #isWorking(): boolean {
    const hasWork = this.#tasks.length > 0 || (this.#isSeekingId && this.#hits.length > 0)
    return this.#windows.size + this.#lookupCount > 0 || (hasWork && !this.#isStopped)
  }

  get #hasRoom(): boolean {
    const { sizeBytes, minCount, maxCount } = OPEN_LIMITS
    const { size } = this.#windows
    const openBytes = [...this.#windows].reduce((sum, window) => sum + window.sizeBytes, 0)
    return size < minCount || (size < maxCount && openBytes < sizeBytes)
  }

  /** The hits of the scan's other topics tell only a time. */
  noteHits(rows: readonly RecordPreview[]): void {
    this.#matchCount += rows.length
    if (this.#matchCount > MAX_ID_MATCHES) return
    const ownTopic = this.#options.input.topic
    for (const { topic = ownTopic, timestampMs, partition, offset } of rows) {
      const timeMs = Number(timestampMs)
      if (timeMs >= 0)
        this.#hits.push(topic === ownTopic ? { timeMs, anchor: { partition, offset } } : { timeMs })
    }
  }

  /** Starts the fetches that are due. The scan calls it in each turn, so a paused scan starts none. */
  advance(): void {
    if (this.#failure !== null) throw this.#failure.error
    const { input, run } = this.#options
    const { scanned, matched } = run.aheadCounts
    if (
      scanned >= (input.readLimit ?? Number.POSITIVE_INFINITY) ||
      matched >= Math.max(input.limit, MAX_ID_MATCHES)
    )
      this.stop()
    if (!this.#isStopped && this.#lookupCount === 0) this.#followNextHit()
    // The probes of a bisection follow each other, so they must not wait behind other fetches.
    while (!(this.#isStopped || this.#isLocating) && this.#hasRoom) {
      const window = this.#takeWindow()
      if (window === null) break
      this.#read(window)
    }
    this.#link?.reserveLink(this.#isWorking)
  }

  /** Starts no further fetch. */
  stop(): void {
    this.#isStopped = true
  }

  /** Also drops the open fetches, so that the result of the scan no longer changes. */
  close(): void {
    this.stop()
    this.#controller.abort(new KafkaError('NETWORK_EXCEPTION', 'The search has ended'))
    this.#link?.reserveLink(false)
  }

  async #guess(sought: SoughtId): Promise<void> {
    const { sizes, input } = this.#options
    const reader = this.#reader
    const { partitioner = 'auto', isBrief } = this.#wish
    const [range] = reader.ranges.toSorted((left, right) => countOffsets([right]) - countOffsets([left]))
    if (range === undefined) return
    const shares = isBrief ? PROBED_SHARES.slice(-1) : PROBED_SHARES
    const known = await Promise.all(
      shares.map((share) => reader.probe(range, Math.floor(range.from + share * (range.to - range.from)))),
    )
    if (countOffsets(reader.ranges) * reader.sizes.offsetBytes < sizes.minBytes) return this.stop()
    const probes = known.map(({ samples }) => samples)
    const keyPartitions =
      partitioner === 'any' || isBrief
        ? []
        : guessKeyPartitions(sought, {
            probes: input.order === 'newest' ? probes.toReversed() : probes,
            partition: range.partition,
            partitionCount: reader.partitionCount,
            partitioner: partitioner === 'auto' ? undefined : partitioner,
          })
    const keyRanges = keyPartitions.flatMap((each) =>
      reader.ranges.filter(({ partition }) => partition === each),
    )
    this.#isId = keyPartitions.length > 0 || /[\d@]/.test(sought.text) || this.#wish.timesMs !== undefined
    this.#addTask({ rank: RANKS.key, ranges: keyRanges })
    const probe = async (offset: number): Promise<Probe | null> =>
      this.#isStopped ? null : reader.probe(range, offset)
    for (const field of findRisingFields(sought.text, probes).slice(0, MAX_RISING_FIELDS)) {
      this.#isLocating = true
      const place = await bisect(field, { range, known, probe })
      if (place === null) break
      const anchor = { partition: range.partition, offset: Math.round(place.offset) }
      const rings = await this.#findRings({ timeMs: place.timeMs, anchor })
      // If the id is also the key, its record is in the key's partition.
      const isKeyPartition = ({ partition }: OffsetRange) => Number(keyPartitions.includes(partition))
      for (const [index, ranges] of rings.entries()) {
        ranges.sort((left, right) => isKeyPartition(right) - isKeyPartition(left))
        this.#addTask({ rank: RANKS.risingId + index, ranges, isGuess: true })
      }
      this.#isLocating = false
      this.#options.onChange()
    }
  }

  #followNextHit(): void {
    const isFollowed = ({ timeMs, anchor }: Spot) =>
      this.#followed.some((known) =>
        anchor === undefined
          ? Math.abs(known.timeMs - timeMs) <= SAME_TIME_MS
          : known.ring.some(
              ({ partition, from, to }) =>
                partition === anchor.partition && from <= anchor.offset && anchor.offset < to,
            ),
      )
    if (!this.#isSeekingId) return
    const hits = this.#hits.splice(0).filter((hit) => !isFollowed(hit))
    const [hit] = hits
    if (hit === undefined || this.#followed.length >= MAX_FOLLOWED_TIMES) return
    this.#hits.push(...hits.slice(1))
    this.#lookUp(async () => {
      const rings = await this.#findRings(hit)
      // A hit knows the place better than a guess.
      if (hit.anchor) this.#tasks = this.#tasks.filter(({ isGuess, rank }) => !isGuess || rank <= RANKS.hit)
      for (const [index, ranges] of rings
        .slice(0, this.#wish.isBrief ? NARROW_RING_COUNT : undefined)
        .entries()) {
        const rank = RANKS.hit + this.#followed.length + index
        const yieldsLink = hit.anchor !== undefined && index >= NARROW_RING_COUNT
        this.#addTask({ rank, ranges: [...ranges], yieldsLink })
      }
      this.#followed.push({ timeMs: hit.timeMs, ring: rings[1] ?? rings[0] ?? [] })
    })
  }

  /** Returns the ranges around a time in all partitions, from narrow to wide. */
  async #findRings({ timeMs, anchor }: Spot): Promise<OffsetRange[][]> {
    const { client, input, sizes, signal } = this.#options
    const { ranges } = this.#reader
    const timestampMs = Math.max(0, Math.round(timeMs))
    const listed = await client.admin.listOffsets(
      ranges.map(({ partition }) => ({ topic: input.topic, partition, timestampMs })),
      { signal, timeoutMs: LOOKUP_TIMEOUT_MS },
    )
    const centers = ranges.flatMap((range, index) => {
      const { error, offset = -1 } = listed[index] ?? {}
      const center = offset < 0 ? range.to : Math.min(range.to, Math.max(range.from, offset))
      return error === null ? { ...range, center, size: range.to - range.from } : []
    })
    // Kafka finds the first record at or after a time. If timestamps are out of order, all partitions are off about as far.
    const own = centers.find(({ partition }) => partition === anchor?.partition)
    const shift = own && anchor ? (anchor.offset - own.center) / own.size : 0
    const totalBytes = countOffsets(ranges) * this.#reader.sizes.offsetBytes
    // In a range that fits into the widest ring, the cursors come almost as soon, and both would fetch the same batches.
    const worthwhile = sizes.ringBytes.slice(0, totalBytes <= Math.max(...sizes.ringBytes) ? 1 : undefined)
    return worthwhile.map((ringBytes) =>
      centers.map(({ partition, from, to, center, size }) => {
        const radius = 1 + (size * ringBytes) / totalBytes / 2
        const middle = Math.min(to, Math.max(from, center + shift * size))
        return {
          partition,
          from: Math.max(from, Math.floor(middle - radius)),
          to: Math.min(to, Math.ceil(middle + radius)),
        }
      }),
    )
  }

  #addTask(task: Task): void {
    this.#tasks = [...this.#tasks, task].sort((left, right) => left.rank - right.rank)
  }

  /** Takes the next offsets of the best task, from the end at which the search starts. */
  #takeWindow(): Window | null {
    const { offsetBytes, batchBytes } = this.#reader.sizes
    const { fetchBytes } = this.#options.sizes
    const count = Math.ceil(Math.max(fetchBytes, MIN_WINDOW_BATCHES * batchBytes) / offsetBytes)
    const isBackward = this.#options.input.order === 'newest'
    for (let [task] = this.#tasks; task !== undefined; [task] = this.#tasks) {
      // The rings around a time can lie in one batch, which only one of them should fetch.
      const next = task.ranges[0]?.partition
      if ([...this.#windows].some((open) => open.task !== task && open.partition === next)) return null
      const range = task.ranges.shift()
      if (range === undefined) this.#tasks.shift()
      const unread = range && this.#reader.listUnread(range).at(isBackward ? -1 : 0)
      if (range === undefined || unread === undefined) continue
      const window = isBackward
        ? { ...unread, from: Math.max(unread.from, unread.to - count) }
        : { ...unread, to: Math.min(unread.to, unread.from + count) }
      task.ranges.unshift(isBackward ? { ...range, to: window.from } : { ...range, from: window.to })
      const sizeBytes = Math.max(batchBytes, Math.min(fetchBytes, countOffsets([window]) * offsetBytes))
      return { ...window, task, sizeBytes }
    }
    return null
  }

  #read(window: Window): void {
    const { fetchBytes } = this.#options.sizes
    const isUrgent = () => !(window.task.yieldsLink && this.#link?.sharesLink())
    this.#windows.add(window)
    void this.#settle(async () => {
      while (!this.#isStopped && (await this.#reader.readNext(window, fetchBytes, isUrgent())))
        this.#options.onChange()
    }).then(() => {
      this.#windows.delete(window)
      this.#options.onChange()
    })
  }

  #lookUp(work: () => Promise<void>): void {
    this.#lookupCount += 1
    void this.#settle(work).then(() => {
      this.#lookupCount -= 1
      this.#isLocating = false
      this.#options.onChange()
    })
  }

  async #settle(work: () => Promise<void>): Promise<void> {
    try {
      await work()
    } catch (error) {
      this.stop()
      // The cursors read what a failed fetch has left, and report it if they fail too.
      if (!(error instanceof KafkaError || this.#options.signal.aborted)) this.#failure ??= { error }
    }
  }
}
