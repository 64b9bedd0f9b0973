/**
 * Tests KIP-848 consumer groups over real sockets. Covers members that send raw requests, third-party client libraries,
 * classic members in the same group, and coordinator failover. A test that needs a client library is skipped if
 * `external-clients.ts` does not find that library.
 */
import { Kafka, logLevel } from 'kafkajs'
import { describe, expect, it } from 'vitest'
import { consumerGroupDescribe } from '#broker/protocol/generated/consumer-group-describe'
import { consumerGroupHeartbeat } from '#broker/protocol/generated/consumer-group-heartbeat'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { nullIfUnavailable } from '#broker/testing/retry-on'
import { REQUIRES_JAVA, REQUIRES_PYTHON, runJava, runPython } from '../clients/external-clients.ts'
import {
  createRecord,
  createTopic,
  eventually,
  findCoordinatorAddress,
  responseErrorName,
  sendProduce,
  type Topic,
} from '../clients/raw-calls.ts'
import { ConnectionClosedError, RawClient } from '../clients/raw-client.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({
  profile: 'fast',
  configs: {
    'group.consumer.min.heartbeat.interval.ms': '100',
    'group.consumer.heartbeat.interval.ms': '200',
    'group.consumer.min.session.timeout.ms': '3000',
    'group.consumer.session.timeout.ms': '5000',
  },
})

const PARTITION_COUNT = 4

/** A group member that sends heartbeats to the current coordinator. */
class RawMember {
  readonly memberId: string
  readonly #groupId: string
  readonly #topic: Topic
  #client: RawClient | null = null
  #epoch = 0
  partitions: readonly number[] = []
  isRunning = true
  readonly #whenStopped: Promise<void>

  constructor(group: string, topic: Topic, memberId: string) {
    this.#groupId = group
    this.#topic = topic
    this.memberId = memberId
    this.#whenStopped = this.#runHeartbeatLoop()
  }

  async stop(): Promise<void> {
    this.isRunning = false
    await this.#whenStopped
  }

  async #runHeartbeatLoop(): Promise<void> {
    while (this.isRunning) {
      await this.#sendHeartbeat()
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
    this.#epoch = -1
    await this.#sendHeartbeat()
    this.#client?.close()
  }

  async #sendHeartbeat(): Promise<void> {
    try {
      this.#client ??= await connectToCoordinator(this.#groupId)
      const { topicId } = this.#topic
      const response = await this.#client.call(
        consumerGroupHeartbeat,
        {
          groupId: this.#groupId,
          memberId: this.memberId,
          memberEpoch: this.#epoch,
          ...(this.#epoch === 0
            ? { rebalanceTimeoutMs: 5_000, subscribedTopicNames: [this.#topic.name], topicPartitions: [] }
            : { topicPartitions: [{ topicId, partitions: this.partitions }] }),
        },
        1,
        3_000,
      )
      this.#applyResponse(responseErrorName(response), response)
    } catch (error) {
      if (
        !(error instanceof ConnectionClosedError) &&
        !(error instanceof TypeError) &&
        !isNetworkError(error)
      )
        throw error
      this.#disconnect()
    }
  }

  #applyResponse(
    errorName: string,
    response: {
      readonly memberEpoch: number
      readonly assignment: {
        readonly topicPartitions: readonly { readonly partitions: readonly number[] }[]
      } | null
    },
  ): void {
    if (errorName === 'NONE') {
      this.#epoch = response.memberEpoch
      if (response.assignment !== null)
        this.partitions = response.assignment.topicPartitions[0]?.partitions ?? []
    } else if (errorName === 'FENCED_MEMBER_EPOCH' || errorName === 'UNKNOWN_MEMBER_ID') {
      this.#epoch = 0
      this.partitions = []
    } else this.#disconnect()
  }

  #disconnect(): void {
    this.#client?.close()
    this.#client = null
  }
}

function isNetworkError(error: unknown): boolean {
  return error instanceof Error && 'code' in error
}

async function withClient<Value>(use: (client: RawClient) => Promise<Value>): Promise<Value> {
  const client = await RawClient.connect(runningBrokerAddress())
  try {
    return await use(client)
  } finally {
    client.close()
  }
}

/** Returns the address of a broker that was not killed. */
function runningBrokerAddress(): string {
  const addresses = bootstrap().split(',')
  return addresses[killedBrokerIndex === 0 ? 1 : 0] ?? ''
}

let killedBrokerIndex = -1

