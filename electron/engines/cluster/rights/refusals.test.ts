import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { KafkaError } from '#broker/protocol'
import { Refusals, RIGHTS_MAX_AGE_MS } from './refusals.ts'

it('asks again for a refused item after ten minutes, and for a failed one at once', async () => {
  const clock = new ManualClock()
  const refusals = new Refusals(clock)
  const errors: Record<string, KafkaError> = {
    refused: new KafkaError('TOPIC_AUTHORIZATION_FAILED'),
    failed: new KafkaError('NOT_LEADER_OR_FOLLOWER'),
  }
  const names = ['open', 'refused', 'failed']
  const listAsked = async () => {
    const asked: string[] = []
    const results = await refusals.askEach(names, {
      keyOf: (name) => name,
      read: async (items) =>
        items.map((name) => ({ name: asked[asked.push(name) - 1], error: errors[name] ?? null })),
      toRefused: (name, error) => ({ name, error }),
    })
    expect(results).toEqual(names.map((name) => ({ name, error: errors[name] ?? null })))
    return asked
  }
  expect(await listAsked()).toEqual(names)
  clock.advance(RIGHTS_MAX_AGE_MS - 1)
  expect(await listAsked()).toEqual(['open', 'failed'])
  clock.advance(1)
  expect(await listAsked()).toEqual(names)
})
