/** The reads of the checks that the app, `loupe mirror` and the connector share. */
import { type Clock, SeededRandom } from '../../../../base/index.ts'
import {
  type ConfigDescription,
  type KafkaClient,
  type PartitionRange,
  pollRanges,
  type TopicPartition,
} from '../../../../client/index.ts'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP, type RecordView } from '../../../../protocol/index.ts'
import type { Config } from '../../settings.ts'
import type { MirrorNames } from './mirror-names.ts'

const TIMEOUT_MS = 8_000
const FETCH_WAIT_MS = 100
const MAX_OPEN_PARTITIONS = 32

/** One cluster, as a check reads it. */
export class CheckedSide {
  readonly #client: KafkaClient
  readonly #clock: Clock
  readonly #signal: AbortSignal

  constructor(
    client: KafkaClient,
    { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
  ) {
    this.#client = client
    this.#clock = clock
    this.#signal = signal
  }

  /** Leaves out a topic whose configs cannot be read. */
  async readConfigs(topics: readonly string[]): Promise<Map<string, readonly ConfigDescription[]>> {
    if (topics.length === 0) return new Map()
    const queries = topics.map((name) => ({ type: 'topic', name, omitsDetails: true }) as const)
    const results = await this.#client.admin.describeConfigs(queries, { signal: this.#signal })
    return new Map(results.flatMap(({ name, error, configs }) => (error === null ? [[name, configs]] : [])))
  }

  /** Returns the first record at or after a time. Its offset is -1 if there is none, and the result is null if the leader fails. */
  async findOffsets(partitions: readonly TopicPartition[], timestampMs: number) {
    if (partitions.length === 0) return []
    const results = await this.#client.admin.listOffsets(
      partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs })),
      { signal: this.#signal, timeoutMs: TIMEOUT_MS, isolation: 'readCommitted' },
    )
    return results.map((result) => (result.error === null ? result : null))
  }

  /** Returns all offsets of each partition, or null if its leader fails. */
  async readRanges(partitions: readonly TopicPartition[]): Promise<(PartitionRange | null)[]> {
    const [starts, ends] = await Promise.all([
      this.findOffsets(partitions, EARLIEST_TIMESTAMP),
      this.findOffsets(partitions, LATEST_TIMESTAMP),
    ])
    return partitions.map(({ topic, partition }, index) => {
      const [start, end] = [starts[index], ends[index]]
      return start && end ? { topic, partition, from: start.offset, to: end.offset } : null
    })
  }

  /** Passes committed records until `visit` returns false. Skips a partition that cannot be read. */
  async read(ranges: readonly PartitionRange[], visit: (record: RecordView, topic: string) => boolean) {
    let isReading = true
    for await (const readers of pollRanges(this.#client, ranges, {
      runtime: { clock: this.#clock, random: new SeededRandom(0) },
      signal: this.#signal,
      isolation: 'readCommitted',
      maxWaitMs: FETCH_WAIT_MS,
      maxFailureMs: TIMEOUT_MS,
      maxOpenPartitions: MAX_OPEN_PARTITIONS,
      outOfRange: 'continue',
      onFailure: (_partition, { isPermanent }) => (isPermanent ? 'skip' : 'retry'),
    })) {
      for (const reader of readers) reader.read((record) => (isReading &&= visit(record, reader.topic)))
      if (!isReading) return
    }
  }
}

/** A mirror that is checked. `config` is that of its source connector. */
export interface CheckedSides {
  readonly names: MirrorNames
  readonly config: Config
  readonly source: CheckedSide
  readonly target: CheckedSide
}