function connectToCoordinator(group: string): Promise<RawClient> {
  return withClient(async (client) => RawClient.connect(await findCoordinatorAddress(client, group)))
}

async function describeGroup(group: string) {
  const client = await connectToCoordinator(group)
  try {
    const { groups } = await client.call(
      consumerGroupDescribe,
      { groupIds: [group], includeAuthorizedOperations: false },
      1,
    )
    return groups[0]
  } finally {
    client.close()
  }
}

function createTestTopic(name: string): Promise<Topic> {
  return withClient((client) => createTopic(client, name, { partitions: PARTITION_COUNT }))
}

async function produceRecords(topic: Topic, recordsPerPartition: number): Promise<void> {
  await withClient(async (client) => {
    for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
      const records = Array.from({ length: recordsPerPartition }, (_, index) =>
        createRecord(`${partition}-${index}`),
      )
      expect(responseErrorName(await sendProduce(client, topic, { records }, { partition }))).toBe('NONE')
    }
  })
}

function sortNumbers(numbers: readonly number[]): number[] {
  return numbers.toSorted((left, right) => left - right)
}

function assignedPartitions(members: readonly RawMember[]): number[] {
  return sortNumbers(members.flatMap(({ partitions }) => partitions))
}

const ALL_PARTITIONS = Array.from({ length: PARTITION_COUNT }, (_, partition) => partition)

describe('a group that uses the KIP-848 consumer protocol', () => {
  it('rebalances when a member joins or leaves', async () => {
    const topic = await createTestTopic(uniqueName('shared'))
    const group = uniqueName('raw-group')
    const firstMember = new RawMember(group, topic, 'first')
    await waitUntil(
      'all partitions for the first member',
      () => firstMember.partitions.length === PARTITION_COUNT,
    )
    const secondMember = new RawMember(group, topic, 'second')
    await waitUntil('half of the partitions for each member', () =>
      [firstMember, secondMember].every(({ partitions }) => partitions.length === 2),
    )
    expect(assignedPartitions([firstMember, secondMember])).toEqual(ALL_PARTITIONS)
    await eventually('a stable group', async () => {
      const description = await describeGroup(group)
      return description?.groupState === 'Stable' ? description : null
    })
    await firstMember.stop()
    await waitUntil(
      'all partitions for the second member',
      () => secondMember.partitions.length === PARTITION_COUNT,
    )
    await secondMember.stop()
    expect((await describeGroup(group))?.groupState).toBe('Empty')
  })

  it('divides the partitions between a classic-protocol member (kafkajs) and a KIP-848 member', async () => {
    const topic = await createTestTopic(uniqueName('mixed'))
    await produceRecords(topic, 50)
    const group = uniqueName('mixed-group')
    const kafka = new Kafka({
      clientId: 'classic',
      brokers: bootstrap().split(','),
      logLevel: logLevel.NOTHING,
    })
    const consumer = kafka.consumer({
      groupId: group,
      maxWaitTimeInMs: 200,
      sessionTimeout: 6_000,
      heartbeatInterval: 200,
      rebalanceTimeout: 6_000,
    })
    await consumer.connect()
    await consumer.subscribe({ topics: [topic.name], fromBeginning: true })
    const receivedValues = new Set<string>()
    const assignedPartitions: number[] = []
    consumer.on('consumer.group_join', ({ payload }) => {
      assignedPartitions.splice(0, assignedPartitions.length, ...(payload.memberAssignment[topic.name] ?? []))
    })
    await consumer.run({
      eachMessage: ({ message }) => {
        receivedValues.add(message.value?.toString() ?? '')
        return Promise.resolve()
      },
    })
    await waitUntil(
      'all records for the classic consumer',
      () => receivedValues.size === 50 * PARTITION_COUNT,
    )
    const member = new RawMember(group, topic, 'newcomer')
    await waitUntil(
      'half of the partitions for each member',
      () => member.partitions.length === 2 && assignedPartitions.length === 2,
    )
    expect(sortNumbers([...member.partitions, ...assignedPartitions])).toEqual(ALL_PARTITIONS)
    expect(
      (await describeGroup(group))?.members
        .map(({ memberType }) => memberType)
        .sort((left, right) => left - right),
    ).toEqual([0, 1])
    await member.stop()
    await waitUntil(
      'all partitions for the classic consumer',
      () => assignedPartitions.length === PARTITION_COUNT,
    )
    const { groups } = await withCoordinatorClient(group, (client) =>
      client.call(listGroups, { statesFilter: [], typesFilter: ['classic'] }, 5),
    )
    expect(groups.map(({ groupId }) => groupId)).toContain(group)
    await consumer.disconnect()
  })

  it('keeps its members and its epoch after the coordinator is killed, and rebalances on the new coordinator', async () => {
    const topic = await createTestTopic(uniqueName('killed'))
    const group = uniqueName('killed-group')
    const members = ['a', 'b'].map((memberId) => new RawMember(group, topic, memberId))
    await waitUntil('half of the partitions for each member', () =>
      members.every(({ partitions }) => partitions.length === 2),
    )
    const previousGroupEpoch = (await describeGroup(group))?.groupEpoch
    const address = await withClient((client) => findCoordinatorAddress(client, group))
    killedBrokerIndex = bootstrap().split(',').indexOf(address)
    await cluster().supervisor.act(killedBrokerIndex + 1, 'kill')
    const newDescription = await eventually('another coordinator for the group', async () => {
      const description = await describeGroup(group).catch(nullIfUnavailable)
      return description?.errorCode === 0 ? description : null
    })
    expect(newDescription.members).toHaveLength(2)
    expect(newDescription.groupEpoch).toBe(previousGroupEpoch)
    expect(assignedPartitions(members)).toEqual(ALL_PARTITIONS)
    const thirdMember = new RawMember(group, topic, 'c')
    await waitUntil('one partition for the third member', () => thirdMember.partitions.length === 1)
    expect(assignedPartitions([...members, thirdMember])).toEqual(ALL_PARTITIONS)
    for (const member of [...members, thirdMember]) await member.stop()
    await cluster().supervisor.act(killedBrokerIndex + 1, 'start')
    killedBrokerIndex = -1
  })
})

