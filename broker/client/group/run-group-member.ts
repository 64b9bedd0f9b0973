import { ChangeNotifier } from '../../base/index.ts'
import type { ClientCore } from '../client-core.ts'
import { GroupMembership } from './group-membership.ts'
import type { RunGroupMemberOptions } from './group-types.ts'

/** Implements `KafkaClient.runGroupMember`. */
export async function runGroupMember(core: ClientCore, options: RunGroupMemberOptions): Promise<void> {
  const { signal } = core.scope({ signal: options.signal })
  const changeNotifier = new ChangeNotifier()
  const membership = new GroupMembership(core, { ...options, onChange: () => changeNotifier.notify() })
  const stopJoining = () => {
    if (membership.isJoining) membership.stop()
    changeNotifier.notify()
  }
  signal.addEventListener('abort', stopJoining)
  try {
    while (!signal.aborted) {
      membership.acknowledgeLoss()
      const generation = await membership.join(options).catch((error: unknown) => {
        if (signal.aborted) return null
        throw error
      })
      if (generation === null) continue
      await options.onAssigned(generation)
      while (!membership.needsRejoin && !signal.aborted)
        await changeNotifier.wait(core.runtime.clock, Number.POSITIVE_INFINITY)
      await options.onRevoked?.({ isLost: membership.isLost })
      const fatalError = membership.takeFatalError()
      if (fatalError !== null) throw fatalError
    }
    if (!options.signal.aborted) signal.throwIfAborted()
  } finally {
    signal.removeEventListener('abort', stopJoining)
    await membership.leave()
  }
}
