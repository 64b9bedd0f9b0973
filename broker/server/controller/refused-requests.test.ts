/** Sends seeded requests with repeated and invalid entries, and checks that only the accepted entries are written. */
import { beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import {
  type ControllerFixture,
  createTopic,
  openController,
  registerAndUnfenceBroker,
} from '../../testing/controller-fixture.ts'
import { createAcls } from './acl-commands.ts'
import type { Decision } from './decision.ts'
import { alterClientQuotas } from './quota-commands.ts'
import { alterReassignments } from './reassignment-commands.ts'
import { alterScramCredentials } from './scram-commands.ts'
import { createPartitions, createTopics, deleteTopics } from './topic-commands.ts'

const NAMES = ['first', 'second', 'third']
const COMMON = { timeoutMs: 1_000, validateOnly: false }

let fixture: ControllerFixture
beforeAll(async () => {
  fixture = await openController()
  for (const brokerId of [1, 2, 3]) await registerAndUnfenceBroker(fixture.controller, brokerId)
  for (const name of NAMES) await createTopic(fixture, { name })
})

const idOf = (name: string) => fixture.controller.image.topics.get(name)?.topicId ?? ZERO_UUID

/** `isOdd` selects an invalid value, or the id in place of the name. */
type Entry = { readonly name: string; readonly isOdd: boolean }

const COMMANDS: Record<string, (entries: Entry[]) => Decision<readonly { errorCode: number }[]>> = {
  CreateTopics: (entries) => {
    const topics = entries.map(({ name, isOdd }) => ({
      name: `new-${name}`,
      numPartitions: isOdd ? 0 : 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    }))
    return createTopics(fixture.controller.image, { ...COMMON, topics }, fixture.topicCreationSettings)
  },
  DeleteTopics: (entries) => {
    const topics = entries.map(({ name, isOdd }) =>
      isOdd ? { name: null, topicId: idOf(name) } : { name, topicId: ZERO_UUID },
    )
    return deleteTopics(fixture.controller.image, { ...COMMON, topics, topicNames: [] })
  },
  CreatePartitions: (entries) => {
    const topics = entries.map(({ name, isOdd }) => ({ name, count: isOdd ? 0 : 9, assignments: null }))
    return createPartitions(fixture.controller.image, { ...COMMON, topics }, fixture.topicCreationSettings)
  },
  AlterClientQuotas: (entries) =>
    alterClientQuotas(fixture.controller.image, {
      ...COMMON,
      entries: entries.map(({ name, isOdd }) => ({
        entity: [{ entityType: 'user', entityName: name }],
        ops: [
          { key: 'request_percentage', value: 5, remove: false },
          { key: 'producer_byte_rate', value: isOdd ? 1e19 : 1, remove: false },
        ],
      })),
    }),
  AlterUserScramCredentials: (entries) =>
    alterScramCredentials(fixture.controller.image, {
      deletions: [],
      upsertions: entries.map(({ name, isOdd }) => ({
        name,
        mechanism: 1,
        iterations: 4_096,
        salt: Buffer.from('salt'),
        saltedPassword: Buffer.alloc(isOdd ? 0 : 32),
      })),
    }),
}

describe('a request', () => {
  it.each(Object.entries(COMMANDS))(
    '%s refuses a repeated name, and writes nothing for a refused name',
    (_api, run) => {
      const random = new SeededRandom(pickSeed(62))
      let writtenCount = 0
      for (let round = 0; round < 100; round += 1) {
        const entries = Array.from({ length: 1 + random.below(4) }, () => ({
          name: NAMES[random.below(NAMES.length)] ?? '',
          isOdd: random.below(3) === 0,
        }))
        const { records, response } = run(entries)
        for (const name of new Set(entries.map((entry) => entry.name))) {
          const mentionsName = (value: object) =>
            [name, idOf(name)].some((text) => JSON.stringify(value).includes(text))
          const results = response.filter(mentionsName)
          const isAccepted = results.every(({ errorCode }) => errorCode === 0)
          expect(results.length).toBeGreaterThan(0)
          expect(records.some(mentionsName), JSON.stringify(entries)).toBe(isAccepted)
          if (entries.filter((entry) => entry.name === name).length > 1) expect(isAccepted).toBe(false)
          writtenCount += Number(isAccepted)
        }
      }
      expect(writtenCount).toBeGreaterThan(20)
    },
  )

  it('that reassigns a partition twice writes one change', () => {
    const { controller } = fixture
    const partitions = [[1, 2], [2, 3], [7]].map((replicas) => ({ partitionIndex: 0, replicas }))
    const request = { ...COMMON, allowReplicationFactorChange: true, topics: [{ name: 'first', partitions }] }
    const { records } = alterReassignments(controller.image, request, controller.currentElectionPolicy())
    expect(records).toMatchObject([{ replicas: expect.arrayContaining([2, 3]) }])
  })

  it.each([
    ['10.0.0.0/8', NEWEST_RELEASE, 'NONE'],
    ['10.0.0.0/8', '4.3', 'UNSUPPORTED_VERSION'],
    ['10.0.0.0/33', NEWEST_RELEASE, 'INVALID_REQUEST'],
    ['', NEWEST_RELEASE, 'INVALID_REQUEST'],
  ] as const)('for an ACL with the host "%s" in Kafka %s gets %s', (host, release, errorName) => {
    const acl = {
      resourceType: 2,
      resourceName: 't',
      resourcePatternType: 3,
      principal: 'User:a',
      operation: 3,
    }
    const { records, response } = createAcls(
      fixture.controller.image,
      { creations: [{ ...acl, host, permissionType: 2 }] },
      { newId: fixture.topicCreationSettings.newTopicId, release },
    )
    expect(response.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([errorName])
    expect(records).toHaveLength(errorName === 'NONE' ? 1 : 0)
  })
})