async function withCoordinatorClient<Value>(
  group: string,
  use: (client: RawClient) => Promise<Value>,
): Promise<Value> {
  const client = await connectToCoordinator(group)
  try {
    return await use(client)
  } finally {
    client.close()
  }
}

const CONFLUENT_SCRIPT = `
import sys, time
from confluent_kafka import Consumer
bootstrap, subscription, group, wanted = sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4])
def member(name):
    consumer = Consumer({'bootstrap.servers': bootstrap, 'group.id': group, 'group.protocol': 'consumer',
                         'auto.offset.reset': 'earliest', 'client.id': name})
    consumer.subscribe([subscription])
    return consumer
members = [member('one'), member('two')]
seen = set()
deadline = time.time() + 30
while time.time() < deadline and (len(seen) < wanted or any(len(m.assignment()) != 2 for m in members)):
    for each in members:
        message = each.poll(0.05)
        if message is not None and message.error() is None:
            seen.add((message.partition(), message.offset()))
print('seen', len(seen), 'shares', sorted(len(m.assignment()) for m in members))
for each in members: each.close()
`

describe('client libraries with the consumer protocol', () => {
  it.for([
    ['by topic name', (name: string) => name],
    ['by regular expression', (name: string) => `^c.*${name.slice('confluent'.length)}$`],
  ] as const)(
    'two confluent-kafka consumers that subscribe %s read all records',
    REQUIRES_PYTHON,
    async ([, toSubscription]) => {
      const topic = await createTestTopic(uniqueName('confluent'))
      await produceRecords(topic, 25)
      const group = uniqueName('confluent-group')
      const args = [
        '-c',
        CONFLUENT_SCRIPT,
        bootstrap(),
        toSubscription(topic.name),
        group,
        String(25 * PARTITION_COUNT),
      ]
      expect(await runPython(args)).toContain('seen 100 shares [2, 2]')
      expect((await describeGroup(group))?.groupState).toBe('Empty')
    },
  )

  it('the Java console consumer reads all records', REQUIRES_JAVA, async () => {
    const topic = await createTestTopic(uniqueName('java'))
    await produceRecords(topic, 25)
    const group = uniqueName('java-group')
    const output = await runJava([
      'org.apache.kafka.tools.consumer.ConsoleConsumer',
      '--bootstrap-server',
      bootstrap(),
      '--topic',
      topic.name,
      '--group',
      group,
      '--command-property',
      'group.protocol=consumer',
      '--from-beginning',
      '--max-messages',
      '100',
      '--timeout-ms',
      '30000',
    ])
    expect(output).toContain('Processed a total of 100 messages')
    expect((await describeGroup(group))?.groupState).toBe('Empty')
  })
})
