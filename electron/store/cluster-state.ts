/** What a local cluster remembers of its last run, in `state.json`. It is no part of a snapshot. */
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { JsonStore } from './json-store.ts'

const ClusterState = z.object({
  /** True from a start until the user stops the cluster. */
  startsWithApp: z.boolean(),
  /** False if the cluster was down when the app ended, for example after a failed start. Another may have its ports since. */
  wasUp: z.boolean(),
  /** The port that the user had asked for when `ports` were selected. They follow it, so another one voids them. */
  requestedPort: z.int(),
  /** The ports that Loupe has selected, by their use, such as `broker-1` or `schemaRegistry`. */
  ports: z.record(z.string(), z.int().min(1).max(65_535)),
})
export type ClusterState = z.infer<typeof ClusterState>

export interface ClusterStateStore {
  read(): ClusterState
  /** Reads the file again, because the app and `loupe cluster` both write that of a project. */
  reload(): void
  /** Never throws, because a full disk must not keep the user from starting or stopping a cluster. */
  update(change: Partial<ClusterState>): void
}

/** `initial` applies while the folder has no state. */
export function openClusterState(
  folder: string,
  initial: Pick<ClusterState, 'startsWithApp' | 'wasUp'>,
  logger: Logger,
): ClusterStateStore {
  const store = new JsonStore<ClusterState>({
    file: path.join(folder, 'state.json'),
    schema: ClusterState,
    initialValue: { ...initial, requestedPort: 0, ports: {} },
    migrations: [],
    logger,
  })
  let state = store.value
  return {
    read: () => state,
    reload: () => {
      store.reload()
      state = store.value
    },
    update: (change) => {
      state = { ...state, ...change }
      try {
        if (JSON.stringify(state) !== JSON.stringify(store.value)) store.save(state)
      } catch (error) {
        logger.warn('could not store the state of a local cluster', { error: String(error) })
      }
    },
  }
}
