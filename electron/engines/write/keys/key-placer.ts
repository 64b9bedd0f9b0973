/**
 * Puts a key into the partition that the topic's producers would choose. Records of one key keep their order, and a
 * tombstone deletes its key, only within one partition.
 */
import { crc32 } from 'node:zlib'
import { assert } from '#broker/base'
import { murmur2 } from '#broker/client'
import { advice, type Caveat } from '#contract/caveat'
import { refusal } from '#contract/errors'
import { Partitioner, type Placement, type WritePlan } from '#contract/types/write-plan'
import { detectPartitioner, MIN_KEYS, PARTITIONERS } from '../../cluster/index.ts'
import type { TopicSample } from '../topic-sample.ts'

/**
 * A topic with few keys can be in real use too, such as one with a key for each country. Its keys count if it has more
 * records than a smoke test, and if they would fit by chance in at most one of `MIN_ODDS` topics.
 */
const MIN_BUSY_KEYS = 3
const MIN_BUSY_RECORDS = 20
const MIN_ODDS = 200
const MIN_SPREAD_KEYS = 3

export const KEPT_KEY = advice(
  'A key that already exists in the topic is written to the same partition.',
  'guessed-partitioner',
)
export const MOVED_KEY = advice(
  "A key is written to the partition that the topic's producers currently use. An earlier record with that key is in another partition.",
)

export function planPlacement({ topic, partitionCount, records }: TopicSample): Placement {
  assert(partitionCount > 0, 'a topic has partitions', { topic })
  // A tombstone says nothing about the place of the values.
  const keyed = records.flatMap(({ key, value, partition }) =>
    key?.length && value ? { key, partition } : [],
  )
  const histories = [...Map.groupBy(keyed, ({ key }) => key.toString('latin1')).values()]
  const newest = histories.flatMap((history) => history.slice(0, 1))
  const isBusy =
    newest.length >= MIN_BUSY_KEYS &&
    keyed.length >= MIN_BUSY_RECORDS &&
    partitionCount ** newest.length >= MIN_ODDS
  const found = detectPartitioner(newest, partitionCount)
  const detection = newest.length >= MIN_KEYS || isBusy ? found : null
  const partitioner = detection?.partitioner ?? 'murmur2'
  const strayKeys = histories.flatMap(([record, ...older]) => {
    if (record === undefined) return []
    const home = PARTITIONERS[partitioner](record.key, partitionCount)
    if (home === record.partition) return []
    // Either partitions were added, or only the newest record was misplaced, for example by hand.
    const hasMoved =
      detection !== null && (detection.fit === 'grown' || older.some((each) => each.partition === home))
    return { digest: digestKey(record.key), partition: record.partition, hasMoved }
  })
  // Producers that spread one key over the partitions have no place for it.
  const isSpread =
    histories.filter((history) => new Set(history.map(({ partition }) => partition)).size > 1).length >=
    MIN_SPREAD_KEYS
  const doubt =
    strayKeys.length === 0 || isSpread ? 'default' : newest.length < MIN_KEYS ? 'few-keys' : 'no-fit'
  const reason = detection === null ? doubt : 'detected'
  // Without a partitioner, every known key stays where it is.
  const knownKeys =
    reason === 'no-fit'
      ? newest.map(({ key, partition }) => ({ digest: digestKey(key), partition, hasMoved: false }))
      : strayKeys
  return {
    partitionCount,
    partitioner,
    reason,
    hasKeys: newest.length > 0 && !(isSpread && detection === null),
    strayKeys: knownKeys,
  }
}

/** Returns what a user must know about the place of a new key. Nothing needs to be said of Kafka's default. */
export function describePlacement({ partitioner, reason }: Placement): Caveat | null {
  if (reason === 'few-keys')
    return advice(
      `The topic has too few keys to detect its partitioner, so new keys are partitioned with ${partitioner}, Kafka's default.`,
      'assumed',
    )
  return reason === 'detected' && partitioner !== 'murmur2'
    ? advice(`Keys go by the partitioner ${partitioner}, like the topic's.`, 'guessed-partitioner')
    : null
}

export class KeyPlacer {
  readonly #topic: string
  readonly #placement: Placement
  readonly #caveat: Caveat | null
  readonly #report: (caveat: Caveat) => void
  readonly #strayKeys: Map<string, Omit<Placement['strayKeys'][number], 'digest'>>

  constructor(
    { topic, placement }: Pick<WritePlan, 'topic' | 'placement'>,
    report: (caveat: Caveat) => void,
  ) {
    this.#topic = topic
    this.#placement = placement
    this.#caveat = describePlacement(placement)
    this.#report = report
    this.#strayKeys = new Map(placement.strayKeys.map((stray) => [stray.digest, stray]))
  }

  /** True if only a search of the topic can tell where the key belongs. */
  isUnplaced(key: Buffer): boolean {
    return this.#placement.reason === 'no-fit' && !this.#strayKeys.has(digestKey(key))
  }

  /** @throws AppError with code `refused` if the producers have a partitioner of their own. */
  place(key: Buffer, isTombstone: boolean): number {
    const digest = this.#strayKeys.size === 0 ? '' : digestKey(key)
    const stray = this.#strayKeys.get(digest)
    if (stray !== undefined && (isTombstone || !stray.hasMoved)) {
      this.#report(KEPT_KEY)
      return stray.partition
    }
    if (stray !== undefined) {
      this.#report(MOVED_KEY)
      this.#strayKeys.delete(digest) // a later tombstone must delete this record
    }
    if (this.#placement.reason === 'no-fit')
      throw refusal(
        `The keys of ${this.#topic} fit no known partitioner, so Loupe cannot tell where its producers would put a new key. Choose the partition or a partitioner.`,
        Partitioner.options
          .slice(0, 3)
          .map((value) => ({ label: `Use ${value}`, option: 'partitioner', value })),
      )
    if (this.#caveat !== null) this.#report(this.#caveat)
    return this.findHome(key)
  }

  /** Returns the partition in which the partitioner puts a key. */
  findHome(key: Buffer): number {
    return PARTITIONERS[this.#placement.partitioner](key, this.#placement.partitionCount)
  }
}

/** Two hashes give 64 bits, which tell the keys of a sample from all others without showing them. */
function digestKey(key: Buffer): string {
  return `${murmur2(key)} ${crc32(key)}`
}
