/**
 * Keeps the last answer of each source of a page, so that a slow or dead one cannot hold up the others. A source is
 * read only when a page asks for it.
 */

import { type Clock, describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { type Caveat, toFailureCaveat, type WithCaveats } from '#contract/caveat'

/** How long a call waits for a source. The read continues, and a later call gets its answer. */
const MAX_WAIT_MS = 600
const READ_TIMEOUT_MS = 30_000
/** An answer is dropped if no page has asked for it this long. */
const MAX_UNUSED_MS = 60_000

interface Entry<Value> {
  value: Value | null
  caveats: readonly Caveat[]
  readAtMs: number | null
  round: number | undefined
  usedAtMs: number
  pendingRead: Promise<void> | null
}

export class SlowSources<Value> {
  readonly #entries = new Map<string, Entry<Value>>()
  readonly #clock: Clock
  readonly #signal: AbortSignal
  readonly #maxAgeMs: number
  readonly #maxUnusedMs: number

  constructor(options: {
    readonly clock: Clock
    readonly signal: AbortSignal
    readonly maxAgeMs: number
    readonly maxUnusedMs?: number
  }) {
    this.#clock = options.clock
    this.#signal = options.signal
    this.#maxAgeMs = options.maxAgeMs
    this.#maxUnusedMs = options.maxUnusedMs ?? MAX_UNUSED_MS
  }

  /**
   * `what` starts the sentence about a failure, for example `Connectors`. A source with a `round` is read only once in
   * that round. The limit of the wait starts after `otherRead`, which the caller makes at the same time. Never rejects.
   */
  async get(
    {
      key,
      what,
      round,
      otherRead,
    }: {
      readonly key: string
      readonly what: string
      readonly round?: number | undefined
      readonly otherRead?: Promise<unknown>
    },
    read: (signal: AbortSignal) => Promise<WithCaveats<Value>>,
  ): Promise<WithCaveats<Value | null> & { readonly isLoading: boolean }> {
    const nowMs = this.#clock.monotonicMs()
    for (const [each, { usedAtMs }] of this.#entries)
      if (nowMs - usedAtMs > this.#maxUnusedMs) this.#entries.delete(each)
    const entry = this.#entries.get(key) ?? {
      value: null,
      caveats: [],
      readAtMs: null,
      round,
      usedAtMs: nowMs,
      pendingRead: null,
    }
    this.#entries.set(key, entry)
    entry.usedAtMs = nowMs
    const isOld =
      nowMs - (entry.readAtMs ?? 0) >= this.#maxAgeMs && (round === undefined || round !== entry.round)
    if (entry.pendingRead === null && (entry.readAtMs === null || isOld)) {
      entry.round = round
      const pendingRead = this.#refresh(entry, what, read)
      entry.pendingRead = pendingRead
      // The caller reports the failure of its own read.
      if (otherRead !== undefined) await Promise.race([pendingRead, otherRead.catch(() => {})])
      await new Promise<void>(
        (resolve) => void pendingRead.then(this.#clock.after(MAX_WAIT_MS, resolve)).then(resolve),
      )
    }
    return { value: entry.value, caveats: entry.caveats, isLoading: entry.readAtMs === null }
  }

  async #refresh(
    entry: Entry<Value>,
    what: string,
    read: (signal: AbortSignal) => Promise<WithCaveats<Value>>,
  ): Promise<void> {
    try {
      Object.assign(entry, await read(AbortSignal.any([this.#signal, AbortSignal.timeout(READ_TIMEOUT_MS)])))
    } catch (error) {
      const message = `${what} are ${entry.value === null ? 'missing' : 'out of date'}: ${asSentence(describeError(error))}`
      entry.caveats = [toFailureCaveat(error, message)]
    }
    entry.readAtMs = this.#clock.monotonicMs()
    entry.pendingRead = null
  }
}
