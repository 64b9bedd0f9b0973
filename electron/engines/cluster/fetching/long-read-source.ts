/**
 * The source of one long read: a search, a trace's search of one topic, an export or a query. It takes batches from the app's store
 * if it can, fetches no more than the rest, and shares its requests with the other reads of its client.
 */
import { setMaxListeners } from 'node:events'
import { assert, type Clock, KIB } from '#broker/base'
import {
  DEFAULT_CALL_TIMEOUT_MS,
  type FetchedPartition,
  type KafkaClient,
  type RecordSource,
} from '#broker/client'
import { type BatchHeader, isBatchComplete, KafkaError, splitBatches } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { type BatchRun, toBatchRun, toBuffer } from './batch-run.ts'
import type { KeptPlace } from './batch-store.ts'
import { FetchPipeline, type FetchTarget, type PartitionFetch } from './fetch-pipeline.ts'
import { FetchSizes, ONE_BATCH } from './fetch-sizes.ts'
import { GatheredLookups, type LookupClient } from './gathered-lookups.ts'
import { confirmNewestBatch, MAX_COMPARED_BYTES } from './kept-partition.ts'
import { LinkShare, RemoteLinks, SHARED_LINK_BYTES } from './link-share.ts'
import { connectToStore, type StoreAddress, type StoreCall } from './store-channel.ts'

/** A read that is paused or takes long asks again after this time whether the kept batches are true. */
const CHECK_MAX_AGE_MS = 30_000
/** For less, the check costs as much as the batches. */
const MIN_KEPT_BYTES = 32 * KIB
/** So many fetches of a topic are sent before the size of its batches is known. Each can end inside its first batch. */
const MAX_BLIND_FETCHES = 12

type Client = LookupClient & Pick<RecordSource, 'fetchBatches'>
type Fetch = Omit<PartitionFetch, 'expectedBytes'>

/** Fetches for the likely places of a search, which go before all others. */
export interface AheadSource extends Pick<RecordSource, 'fetchBatches'> {
  /** Call it several times a second while such fetches are due, and with false after them. */
  reserveLink(isWanted: boolean): void
  /** True while another read waits for the link or uses it. */
  sharesLink(): boolean
}

interface SharedParts {
  readonly link: LinkShare
  readonly pipeline: FetchPipeline
  readonly lookups: GatheredLookups
  readonly sizes: FetchSizes
  /** The fetches of all reads that have been asked for and not answered. */
  openCount: number
}

/** Proves that the store has no outdated batch of a partition. */
interface Check {
  readonly place: KeptPlace
  readonly checkedAtMs: number
  /** The offsets of the log. Null while the store has no batch for this read. */
  log: Omit<FetchedPartition, 'records' | 'abortedTransactions'> | null
  /** The store has no room for batches before this offset. */
  keepsFrom: number
}

interface LongReadOptions {
  readonly clock: Clock
  readonly store: StoreAddress | undefined
  /** If true, the read yields to a newer search on another remote connection. */
  readonly isRemote?: boolean
}

const partsByClient = new WeakMap<Client, SharedParts>()
/** A thread has one clock. */
const remoteLinksByClock = new WeakMap<Clock, RemoteLinks>()

/** Returns the source of a forward read. Only a remote cluster gains from requests that follow each other without waiting. */
export function openLongRead(client: KafkaClient, store: StoreAddress | undefined): RecordSource {
  return store === undefined && client.linkPace === null
    ? client
    : new LongReadSource(client, { clock: systemRuntime.clock, store })
}

export class LongReadSource implements RecordSource {
  readonly combinesFetches = true
  readonly metadata: RecordSource['metadata']
  readonly admin: RecordSource['admin']
  /** The bytes of records that have come from the cluster. */
  fetchedBytes = 0
  readonly #parts: SharedParts
  readonly #remoteLinks: RemoteLinks
  /** Null for a local cluster. */
  readonly #readNumber: number | null
  readonly #clock: Clock
  readonly #store: { readonly call: StoreCall; readonly scopeId: string } | null
  /** By partition. */
  readonly #checks = new Map<number, Check>()
  #comparedBytes = 0
  #policy: { readonly isNeverCompacted: Promise<boolean>; readonly askedAtMs: number } | null = null
  /** They wait until the read has fetched `MIN_KEPT_BYTES`. */
  #newRuns: { readonly check: Check; readonly run: BatchRun }[] = []
  readonly #blindFetches: Promise<unknown>[] = []
  /** The fetches that have been asked for and not answered. */
  #openCount = 0

