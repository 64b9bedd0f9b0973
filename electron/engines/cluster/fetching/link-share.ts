/**
 * Keeps the link free for the likely places of a search. While a search has reserved it, all other fetches together have few bytes
 * on their way, so that a probe does not wait behind them. While likely places fill the link, the others get a quarter of its bytes.
 */
import { type Clock, KIB } from '#broker/base'

/** Alone, they still fill a link of 50 Mbit/s at 80 ms. */
export const SHARED_LINK_BYTES = 768 * KIB
/** The bytes that other fetches get for each byte of a likely place. */
const OTHERS_RATIO = 1 / 3
/** A search renews its reservation several times a second, unless it is paused. */
const RESERVATION_MS = 2_000

interface Started<Result> {
  readonly expectedBytes: number
  readonly result: Promise<Result>
}

/**
 * Remote clusters are often behind one VPN, and the user waits for the newest search. So the requests of a connection whose reads
 * were all started before it, such as a search in another tab, count as its other fetches.
 */
export class RemoteLinks {
  /** By the number of the read. */
  readonly #reservedLinks = new Map<number, LinkShare>()
  readonly #newestReadNumbers = new WeakMap<LinkShare, number>()
  #readCount = 0

  /** Returns the number of a new read. */
  addRead(link: LinkShare): number {
    this.#readCount += 1
    this.#newestReadNumbers.set(link, this.#readCount)
    return this.#readCount
  }

  noteReservation(readNumber: number, link: LinkShare | null): void {
    if (link === null) this.#reservedLinks.delete(readNumber)
    else this.#reservedLinks.set(readNumber, link)
  }

  /** Returns the link of the newest search to which `ownLink` must yield, or null. */
  findLeader(ownLink: LinkShare): LinkShare | null {
    let newestNumber = this.#newestReadNumbers.get(ownLink) ?? Number.POSITIVE_INFINITY
    let leader: LinkShare | null = null
    for (const [number, link] of this.#reservedLinks)
      if (number > newestNumber && link.isReserved) [newestNumber, leader] = [number, link]
    return leader
  }
}

export class LinkShare {
  readonly #clock: Clock
  readonly #reservedAtMs = new Map<object, number>()
  /** Each starts its fetch. A read has at most one for each of its open partitions. */
  readonly #waiters: (() => void)[] = []
  readonly #openBytes = { urgent: 0, other: 0 }
  #creditBytes = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isReserved(): boolean {
    const nowMs = this.#clock.monotonicMs()
    return [...this.#reservedAtMs.values()].some((atMs) => nowMs - atMs < RESERVATION_MS)
  }

  reserve(owner: object, isWanted: boolean): void {
    if (isWanted) this.#reservedAtMs.set(owner, this.#clock.monotonicMs())
    else this.#reservedAtMs.delete(owner)
    this.#startWaiters()
  }

  /** Calls `start` when the link has room. An urgent fetch never waits. */
  send<Result>(start: () => Started<Result>, isUrgent: boolean): Promise<Result> {
    const kind = isUrgent ? 'urgent' : 'other'
    return new Promise((resolve, reject) => {
      const send = () => {
        const { expectedBytes, result } = start()
        if (this.#isFull && !isUrgent) this.#creditBytes -= expectedBytes
        this.#openBytes[kind] += expectedBytes
        void result.then(resolve, reject).then(() => {
          if (isUrgent)
            this.#creditBytes = Math.min(SHARED_LINK_BYTES, this.#creditBytes + expectedBytes * OTHERS_RATIO)
          this.#openBytes[kind] -= expectedBytes
          this.#startWaiters()
        })
      }
      if (isUrgent) send()
      else this.#waiters.push(send)
      this.#startWaiters()
    })
  }

  get #isFull(): boolean {
    return this.#openBytes.urgent >= SHARED_LINK_BYTES
  }

  #startWaiters(): void {
    const hasRoom = () =>
      this.#openBytes.other < SHARED_LINK_BYTES && (!this.#isFull || this.#creditBytes > 0)
    while (this.#waiters.length > 0 && (hasRoom() || !this.isReserved)) this.#waiters.shift()?.()
  }
}
