/**
 * Simulates a group with random membership changes, topic changes, expired sessions and coordinator restarts. Checks
 * that no partition ever has two owners, and that every partition has an owner some time after the last change. The
 * checks correspond to these properties in the formal models of KIP-848: NoDoubleClientAssignment, ValidMemberEpoch,
 * EventuallyConverges.
 */

import assert from 'node:assert/strict'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { GroupFixture } from '../../../testing/group-fixture.ts'
import {
  ClassicProtocolClient,
  ConsumerProtocolClient,
  type SimulatedConsumer,
} from '../../../testing/simulated-consumer.ts'

const STEP_COUNT = 120
const ROUND_COUNT = 40
const TOPICS = ['orders', 'clicks', 'views', 'likes']

class Simulation {
  fixture: GroupFixture
  readonly clients: SimulatedConsumer[] = []
  readonly #random: SeededRandom
  readonly #protocolMix: 'consumer' | 'mixed'
  #createdClientCount = 0
  #lastSeenGroupEpoch = 0

  constructor(seed: number, protocolMix: 'consumer' | 'mixed') {
    this.fixture = new GroupFixture({ seed, coordinatorSettings: { initialRebalanceDelayMs: 10 } })
    this.#random = new SeededRandom(seed)
    this.#protocolMix = protocolMix
  }

  async step(): Promise<void> {
    const { clients } = this
    const random = this.#random
    const choice = random.below(20)
    if (choice < 3 && clients.length < 7) clients.push(this.#createClient())
    else if (choice === 3) this.#removeRandomClient()?.leave(this.fixture)
    else if (choice === 4)
      this.#removeRandomClient() // Simulates a crash: the client disappears without leaving the group.
    else if (choice < 8) this.#changeTopics()
    else if (choice === 8) this.fixture = await this.fixture.restart()
    else clients[random.below(Math.max(1, clients.length))]?.sendRequests(this.fixture)
    await this.settle()
    // Occasionally let all clients send a heartbeat, so that their sessions do not expire.
    if (random.below(4) === 0) await this.runRound(1 + random.below(8_000))
  }

  /** Lets each client send its requests and handle the responses, then advances the clock. */
  async runRound(elapsedMs: number): Promise<void> {
    for (const client of this.clients) {
      client.sendRequests(this.fixture)
      await this.settle()
    }
    await this.fixture.advance(elapsedMs)
    await this.settle()
  }

  async settle(): Promise<void> {
    await this.fixture.settle()
    for (const client of this.clients) client.handleResponses()
    await this.fixture.settle()
    this.#checkNoPartitionHasTwoOwners()
    await this.#checkGroup()
  }

  #checkNoPartitionHasTwoOwners(): void {
    const owners = new Map<string, string>()
    for (const { name, ownedPartitions } of this.clients) {
      for (const partition of ownedPartitions) {
        assert.equal(owners.get(partition) ?? name, name, `${partition} has two owners`)
        owners.set(partition, name)
      }
    }
  }

  async #checkGroup(): Promise<void> {
    const [listedGroup] = this.fixture.coordinator.listGroups()
    if (listedGroup?.groupType !== 'consumer') {
      this.#lastSeenGroupEpoch = 0
      return
    }
    const group = await this.fixture.coordinator.describeConsumerGroup('shop')
    expect(group.groupEpoch).toBeGreaterThanOrEqual(this.#lastSeenGroupEpoch)
    expect(group.assignmentEpoch).toBeLessThanOrEqual(group.groupEpoch)
    this.#lastSeenGroupEpoch = group.groupEpoch
    const assignedPartitions = new Set<string>()
    for (const member of group.members ?? []) {
      assert.ok(member.memberEpoch <= group.groupEpoch, 'a member epoch is above the group epoch')
      for (const { topicId, partitions } of member.assignment.topicPartitions ?? []) {
        for (const partition of partitions) {
          assert.ok(!assignedPartitions.has(`${topicId}:${partition}`), 'a partition is assigned twice')
          assignedPartitions.add(`${topicId}:${partition}`)
        }
      }
    }
  }