  /** One source reads one topic. */
  constructor(client: Client, { clock, store, isRemote }: LongReadOptions) {
    const remoteLinks = remoteLinksByClock.get(clock) ?? new RemoteLinks()
    remoteLinksByClock.set(clock, remoteLinks)
    const link = partsByClient.get(client)?.link ?? new LinkShare(clock)
    this.#remoteLinks = remoteLinks
    this.#readNumber = isRemote ? remoteLinks.addRead(link) : null
    this.#parts = partsByClient.get(client) ?? {
      pipeline: new FetchPipeline(client, clock, () => remoteLinks.findLeader(link)),
      lookups: new GatheredLookups(client, clock),
      sizes: new FetchSizes(),
      link,
      openCount: 0,
    }
    partsByClient.set(client, this.#parts)
    this.metadata = this.#parts.lookups.metadata
    this.admin = { listOffsets: this.#parts.lookups.listOffsets }
    this.#clock = clock
    this.#store = store ? { call: connectToStore(store.channelName, clock), scopeId: store.scopeId } : null
  }

  readonly fetchBatches: RecordSource['fetchBatches'] = (query) => this.#fetchPartition(query, false)

  readonly ahead: AheadSource = {
    fetchBatches: (query) => this.#fetchPartition(query, true),
    reserveLink: (isWanted) => {
      const { link } = this.#parts
      if (this.#readNumber !== null)
        this.#remoteLinks.noteReservation(this.#readNumber, isWanted ? link : null)
      link.reserve(this, isWanted)
    },
    sharesLink: () => this.#parts.openCount > this.#openCount,
  }

  async #fetchPartition(query: Parameters<RecordSource['fetchBatches']>[0], isUrgent: boolean) {
    const { broker, isolation, maxWaitMs, signal, timeoutMs = DEFAULT_CALL_TIMEOUT_MS, partitions } = query
    const [target] = partitions
    assert(partitions.length === 1 && target !== undefined, 'a reader fetches each partition alone')
    assert(signal !== undefined, 'a reader can be closed')
    setMaxListeners(0, signal) // one for each partition
    const fetch = { broker, target, isolation, maxWaitMs, signal, timeoutMs, isUrgent }
    this.#openCount += 1
    this.#parts.openCount += 1
    try {
      const response = await this.#takeOrFetch(fetch)
      if (response?.error) this.#checks.delete(target.partition)
      return response === null ? [] : [response]
    } catch (error) {
      this.#checks.delete(target.partition) // the broker can come back with another log
      throw error
    } finally {
      this.#openCount -= 1
      this.#parts.openCount -= 1
    }
  }

  async #takeOrFetch(fetch: Fetch): Promise<FetchedPartition | null> {
    const { fetchOffset, endOffset = Number.POSITIVE_INFINITY, maxBytes } = fetch.target
    const check = await this.#check(fetch)
    if (check === 'throttled') return null
    const log = check?.log
    const kept =
      check && log && fetchOffset >= log.logStartOffset
        ? await this.#store?.call('take', check.place, { from: fetchOffset, to: endOffset, maxBytes })
        : undefined
    if (log && typeof kept === 'object') {
      return {
        ...log,
        highWatermark: Math.max(log.highWatermark, kept.to),
        lastStableOffset: Math.max(log.lastStableOffset, kept.to),
        abortedTransactions: kept.abortedBatches,
        records: toBuffer(kept),
      }
    }
    const target = {
      ...fetch.target,
      endOffset: Math.min(endOffset, typeof kept === 'number' ? kept : endOffset),
    }
    const response = await this.#fetchRange({ ...fetch, target })
    if (response?.error !== null) return response
    const batches = listWholeBatches(response)
    // Only a committed fetch lists the aborted transactions.
    if (check !== null && fetch.isolation === 'readCommitted' && fetchOffset >= check.keepsFrom)
      this.#keep(check, { response, batches, fetch })
    return response
  }

