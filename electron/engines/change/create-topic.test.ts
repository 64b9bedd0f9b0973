import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { validateTopics } from './create-topic.ts'

it.each([
  ['waits for the name of a topic that is still being deleted', false, []],
  ['refuses the name of an existing topic at once', true, ['orders']],
])('%s', async (_name, isListed, expected) => {
  const clock = new ManualClock()
  const errors = [new KafkaError('TOPIC_ALREADY_EXISTS'), null]
  const error = isListed ? null : new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  const client = {
    admin: { createTopics: async () => [{ name: 'orders', error: errors.shift(), topicId: null }] },
    metadata: async () => ({ topics: new Map([['orders', { error }]]) }),
  } as unknown as KafkaClient
  const topic = { name: 'orders', partitionCount: 1, replicationFactor: 1, configs: {} }
  const result = validateTopics(client, [topic], { clock, signal: new AbortController().signal })
  await new Promise(setImmediate)
  clock.advance(1_000)
  expect([...(await result).keys()]).toEqual(expected)
})
