/** Determines the brokers of a local cluster from the requested count and the data directory. */
import { formatNames } from '../../data/index.ts'
import { FIRST_CONTROLLER_ID } from './controller-layout.ts'
import type { DataDirectory } from './data-directory.ts'

type Directory = Pick<DataDirectory, 'nodeIds' | 'storedBrokerIds'>

/**
 * Returns the ids in ascending order. After a removal they have gaps, so a broker with data comes before an empty one
 * with a lower id. In combined mode, the first `voterCount` brokers are always needed.
 */
export function selectBrokerIds(
  directory: Directory,
  { brokerCount, voterCount }: { readonly brokerCount: number; readonly voterCount: number },
): readonly number[] {
  const firstIds = Array.from({ length: brokerCount }, (_, index) => index + 1)
  const preferredIds = new Set([...firstIds.slice(0, voterCount), ...listIdsWithData(directory), ...firstIds])
  return (
    directory.storedBrokerIds(brokerCount) ?? [...preferredIds].slice(0, brokerCount).sort((a, b) => a - b)
  )
}

/** Names the brokers that have data but are not part of the cluster. Returns null if there are none. */
export function describeLeftOutBrokers(cluster: {
  readonly directory: Directory
  hasNode(nodeId: number): boolean
}): string | null {
  const idsWithData = listIdsWithData(cluster.directory)
  const leftOutIds = idsWithData.filter((id) => !cluster.hasNode(id))
  if (leftOutIds.length === 0) return null
  const names = formatNames(leftOutIds)
  return `The cluster has data of ${idsWithData.length} brokers, but was started without ${leftOutIds.length === 1 ? 'broker' : 'brokers'} ${names}. Partitions that exist only there are offline. To use this data, start the cluster with ${idsWithData.length} brokers.`
}

function listIdsWithData(directory: Directory): number[] {
  return directory.nodeIds().filter((id) => id < FIRST_CONTROLLER_ID)
}
