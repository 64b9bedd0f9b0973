import { expect, it, vi } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { findGroupProblems } from './group-checks.ts'

// The cast is safe, because the check calls only the methods that each test defines.
const toClient = (admin: object) =>
  ({ admin, metadata: async () => ({ brokers: [], topics: new Map() }) }) as unknown as KafkaClient

it('says that the groups of a broker were not checked if it cannot list them', async ({ signal }) => {
  const failedBrokers = [{ brokerId: 2, error: new KafkaError('COORDINATOR_LOAD_IN_PROGRESS') }]
  const admin = {
    listGroups: async () => ({ groups: [], failedBrokers, failed: failedBrokers }),
    describeGroups: async () => [],
    describeConfigs: async () => [],
  }
  expect(await findGroupProblems(toClient(admin), signal)).toEqual({
    items: [],
    caveats: [
      expect.objectContaining({
        code: 'unreadable',
        brokerIds: [2],
        message: expect.stringMatching(/share groups/),
      }),
    ],
  })
})

it.for([
  ['compact', 'false', ['bad']],
  ['compact,delete', 'true', ['notice']],
  ['delete', 'false', []],
] as const)(
  'judges a dead letter topic with the policy %s, if copying is %s',
  async ([policy, copies, tones], { signal }) => {
    const configs = Object.entries({
      'cleanup.policy': policy,
      'errors.deadletterqueue.topic.name': 'dlq.jobs',
      'errors.deadletterqueue.copy.record.enable': copies,
    }).map(([name, value]) => ({ name, value }))
    const admin = {
      listGroups: vi
        .fn()
        .mockResolvedValue({ groups: [{ groupId: 'g', groupType: 'share' }], failedBrokers: [] }),
      describeGroups: async () => [],
      describeConfigs: vi.fn().mockResolvedValue([{ configs, error: null }]),
    }
    const { items } = await findGroupProblems(toClient(admin), signal)
    expect(items.map(({ tone }) => tone)).toEqual(tones)
  },
)
