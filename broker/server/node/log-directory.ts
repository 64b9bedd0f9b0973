/**
 * Claims log directories for a node. The file `meta.properties` in the directory contains the ids of the node and the
 * cluster. That file is written only once.
 */

import { describeError } from '../../base/index.ts'
import { DiskError, type Runtime } from '../../base/runtime/index.ts'
import { KafkaError, type Uuid } from '../../protocol/index.ts'
import { readMetaProperties, writeMetaProperties } from '../log/checkpoint.ts'
import type { CheckedDirectory } from '../log/directories/log-directories.ts'
import { newUuid } from './new-uuid.ts'

/**
 * Assigns the directory to this node. Creates the directory if it does not exist. Returns the directory id.
 * @throws KafkaError INCONSISTENT_CLUSTER_ID if the directory belongs to another cluster or node, or DiskError if the
 * disk fails.
 */
export function claimLogDirectory(
  runtime: Pick<Runtime, 'disk' | 'random'>,
  owner: { readonly dataDirectory: string; readonly clusterId: string; readonly nodeId: number },
): Uuid {
  const { disk, random } = runtime
  disk.makeDirectory(owner.dataDirectory)
  const storedProperties = readMetaProperties(disk, owner.dataDirectory)
  if (storedProperties === null) {
    const directoryId = newUuid(random)
    writeMetaProperties(disk, owner.dataDirectory, {
      clusterId: owner.clusterId,
      nodeId: owner.nodeId,
      directoryId,
    })
    return directoryId
  }
  if (storedProperties.clusterId !== owner.clusterId || storedProperties.nodeId !== owner.nodeId) {
    throw new KafkaError(
      'INCONSISTENT_CLUSTER_ID',
      `${owner.dataDirectory} belongs to node ${storedProperties.nodeId} of cluster ${storedProperties.clusterId}, not to node ${owner.nodeId} of ${owner.clusterId}`,
    )
  }
  return storedProperties.directoryId
}

/**
 * Like `claimLogDirectory`, but does not throw a `DiskError`, because the broker can continue with its other
 * directories. If the disk has failed, `problem` describes the error and `directoryId` is null.
 * @throws KafkaError INCONSISTENT_CLUSTER_ID if the directory belongs to another cluster or node.
 */
export function tryClaimLogDirectory(
  runtime: Pick<Runtime, 'disk' | 'random'>,
  owner: { readonly path: string; readonly clusterId: string; readonly nodeId: number },
): CheckedDirectory {
  const { path } = owner
  try {
    return { path, directoryId: claimLogDirectory(runtime, { ...owner, dataDirectory: path }), problem: null }
  } catch (error) {
    if (!(error instanceof DiskError)) throw error
    return { path, directoryId: null, problem: describeError(error) }
  }
}
