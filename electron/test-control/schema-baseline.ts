import { fieldsOf } from '#broker/base/objects'
import { SCHEMAS_TOPIC } from '#broker/node/schema-cache'
import { readOffsets, type TestCluster } from './test-cluster.ts'

type StoredRecord = Readonly<Record<'key' | 'value', string | null>>

/** Resets the registry through its topic, which holds everything that it stores. */
export class SchemaBaseline {
  readonly #test: TestCluster
  #records: readonly StoredRecord[] = []
  /** The end of the topic when it last equalled the baseline. */
  #cleanOffset = 0

  constructor(test: TestCluster) {
    this.#test = test
  }

  async save(): Promise<void> {
    this.#cleanOffset = await this.#readEnd()
    this.#records = this.#cleanOffset === 0 ? [] : await this.#read()
  }

  /** New schemas are soft-deleted and stay readable, because a serializer caches their ids and can outlive its producer. */
  async restore(): Promise<void> {
    if ((await this.#readEnd()) === this.#cleanOffset) return
    await this.#test.services.schemaRegistry?.whileSuspended(async () => {
      const removals = (await this.#read()).map(({ key, value }) => {
        const isHidden = fieldsOf(JSON.parse(key ?? '{}'))['keytype'] === 'SCHEMA'
        return {
          key,
          value: isHidden ? JSON.stringify({ ...JSON.parse(value ?? '{}'), deleted: true }) : null,
        }
      })
      const producer = this.#test.kafka.producer()
      const toBytes = (text: string | null) => (text === null ? null : Buffer.from(text))
      await producer
        .sendBatch(
          SCHEMAS_TOPIC,
          [...removals, ...this.#records].map(({ key, value }) => ({
            key: toBytes(key),
            value: toBytes(value),
          })),
        )
        .finally(() => producer.close())
      this.#cleanOffset = await this.#readEnd()
    })
  }

  /** Returns what compaction would keep, in the order of the log. */
  async #read(): Promise<StoredRecord[]> {
    const values = new Map<string, string>()
    const reader = this.#test.kafka.compactedTopicReader({
      topic: SCHEMAS_TOPIC,
      isFollowing: false,
      onRecord: ({ key, value }) => {
        values.delete(String(key))
        if (value !== null) values.set(String(key), String(value))
      },
    })
    await reader.catchUp().finally(() => reader.close())
    return [...values].map(([key, value]) => ({ key, value }))
  }

  async #readEnd(): Promise<number> {
    const { kafka } = this.#test
    if (!(await kafka.metadata({ fresh: true })).topics.has(SCHEMAS_TOPIC)) return 0
    const [end] = await readOffsets(kafka, [{ topic: SCHEMAS_TOPIC, partition: 0 }], { end: 'last' })
    return end?.offset ?? 0
  }
}
