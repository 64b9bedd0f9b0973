import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import type { JoinGroupResponseInput } from '../../protocol/generated/join-group.ts'
import type { SyncGroupResponseInput } from '../../protocol/generated/sync-group.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import { GroupFixture, type TrackedPromise } from '../../testing/group-fixture.ts'

const PARTITION_COUNT = 6
const STEP_COUNT = 150

/** A simulated group member. It can crash, and it can miss its session timeout. */
interface SimulatedClient {
  readonly instanceId: string | null
  memberId: string
  generation: number
  pendingJoin: TrackedPromise<JoinGroupResponseInput> | null
  pendingSync: TrackedPromise<SyncGroupResponseInput> | null
  /** The partitions that were assigned to the client in `generation`. */
  assignedPartitionIds: readonly number[]
}

/**
 * Sends random requests and simulates crashes and expired sessions. Checks the invariants after each step.
 */
async function runSimulation(seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const fixture = new GroupFixture({ seed })
  const clients: SimulatedClient[] = Array.from({ length: 5 }, (_, index) => ({
    instanceId: index < 2 ? `till-${index}` : null,
    memberId: '',
    generation: -1,
    pendingJoin: null,
    pendingSync: null,
    assignedPartitionIds: [],
  }))
  for (let step = 0; step < STEP_COUNT; step += 1) {
    const client = clients[random.below(clients.length)]
    if (client === undefined) continue
    sendRandomRequest(fixture, client, random)
    await fixture.advance(random.below(4) === 0 ? random.below(8_000) : 10)
    for (const otherClient of clients) handleResponses(fixture, otherClient)
    await fixture.settle()
    for (const otherClient of clients) handleResponses(fixture, otherClient)
    checkInvariants(fixture, clients)
  }
  await fixture.stop()
  expect(fixture.clock.pendingCount).toBe(0)
}

function sendRandomRequest(fixture: GroupFixture, client: SimulatedClient, random: SeededRandom): void {
  const { memberId, generation } = client
  switch (random.below(6)) {
    case 0:
    case 1:
      if (client.pendingJoin === null) {
        const request = { memberId, groupInstanceId: client.instanceId, rebalanceTimeoutMs: 20_000 }
        client.pendingJoin = fixture.join(request, { requiresKnownMemberId: true })
        client.assignedPartitionIds = []
      }
      return
    case 2:
      fixture.leave([{ memberId, groupInstanceId: client.instanceId }])
      Object.assign(client, { memberId: '', assignedPartitionIds: [], pendingJoin: null, pendingSync: null })
      return
    case 3:
      // Simulates a crash: the client ignores pending responses and loses its member id.
      Object.assign(client, { memberId: '', assignedPartitionIds: [], pendingJoin: null, pendingSync: null })
      return
    default:
      if (memberId !== '' && fixture.heartbeat(memberId, generation, client.instanceId) !== 'NONE')
        client.assignedPartitionIds = []
  }
}

function handleResponses(fixture: GroupFixture, client: SimulatedClient): void {
  const joinResponse = client.pendingJoin?.value
  if (joinResponse !== undefined && joinResponse !== null) {
    client.pendingJoin = null
    client.memberId = joinResponse.memberId
    if (joinResponse.errorCode === 0) {
      client.generation = joinResponse.generationId ?? -1
      const assignments = joinResponse.skipAssignment === true ? [] : assignRoundRobin(joinResponse)
      const { memberId, generation, instanceId } = client
      client.pendingSync = fixture.sync({
        memberId,
        generationId: generation,
        groupInstanceId: instanceId,
        assignments,
      })
    } else if (joinResponse.memberId === '' || joinResponse.errorCode !== 79) client.memberId = ''
  }
  const syncResponse = client.pendingSync?.value
  if (syncResponse !== undefined && syncResponse !== null) {
    client.pendingSync = null
    client.assignedPartitionIds = syncResponse.errorCode === 0 ? [...syncResponse.assignment] : []
  }
  if (client.pendingSync?.error !== null && client.pendingSync !== null) client.pendingSync = null
}

function assignRoundRobin(joinResponse: JoinGroupResponseInput) {
  const members = joinResponse.members ?? []
  return members.map(({ memberId }, index) => ({
    memberId,
    assignment: Buffer.from(
      Array.from({ length: PARTITION_COUNT }, (_, partition) => partition).filter(
        (partition) => partition % members.length === index,
      ),
    ),
  }))
}

function checkInvariants(fixture: GroupFixture, clients: readonly SimulatedClient[]): void {
  const group = fixture.coordinator.describeGroup('shop')
  if (group === null) return
  const memberIds = group.members.map(({ memberId }) => memberId)
  expect(new Set(memberIds).size).toBe(memberIds.length)
  const instanceIds = group.members.flatMap(({ groupInstanceId }) =>
    typeof groupInstanceId === 'string' ? [groupInstanceId] : [],
  )
  expect(new Set(instanceIds).size).toBe(instanceIds.length)
  if (group.groupState === 'Empty') expect(memberIds).toEqual([])
  if (group.groupState === 'Stable') {
    const assignedPartitions = group.members.flatMap(({ memberAssignment }) => [...memberAssignment])
    expect(new Set(assignedPartitions).size).toBe(assignedPartitions.length)
  }
  const generations = clients
    .filter(({ assignedPartitionIds }) => assignedPartitionIds.length > 0)
    .map(({ generation }) => generation)
  for (const generation of generations) {
    const ownedPartitions = clients
      .filter((client) => client.generation === generation)
      .flatMap((client) => client.assignedPartitionIds)
    expect(new Set(ownedPartitions).size).toBe(ownedPartitions.length)
  }
  const storedGenerations = fixture
    .storedRecords()
    .flatMap((record) => (record.type === 'group' && record.value !== null ? [record.value.generation] : []))
  expect(storedGenerations).toEqual(storedGenerations.toSorted((left, right) => left - right))
}

describe('a group with random clients', () => {
  it.each(listSeeds(caseCount(25)))(
    'never decreases the generation, and never assigns a partition to two members (seed %i)',
    (seed) => runSimulation(seed),
  )
})