  #createClient(): SimulatedConsumer {
    const random = this.#random
    this.#createdClientCount += 1
    const topics = TOPICS.filter(() => random.below(2) === 0)
    const name = `m${this.#createdClientCount}`
    if (this.#protocolMix === 'mixed' && random.below(2) === 0) {
      return new ClassicProtocolClient(name, topics.length === 0 ? ['orders'] : topics)
    }
    const regex = random.below(4) === 0 ? '(v|l).*' : null
    return new ConsumerProtocolClient(name, { topics, regex }, random)
  }

  #removeRandomClient(): SimulatedConsumer | undefined {
    return this.clients.splice(this.#random.below(Math.max(1, this.clients.length)), 1)[0]
  }

  #changeTopics(): void {
    const random = this.#random
    const name = TOPICS[random.below(TOPICS.length)] ?? 'orders'
    const partitionCount = this.fixture.image.topics.get(name)?.partitions.length ?? 0
    if (partitionCount > 0 && random.below(4) === 0) this.fixture.removeTopic(name)
    else
      this.fixture.putTopic(
        name,
        partitionCount + 1,
        partitionCount === 0 ? `${random.below(1_000)}` : this.#topicIdSuffix(name),
      )
  }

  /**
   * Returns the suffix of a topic's id. The suffix distinguishes a re-created topic from a deleted topic with the same
   * name.
   */
  #topicIdSuffix(name: string): string {
    const topicId = this.fixture.image.topics.get(name)?.topicId ?? ''
    return topicId.slice(name.length, -1)
  }

  /** Adds a member that uses the consumer protocol. */
  addConsumerProtocolClient(): void {
    this.#createdClientCount += 1
    const subscription = { topics: TOPICS, regex: null }
    this.clients.push(new ConsumerProtocolClient(`m${this.#createdClientCount}`, subscription, this.#random))
  }

  /** Asserts that every partition of the subscribed topics has exactly one owner. */
  expectConverged(): void {
    const { image } = this.fixture
    const ownedPartitions = this.clients.flatMap((client) => [...client.ownedPartitions])
    const subscribedPartitions = new Set<string>()
    for (const client of this.clients) {
      const { topics, regex } = client.subscription
      for (const topic of image.topics.all()) {
        const isSubscribed = topics.includes(topic.name) || (regex !== null && /^(v|l).*$/.test(topic.name))
        if (!isSubscribed) continue
        for (const { partition } of topic.partitions)
          subscribedPartitions.add(`${topic.topicId}:${partition}`)
      }
    }
    expect(ownedPartitions.toSorted()).toEqual([...subscribedPartitions].sort())
  }
}

async function runSimulation(seed: number, protocolMix: 'consumer' | 'mixed'): Promise<void> {
  const simulation = new Simulation(seed, protocolMix)
  for (let step = 0; step < STEP_COUNT; step += 1) await simulation.step()
  // Add a consumer protocol member, so that the group is a consumer group and the coordinator detects topic changes. In
  // a classic group, the group leader would have to detect them.
  simulation.addConsumerProtocolClient()
  for (let round = 0; round < ROUND_COUNT; round += 1) await simulation.runRound(3_000)
  simulation.expectConverged()
  await simulation.fixture.stop()
  expect(simulation.fixture.clock.pendingCount).toBe(0)
}

const SEEDS = listSeeds(20)

describe('a consumer group under random changes', () => {
  it.each(SEEDS)('never assigns a partition to two members, and converges (seed %i)', (seed) =>
    runSimulation(seed, 'consumer'),
  )
})

describe('a group with members of both protocols under random changes', () => {
  it.each(SEEDS)('never assigns a partition to two members, and converges (seed %i)', (seed) =>
    runSimulation(seed, 'mixed'),
  )
})
