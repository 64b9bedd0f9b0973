import { crc32c } from '../../../protocol/index.ts'
import type { StreamsGroup } from './streams-group.ts'
import { type TaskId, type TaskList, type Tasks, toLists } from './tasks.ts'
import { inputsOf, type TopologyPlan } from './topology.ts'

/**
 * Returns the partitions that each `application.server` can answer interactive queries for. Kafka counts the changes in
 * the epoch. Loupe uses a checksum, because that stays valid when the coordinator moves.
 */
export function listEndpoints(group: StreamsGroup, { partitionCounts }: TopologyPlan) {
  const servers = new Map<
    string,
    { userEndpoint: { host: string; port: number } } & Record<keyof Tasks, Set<TaskId>>
  >()
  for (const [memberId, { userEndpoint }] of group.members) {
    if (userEndpoint === null) continue
    const address = `${userEndpoint.host}:${userEndpoint.port}`
    const server = servers.get(address) ?? { userEndpoint, active: new Set(), standby: new Set() }
    servers.set(address, server)
    for (const role of ['active', 'standby'] as const)
      for (const task of group.progressOf(memberId).assigned[role]) server[role].add(task)
  }
  const toPartitions = ({ subtopologyId, partitions }: TaskList) =>
    group.topology.subtopologies
      .filter((part) => part.subtopologyId === subtopologyId)
      .flatMap(inputsOf)
      .map((topic) => ({
        topic,
        partitions: partitions.filter((partition) => partition < (partitionCounts.get(topic) ?? 0)),
      }))
  const endpoints = [...servers.values()].map((server) => {
    const { activeTasks, standbyTasks } = toLists(server)
    return {
      userEndpoint: server.userEndpoint,
      activePartitions: activeTasks.flatMap(toPartitions),
      standbyPartitions: standbyTasks.flatMap(toPartitions),
    }
  })
  return {
    endpoints,
    epoch: endpoints.length === 0 ? 0 : crc32c(Buffer.from(JSON.stringify(endpoints))) >>> 1,
  }
}
