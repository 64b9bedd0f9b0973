/**
 * Continues the search of a plan to send dead letters back. Kafka cannot lock a topic, so a record can always arrive between a
 * search and a write. Each call of `readArrivals` reads only what the topics have received since the search before it.
 * Sending back calls it before and after the write, and states only what it has searched.
 */

import { describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { SendBackPlan } from '#contract/kafka/recovery'
import { KeyIdentities, SEARCH_LIMITS, type StoredKey, StoredKeys } from '../../engines/write/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { positionKey } from './sent-store.ts'
import { WaitingLetters } from './waiting-letters.ts'

/** Each search keeps the keys that it has read in memory. */
export const MAX_PARALLEL_TOPICS = 3

export interface WatchedLetter {
  readonly partition: number
  readonly offset: number
  readonly key: Buffer
  readonly valueDigest: string | null
  readonly isDeletion: boolean | null
  /** True if the letter is the state of its key, so that a newer record makes it outdated. */
  readonly isState: boolean
  /** What the plan has said about the letter. */
  readonly planned: 'outdated' | 'followed' | null
}

export interface WatchedTopic {
  readonly topic: string
  readonly letters: readonly WatchedLetter[]
  /** See `StoredKeys.ends`. */
  ends: ReadonlyMap<number, number>
}

/** A record with the key of a letter. */
export interface Arrival {
  readonly letter: WatchedLetter
  readonly topic: string
  readonly record: StoredKey
}

type Source = Pick<ConstructorParameters<typeof StoredKeys>[0], 'client' | 'schemas'>
type Place = Pick<WatchedLetter, 'partition' | 'offset'>
type Held = SendBackPlan['held'][number]

/** The letters are sent in many calls, so no call may take time for each letter of the plan. */
export class KeyWatch {
  readonly #heldByPlace: ReadonlyMap<string, readonly Held[]>
  /** The held letters that no call has left out yet. */
  readonly #heldByAllowance: Map<Held['allowance'], readonly Held[]>
  readonly #topics: readonly WatchedTopic[]
  /** The first arrival that changes what the plan has said about a letter, by the place of the letter. */
  readonly #changes = new Map<string, Arrival>()
  readonly #finishedLetters = new Set<string>()
  readonly #ownRecords = new Set<string>()
  readonly #waitingStates: Set<string>
  readonly #waitingLetters = new Map<WatchedTopic, WaitingLetters<WatchedLetter>>()

  constructor(topics: readonly WatchedTopic[], held: SendBackPlan['held']) {
    this.#topics = topics
    this.#heldByPlace = Map.groupBy(held, positionKey)
    this.#heldByAllowance = new Map(Map.groupBy(held, ({ allowance }) => allowance))
    this.#waitingStates = new Set(
      topics.flatMap(({ letters }) => letters.filter(({ isState }) => isState).map(positionKey)),
    )
  }

  /** Stops watching all held letters that `allow` does not release, and returns those at `places`. */
  leaveOutHeld(places: ReadonlySet<string>, allow: readonly string[]): Held[] {
    for (const [allowance, letters] of this.#heldByAllowance) {
      if (allow.includes(allowance)) continue
      this.finish(letters)
      this.#heldByAllowance.delete(allowance)
    }
    return [...places]
      .flatMap((place) => this.#heldByPlace.get(place) ?? [])
      .filter(({ allowance }) => !allow.includes(allowance))
  }

  /** True if a letter that waits to be sent is the state of its key. */
  get hasStates(): boolean {
    return this.#waitingStates.size > 0
  }

  /** The letters that wait to be sent, and whose key has got a newer record that the plan has not shown. */
  get changes(): Arrival[] {
    return [...this.#changes].flatMap(([place, arrival]) => (this.#finishedLetters.has(place) ? [] : arrival))
  }

  /** A record that Loupe has written for a letter is no arrival. */
  noteWrite(topic: string, record: Place): void {
    this.#ownRecords.add(`${topic} ${positionKey(record)}`)
  }

  /** Stops watching letters that were sent or left out. */
  finish(letters: readonly Place[]): void {
    for (const place of letters.map(positionKey)) {
      this.#finishedLetters.add(place)
      this.#waitingStates.delete(place)
      this.#changes.delete(place)
    }
  }

  /** `gaps` say for each topic why arrivals can be missing. */
  async readArrivals(source: Source, signal: AbortSignal) {
    const results = await inParallel(this.#topics, MAX_PARALLEL_TOPICS, (watched) =>
      this.#readTopic(watched, source, signal).catch((error: unknown) => {
        if (signal.aborted || !(error instanceof AppError || error instanceof KafkaError)) throw error
        return { arrivals: [], gap: asSentence(describeError(error)) }
      }),
    )
    const arrivals = results.flatMap((result) => result.arrivals)
    for (const arrival of arrivals.filter(changesPlan)) {
      const place = positionKey(arrival.letter)
      if (this.#changes.get(place)?.letter.isState !== true) this.#changes.set(place, arrival)
    }
    const gaps = results.flatMap(({ gap }, index) => (gap ? `${this.#topics[index]?.topic}: ${gap}` : []))
    return { arrivals, gaps }
  }

  async #readTopic(watched: WatchedTopic, source: Source, signal: AbortSignal) {
    const { topic } = watched
    const waiting =
      this.#waitingLetters.get(watched) ??
      (await WaitingLetters.index(
        watched.letters,
        new KeyIdentities(source.schemas, SEARCH_LIMITS.maxSchemas, topic),
        (letter) => !this.#finishedLetters.has(positionKey(letter)),
      ))
    this.#waitingLetters.set(watched, waiting)
    let letters = await waiting.select([])
    const arrivals: Arrival[] = []
    let gap: string | null = null
    if (letters.length === 0) return { arrivals, gap }
    const keys = new StoredKeys({
      ...source,
      topic,
      starts: watched.ends,
      isIgnored: (partition, offset) =>
        this.#ownRecords.has(`${topic} ${positionKey({ partition, offset })}`),
    })
    const find = () =>
      keys.find(
        letters.map(({ key }) => key),
        { signal, goal: 'all' },
      )
    let lookUp = await find()
    // A search for other letters can read further records.
    for (let keyCount = 0; keyCount < keys.keys.length; lookUp = await find()) {
      keyCount = keys.keys.length
      letters = await waiting.select(keys.keys)
    }
    watched.ends = keys.ends ?? watched.ends
    for (const letter of letters) {
      const history = lookUp(letter.key)
      gap ??= history.caveats[0]?.message ?? null
      const [record] = history.value
      if (record !== undefined) arrivals.push({ letter, topic, record })
    }
    return { arrivals, gap }
  }
}

/** As in the plan, neither a record with the letter's own value nor the tombstone of a deletion is newer. */
function changesPlan({ letter, record }: Arrival): boolean {
  const isOwnTombstone =
    letter.isDeletion === true && record.valueDigest === null && record.lastValue === undefined
  if (record.valueDigest === letter.valueDigest || isOwnTombstone) return false
  return letter.planned === null || (letter.planned === 'followed' && letter.isState)
}
