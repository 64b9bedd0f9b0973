import { expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { World } from '#broker/testing/simulation/world/world'
import { scaleTimeout } from '#broker/testing/time-limits'
import { findSilentGroups } from '../../../services/health/silent-groups.ts'
import { SickCluster } from '../../../testing/sick/sick-cluster.ts'
import { FAULTS } from '../../../testing/sick/sick-faults.ts'
import { GROUP_IDS, TOPIC } from '../../../testing/sick/sick-topic.ts'
import { readLoggedGroups } from './logged-groups.ts'

const toText = (rows: readonly { partition: number; offset: unknown }[] = []) =>
  rows
    .map(({ partition, offset }) => `${partition}@${String(offset)}`)
    .sort()
    .join(' ')

it.each(listSeeds(3))(
  'finds the offsets that the silent coordinator has, while they change (seed %i)',
  async (seed) => {
    const world = new World(seed)
    const { dice, director } = world
    const sick = new SickCluster(world, 3)
    const { admin } = sick.topic.operator
    const rounds: { found: string[]; truth: string[] }[] = []
    let [isDone, healthReason, expectedLag] = [false, '', '']
    director.spawn(async () => {
      await sick.start()
      director.every(4, () => {})
      const silentId = (await sick.topic.readTruth()).coordinatorIds.get(GROUP_IDS[0] ?? '') ?? -1
      const producer = sick.topic.operator.transactionalProducer({ transactionalId: 'billing' })
      await producer.init()
      FAULTS['dropped packets'](sick, silentId).begin()
      const laptop = sick.openLaptop()
      const { view, process } = laptop
      await view.admin.listGroups()
      for (let round = 0; round < 4; round++) {
        // The first round writes more than the first fetch covers.
        for (let count = round === 0 ? 500 : 10; count > 0; count--) {
          const groupId = round === 0 && count > 20 ? (GROUP_IDS[0] ?? '') : dice.pick(GROUP_IDS)
          const offsets = sick.topic.partitions
            .filter(() => dice.chance(0.6))
            .map((partition) => ({ topic: TOPIC, partition, offset: dice.below(1_000) }))
          const kind = count > 20 ? 'plain' : dice.pick(['plain', 'commit', 'abort', 'delete'] as const)
          if (offsets.length === 0) continue
          if (kind === 'plain') await admin.alterGroupOffsets(groupId, offsets)
          else if (kind === 'delete')
            await admin
              .deleteGroupOffsets(groupId, offsets)
              .catch((error: unknown) => expect(error).toMatchObject({ errorName: 'GROUP_ID_NOT_FOUND' }))
          else {
            await producer.begin()
            await producer.sendOffsets(offsets, {
              groupId,
              member: null,
            })
            await producer[kind]()
          }
        }
        await director.sleep(3_000)
        await view.admin.listGroups()
        const { groups } = await readLoggedGroups(view, {
          clock: process,
          signal: new AbortController().signal,
        })
        const { coordinatorIds } = await sick.topic.readTruth()
        const truth = await admin.listGroupOffsets(
          GROUP_IDS.filter((id) => coordinatorIds.get(id) === silentId),
        )
        rounds.push({
          found: truth.map(({ groupId }) => toText(groups.get(groupId)?.offsets)),
          truth: truth.map(({ partitions }) => toText(partitions)),
        })
      }
      const truth = await sick.topic.readTruth()
      const [groupId = ''] = GROUP_IDS
      await admin.alterGroupOffsets(
        groupId,
        sick.topic.partitions.map((partition) => ({ topic: TOPIC, partition, offset: 0 })),
      )
      await director.sleep(3_000)
      const [worst] = await findSilentGroups(view, { clock: process, signal: new AbortController().signal })
      healthReason = worst?.reason ?? ''
      const partitions = (await view.metadata({})).topics.get(TOPIC)?.partitions ?? []
      const readable = partitions.filter(({ replicas }) => replicas.some((id) => id !== silentId))
      const lag = readable.reduce((sum, { partition }) => sum + (truth.endOffsets[partition] ?? 0), 0)
      expectedLag = `${readable.length < partitions.length ? 'at least ' : ''}${lag}`
      laptop.close()
      isDone = true
    })
    await world.scheduler.runUntil(() => isDone, 1)
    expect(healthReason).toContain(`Its lag is ${expectedLag}.`)
    expect(rounds.flatMap(({ truth }) => truth).join('')).toContain('@')
    expect(rounds.map(({ found }) => found)).toEqual(rounds.map(({ truth }) => truth))
  },
  scaleTimeout(60_000),
)
