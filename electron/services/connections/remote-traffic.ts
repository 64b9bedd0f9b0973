/** Adds up the traffic that all threads have with one remote cluster, and passes orders to their links. */
import { randomUUID } from 'node:crypto'
import type { Clock } from '#broker/base'
import type { ConnectionTraffic, TrafficCount, TrafficPurpose } from '#contract/types/traffic'
import { addTraffic, Link, type LinkOrder, openLinkChannel } from '../../engines/cluster/index.ts'

const MINUTE_SECONDS = 60
const NONE: TrafficCount = { requestCount: 0, sizeBytes: 0 }

export class RemoteTraffic {
  readonly linkId = randomUUID()
  /** See `ClusterAddress`. */
  loginId = randomUUID()
  /** The link of the main thread. */
  readonly link: Link
  readonly #clock: Clock
  readonly #sinceMs: number
  readonly #channel: ReturnType<typeof openLinkChannel>
  /** The last minute, oldest first. */
  readonly #countsBySecond = new Map<number, Map<TrafficPurpose, TrafficCount>>()
  /** The number of visible windows that show the connection. Null before the first. */
  #windowCount: number | null = null
  #total = NONE
  #sample: ConnectionTraffic['sample'] = null

  constructor(clock: Clock) {
    this.#clock = clock
    this.#sinceMs = Math.round(clock.nowMs())
    this.link = new Link(
      clock,
      (purpose, count) => this.#count(purpose, count),
      (change) => this.#channel.post({ changes: [change], loginId: this.loginId }),
    )
    this.#channel = openLinkChannel(this.linkId, (message) => {
      if ('traffic' in message) for (const [purpose, count] of message.traffic) this.#count(purpose, count)
      else if ('changes' in message && message.loginId === this.loginId)
        for (const change of message.changes) this.link.brokers.apply(change)
      else if ('isNew' in message) {
        this.#channel.post({ silenceMs: this.link.silenceMs })
        this.#channel.post({ changes: this.link.brokers.listChanges(), loginId: this.loginId })
      }
    })
  }

  /** Starts afresh with other settings. A thread whose password was refused keeps that refusal. */
  renewLogin(): void {
    this.loginId = randomUUID()
    this.link.brokers.clear()
  }

  get isShown(): boolean {
    return (this.#windowCount ?? 0) > 0
  }

  get isHidden(): boolean {
    return this.#windowCount === 0
  }

  /** Counts a window until the returned function is called. */
  show(): () => void {
    this.#windowCount = (this.#windowCount ?? 0) + 1
    return () => void (this.#windowCount = (this.#windowCount ?? 1) - 1)
  }

  read(): ConnectionTraffic {
    this.#forgetOldSeconds()
    const lastMinute = { metadata: NONE, offsets: NONE, access: NONE, records: NONE }
    for (const counts of this.#countsBySecond.values())
      for (const [purpose, count] of counts) lastMinute[purpose] = addTraffic(lastMinute[purpose], count)
    return { lastMinute, total: this.#total, sinceMs: this.#sinceMs, sample: this.#sample }
  }

  /** Takes the traffic until the returned function is called for the cost of a sample. */
  measureSample(intervalMs: number): () => void {
    const before = this.#total
    return () => {
      const { requestCount, sizeBytes } = this.#total
      this.#sample = {
        requestCount: requestCount - before.requestCount,
        sizeBytes: sizeBytes - before.sizeBytes,
        intervalMs,
      }
    }
  }

  order(order: LinkOrder): void {
    this.link.apply(order)
    this.#channel.post({ order })
  }

  close(): void {
    this.order('rest')
    this.#channel.close()
  }

  #count(purpose: TrafficPurpose, count: TrafficCount): void {
    const second = this.#forgetOldSeconds()
    const counts = this.#countsBySecond.get(second) ?? new Map<TrafficPurpose, TrafficCount>()
    this.#countsBySecond.set(second, counts.set(purpose, addTraffic(counts.get(purpose), count)))
    this.#total = addTraffic(this.#total, count)
  }

  /** Returns the current second. */
  #forgetOldSeconds(): number {
    const nowSeconds = Math.floor(this.#clock.monotonicMs() / 1_000)
    for (const second of this.#countsBySecond.keys()) {
      if (second > nowSeconds - MINUTE_SECONDS) break
      this.#countsBySecond.delete(second)
    }
    return nowSeconds
  }
}
