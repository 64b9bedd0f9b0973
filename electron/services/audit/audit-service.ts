/** The `audit` service. The SQL engine reads, decodes and masks the records, and joins them in bounded memory. */
import type { Clock } from '#broker/base'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import type { ConnectionId } from '#contract/values'
import { type ClusterAccess, toAppError, withAppErrors } from '../../engines/cluster/index.ts'
import type { AuditedCluster } from './audited-cluster.ts'
import { learnFromTopics } from './learn-from-topics.ts'
import { runAudit } from './run-audit.ts'

interface Dependencies {
  readonly access: ClusterAccess
  readonly clock: Clock
  readonly isMasked: (connectionId: ConnectionId) => boolean
  readonly query: (
    connectionId: ConnectionId,
    text: string,
    context: CallContext,
  ) => ReturnType<AuditedCluster['query']>
}

export function createAuditService({ access, clock, isMasked, query }: Dependencies): AppServices['audit'] {
  const reach = (connectionId: ConnectionId, context: CallContext): AuditedCluster => ({
    client: access.client(connectionId),
    clock,
    signal: context.signal,
    isMasked: () => isMasked(connectionId),
    query: (text) => query(connectionId, text, context),
  })
  return {
    run: async function* ({ connectionId, ...options }, context) {
      try {
        yield yield* runAudit(options, reach(connectionId, context))
      } catch (error) {
        if (!context.signal.aborted) throw toAppError(error, 'The audit')
      }
    },
    learn: ({ connectionId, ...rule }, context) =>
      withAppErrors('Learning the rule', () => learnFromTopics(rule, reach(connectionId, context))),
  }
}
