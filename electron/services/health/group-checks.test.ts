import { expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { findGroupProblems } from './group-checks.ts'

it('says that the groups of a broker were not checked if it cannot list them', async ({ signal }) => {
  const failedBrokers = [{ brokerId: 2, error: new KafkaError('COORDINATOR_LOAD_IN_PROGRESS') }]
  const admin = {
    listGroups: async () => ({ groups: [], failedBrokers, failed: failedBrokers }),
    describeGroups: async () => [],
    describeConfigs: async () => [],
  }
  expect(await findGroupProblems({ admin }, signal)).toEqual({
    items: [],
    gaps: [expect.stringMatching(/^The Streams and share groups of broker 2 were not checked: /)],
  })
})