  async #fetchRange(fetch: Fetch): Promise<FetchedPartition | null> {
    const { sizes, link } = this.#parts
    const { target, isUrgent = false } = fetch
    const start = (isRetry: boolean) => {
      const limitBytes = Math.min(target.maxBytes, link.isReserved ? SHARED_LINK_BYTES : target.maxBytes)
      const { maxBytes, expectedBytes } = sizes.estimate({ ...target, maxBytes: limitBytes }, this.#openCount)
      const isFirst = isRetry || maxBytes === ONE_BATCH || (isUrgent && !sizes.knows(target))
      const result = this.#fetch({ ...fetch, target: { ...target, maxBytes }, expectedBytes, isFirst })
      return { expectedBytes, result }
    }
    const send = async (isRetry: boolean) => {
      const response = await link.send(() => start(isRetry), isUrgent)
      if (response?.error === null) sizes.note(response, listWholeBatches(response))
      return response
    }
    const isBlind = !sizes.knows(target)
    if (isBlind && this.#blindFetches.length >= MAX_BLIND_FETCHES) await Promise.race(this.#blindFetches)
    const whenAnswered = send(false)
    if (isBlind && this.#blindFetches.length < MAX_BLIND_FETCHES)
      this.#blindFetches.push(Promise.allSettled([whenAnswered]).then(() => {}))
    const response = await whenAnswered
    if (response?.error !== null || isBatchComplete(response.records, 0)) return response
    const endOffset = fetch.isolation === 'readCommitted' ? response.lastStableOffset : response.highWatermark
    return fetch.target.fetchOffset < endOffset || endOffset < 0 ? send(true) : response
  }

  readonly #fetch: FetchPipeline['fetch'] = async (fetch) => {
    const response = await this.#parts.pipeline.fetch(fetch)
    this.fetchedBytes += response?.records.length ?? 0
    return response
  }

  /** Returns null if the batches of this partition cannot be kept. */
  async #check(fetch: Fetch): Promise<Check | 'throttled' | null> {
    const place = this.#findPlace(fetch.target)
    if (this.#store === null || place === null) return null
    const checkedAtMs = this.#clock.monotonicMs()
    const known = this.#checks.get(place.partition)
    if (known?.place.leaderEpoch === place.leaderEpoch && checkedAtMs - known.checkedAtMs < CHECK_MAX_AGE_MS)
      return known
    const { call } = this.#store
    const check: Check = { place, checkedAtMs, log: null, keepsFrom: 0 }
    const newest = await call('findNewest', place)
    if (newest !== null) {
      const isCompared = this.#comparedBytes + newest.sizeBytes <= MAX_COMPARED_BYTES
      if (isCompared) this.#comparedBytes += newest.sizeBytes
      const [response, isNeverCompacted] = await Promise.all([
        confirmNewestBatch(newest, {
          lookups: this.#parts.lookups,
          send: this.#fetch,
          base: fetch,
          isCompared,
        }),
        this.#isNeverCompacted(fetch),
      ])
      if (response === 'throttled') return response
      if (response !== 'outdated' && isNeverCompacted && response.logStartOffset >= 0)
        check.log = toLog(response)
      await call('forgetBefore', place, check.log?.logStartOffset ?? Number.POSITIVE_INFINITY)
    }
    this.#checks.set(place.partition, check)
    return check
  }

  #findPlace({ topic, topicId, partition, leaderEpoch = -1 }: FetchTarget): KeptPlace | null {
    if (this.#store === null || typeof topicId !== 'string' || leaderEpoch < 0) return null
    return { scopeId: this.#store.scopeId, topic, topicId, partition, leaderEpoch }
  }

  #isNeverCompacted({ target }: Fetch): Promise<boolean> {
    const askedAtMs = this.#clock.monotonicMs()
    if (this.#policy === null || askedAtMs - this.#policy.askedAtMs >= CHECK_MAX_AGE_MS) {
      const isNeverCompacted = this.#parts.lookups.isNeverCompacted(target.topic).catch(toFalse)
      this.#policy = { isNeverCompacted, askedAtMs }
    }
    return this.#policy.isNeverCompacted
  }

  /** Does not hold up the read. */
  #keep(
    check: Check,
    fetched: { response: FetchedPartition; batches: readonly BatchHeader[]; fetch: Fetch },
  ): void {
    const { response, batches, fetch } = fetched
    const run = orNull(() => toBatchRun(response, batches, fetch.target.fetchOffset))
    if (run !== null) this.#newRuns.push({ check, run })
    if (this.fetchedBytes < MIN_KEPT_BYTES && this.#policy === null) return
    const newRuns = this.#newRuns.splice(0)
    void this.#isNeverCompacted(fetch).then(async (isNeverCompacted) => {
      if (!isNeverCompacted) check.keepsFrom = Number.POSITIVE_INFINITY
      else check.log ??= toLog(response)
      for (const each of isNeverCompacted ? newRuns : [])
        void this.#store
          ?.call('put', each.check.place, each.run)
          .catch(toFalse)
          .then((isKept) => isKept || (each.check.keepsFrom = Math.max(each.check.keepsFrom, each.run.to)))
    })
  }
}

function toLog({ records: _records, abortedTransactions: _aborted, ...log }: FetchedPartition): Check['log'] {
  return log
}

/** Returns none for a damaged header or an old format. The reader reports the one, and reads the other. */
export function listWholeBatches({ records }: FetchedPartition): readonly BatchHeader[] {
  return orNull(() => splitBatches(records, 'tolerant')) ?? []
}

function orNull<Result>(decode: () => Result): Result | null {
  try {
    return decode()
  } catch (error) {
    toFalse(error)
    return null
  }
}

/** Batches that cannot be kept are only fetched again. */
function toFalse(error: unknown): false {
  if (error instanceof KafkaError) return false
  throw error
}
