/** Places the rows of a file as `produce` places its lines, so that a tombstone gets the bytes and the partition of its key's value. */
import type { BatchRecord, KafkaClient } from '#broker'
import { KeyFollower, type KeyInput } from '../shared/payloads/key-follower.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'
import { StoredKeys } from '../shared/payloads/stored-keys.ts'
import type { TopicFitter } from '../shared/payloads/topic-fitter.ts'

/**
 * A tombstone must know the keys that its own file has written, which costs time and memory. So after this many rows without a
 * tombstone, an import knows only the sample of the topic.
 */
const MAX_ROWS_BEFORE_TOMBSTONE = 100_000

export interface TargetRecord extends BatchRecord {
  key: Buffer | null
  value: Buffer | null
  partition: number | null
  keyInput?: KeyInput
}

export class RowPlacer {
  readonly #fitter: TopicFitter
  #follower: KeyFollower | null
  #leftRows = MAX_ROWS_BEFORE_TOMBSTONE

  constructor(
    fitter: TopicFitter,
    {
      signal,
      ...target
    }: {
      readonly client: KafkaClient
      readonly topic: string
      readonly schemas: SchemaDecoders | null
      readonly signal: AbortSignal
    },
  ) {
    const keys = new StoredKeys(target)
    this.#fitter = fitter
    this.#follower = new KeyFollower(
      fitter,
      {
        find: (wanted, options) => keys.find(wanted, { ...options, signal }),
        add: (record) => keys.add(record),
      },
      { isPipelined: true },
    )
  }

  /** Changes the records that have a key and no partition. Call it in the order of writing. */
  async place(records: readonly TargetRecord[]): Promise<void> {
    const rows = records.filter(({ key, partition }) => key !== null && partition === null)
    if (rows.some(({ value }) => value === null)) this.#leftRows = Number.POSITIVE_INFINITY
    if (this.#follower === null) for (const row of rows) row.partition = this.#fitter.place(row)
    else await this.#follower.place(rows)
    this.#leftRows -= rows.length
    if (this.#leftRows < 0) this.#follower = null
  }
}
