/** What `loupe clients` and `loupe faults` share. */
import type { ClusterCall } from '../call.ts'
import { integerFlag } from '../flags.ts'
import { type ReachedLab, reachLab } from './reach-lab.ts'

export const LAB_FLAGS = {
  'control-port': integerFlag('the control port of a cluster started with --ephemeral', {
    min: 1,
    max: 65_535,
  }),
}

export function labOfCall(
  { backend, connection: { bootstrapServers }, connectionId, options, flags }: ClusterCall<typeof LAB_FLAGS>,
  confirmation?: string,
): ReachedLab {
  return reachLab(backend, {
    connectionId,
    bootstrapServers,
    options,
    confirmation,
    controlPort: flags['control-port'],
  })
}
