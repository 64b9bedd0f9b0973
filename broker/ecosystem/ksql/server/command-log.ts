/** The topic with the statements that built the catalog. It has Loupe's own name and format, so that ksqlDB never reads it. */
import type { CompactedTopicReader, KafkaClient } from '../../../client/index.ts'
import type { Command } from '../engine/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { ClusterTopics } from './cluster-topics.ts'

/** The log, which is created with its first command. */
export class CommandLog {
  readonly #topic: string
  readonly #topics: ClusterTopics
  readonly #reader: CompactedTopicReader
  readonly #records: { readonly offset: number; readonly text: string }[] = []
  #hasTopic = false

  constructor(
    client: KafkaClient,
    { topic, topics }: { readonly topic: string; readonly topics: ClusterTopics },
  ) {
    this.#topic = topic
    this.#topics = topics
    this.#reader = client.compactedTopicReader({
      topic,
      isFollowing: false,
      onRecord: ({ offset, value }) => void this.#records.push({ offset, text: String(value) }),
    })
  }

  /** Reads the new records, and returns the number of all. */
  async catchUp(): Promise<number> {
    this.#hasTopic = await this.#reader.catchUp()
    return this.#records.length
  }

  /** @throws KsqlError if another program has written to the topic. */
  commands(): Command[] {
    return this.#records.map(({ offset, text }) => {
      try {
        const command: Command = JSON.parse(text)
        if (typeof command.version === 'number') return command
      } catch {
        // The message below says more than that of the parser.
      }
      throw new KsqlError(
        `The record at offset ${offset} of ${this.#topic} is no statement of Loupe, so the catalog cannot be read.`,
      )
    })
  }

  async append(command: Command, timestampMs: number): Promise<void> {
    const configs = { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' }
    if (!this.#hasTopic)
      await this.#topics.create({ name: this.#topic, partitionCount: 1, replicationFactor: null, configs })
    this.#hasTopic = true
    await this.#topics.produce({
      topic: this.#topic,
      key: null,
      value: Buffer.from(JSON.stringify(command)),
      timestampMs,
    })
  }
}
