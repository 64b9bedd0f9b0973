/** Writes events in the shape of Nexmark's: of every 50, one is a person, three are auctions and 46 are bids. */

import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { serdes } from '#broker/streams-library'

export const PARTITION_COUNT = 4
const EVENTS_PER_SEND = 10_000
/** Bids and auctions refer to one of this many newest auctions and persons. */
const ACTIVE_COUNT = 100

const ALL_TOPICS = ['persons', 'auctions', 'bids', 'visits']

/**
 * Writes one event per millisecond, and leaves out bids and visits that are not in `topics`. The topic `visits` gets half as many records, each with a
 * key of its own.
 */
export async function writeEvents(
  client: KafkaClient,
  prefix: string,
  { eventCount, topics = ALL_TOPICS }: { readonly eventCount: number; readonly topics?: readonly string[] },
): Promise<void> {
  const names = topics.map((name) => prefix + name)
  await client.admin.createTopics(
    names.map((name) => ({ name, partitionCount: PARTITION_COUNT, replicationFactor: 1 })),
  )
  const random = new SeededRandom(7)
  const producer = client.producer()
  const startMs = Date.now() - eventCount
  const recent = (newestId: number) => newestId - random.below(Math.min(ACTIVE_COUNT, newestId + 1))
  const text = (length: number) => Buffer.from(random.bytes(length / 2)).toString('hex')
  const createEvent = (index: number): readonly [topic: string, key: number, value: object] => {
    const [person, place] = [Math.floor(index / 50), index % 50]
    if (place === 0)
      return [
        'persons',
        person,
        { name: `Person ${person}`, email: `${text(12)}@example.com`, city: text(10) },
      ]
    if (place <= 3)
      return [
        'auctions',
        3 * person + place - 1,
        { item: text(20), seller: recent(person), reserve: random.below(100_000), description: text(100) },
      ]
    const url = `https://www.example.com/${text(10)}/item.htm?query=1&channel_id=${random.below(10_000)}`
    return [
      'bids',
      recent(3 * person + 2),
      { bidder: recent(person), price: random.below(1_000_000), url, extra: text(60) },
    ]
  }
  for (let first = 0; first < eventCount; first += EVENTS_PER_SEND) {
    const records = []
    for (let index = first; index < Math.min(eventCount, first + EVENTS_PER_SEND); index += 1)
      for (const [topic, key, value] of [
        ...(index % 50 <= 3 || topics.includes('bids') ? [createEvent(index)] : []),
        ...(index % 2 === 0 && topics.includes('visits') ? [['visits', index, { page: 1 }] as const] : []),
      ])
        records.push({
          topic: prefix + topic,
          key: serdes.long.serialize(key),
          value: Buffer.from(JSON.stringify(value)),
          timestampMs: startMs + index,
        })
    await Promise.all(
      [...Map.groupBy(records, ({ topic }) => topic)].map(([topic, batch]) =>
        producer.sendBatch(topic, batch),
      ),
    )
  }
  await producer.close()
}
