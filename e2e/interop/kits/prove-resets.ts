/** One process of a client library lives through generated tests and resets. Each test must see a new cluster. */
import { SeededRandom } from '../../../broker/base/random.ts'
import type { RunningCluster } from '../../../broker/package-types.ts'
import { expectEqual } from '../checks.ts'
import type { LongLivedClient } from './long-lived-client.ts'

const TESTS_PER_SEED = 6
const MAX_STEPS = 8
const GROUP = 'billing'

/** `read` has a consumer at times, `unread` never, and each test that wants `own` creates it. */
const TOPICS = ['read', 'unread', 'own'] as const

/** The cluster must be new, and have a registry. Returns the number of resets. */
export async function proveResets(
  cluster: RunningCluster,
  client: LongLivedClient,
  { seeds, hasSerializer }: { readonly seeds: readonly number[]; readonly hasSerializer: boolean },
): Promise<number> {
  await cluster.createTopic('read', { partitions: 2 })
  await cluster.createTopic('unread', { partitions: 2 })
  await cluster.saveBaseline()
  const encodedFields = new Set<string>()
  let isConsuming = false
  let emptiedTopics: readonly string[] = []
  for (const seed of seeds) {
    const random = new SeededRandom(seed)
    const pick = (count: number) => Math.floor(random.next() * count)
    for (let test = 0; test < TESTS_PER_SEED; test += 1) {
      const place = `seed ${seed}, test ${test}`
      if (pick(3) === 0 || test === 0) {
        await (isConsuming ? client.call('stop', 'c') : client.call('start', 'c', GROUP, 'classic', 'read'))
        isConsuming = !isConsuming
      }
      if (isConsuming) await cluster.waitUntilAssigned(GROUP)
      const sends = Array.from({ length: pick(MAX_STEPS) }, (_, step) => ({
        topic: TOPICS[pick(TOPICS.length)] ?? 'read',
        value: `${seed}-${test}-${step}`,
      }))
      const hasOwnTopic = sends.some(({ topic }) => topic === 'own')
      // As the manual says, an idle producer can have created it again.
      if (hasOwnTopic)
        await cluster
          .createTopic('own')
          .catch((error: Error) => expectEqual(error.message, /already exists/.test(error.message), true))
      for (const { topic, value } of sends) await client.call('send', topic, value)
      const sentTo = (name: string) => sends.filter(({ topic }) => topic === name).map(({ value }) => value)
      for (const topic of TOPICS.filter((name) => hasOwnTopic || name !== 'own')) {
        const records = await cluster.records(topic)
        expectEqual(
          `${place}: the records of ${topic}`,
          records.map(({ value }) => String(value)).toSorted(),
          sentTo(topic),
        )
        const hasGaps = records.some(
          ({ partition, offset }) => offset >= records.filter((each) => each.partition === partition).length,
        )
        expectEqual(
          `${place}: offsets of ${topic} above those of a new topic`,
          hasGaps && !emptiedTopics.includes(topic),
          false,
        )
      }
      if (isConsuming) await cluster.waitUntilCaughtUp(GROUP)
      expectEqual(
        `${place}: what the consumer got`,
        await client.takeReceived(GROUP),
        isConsuming ? sentTo('read') : [],
      )
      if (hasSerializer)
        await checkSerializer(cluster, client, {
          field: `f${pick(encodedFields.size + 2)}`,
          encodedFields,
          place,
        })
      ;({ emptiedTopics } = await cluster.reset())
    }
  }
  return seeds.length * TESTS_PER_SEED
}

async function checkSerializer(
  cluster: RunningCluster,
  client: LongLivedClient,
  {
    field,
    encodedFields,
    place,
  }: { readonly field: string; readonly encodedFields: Set<string>; readonly place: string },
): Promise<void> {
  const value = Buffer.from(await client.call('encode', 'items', field), 'hex')
  await cluster.createTopic('items')
  await cluster.produce('items', [{ value }])
  expectEqual(`${place}: the decoded record`, (await cluster.records('items'))[0]?.value, `{"${field}":1}`)
  const response = await fetch(`${cluster.schemaRegistry}/subjects/items-value/versions`, {
    headers: { connection: 'close' },
  })
  const body: unknown = await response.json()
  expectEqual(
    `${place}: the versions of the subject`,
    response.ok ? body : [],
    encodedFields.has(field) ? [] : [1],
  )
  encodedFields.add(field)
}
