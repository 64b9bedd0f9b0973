/** Makes plans read the cluster when they are asked for. Pages share reads and refusals that can be minutes old. */
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess } from '../cluster/index.ts'

interface PlanInput {
  readonly connectionId: ConnectionId
  readonly sourceId?: ConnectionId | undefined
  /** A poll keeps the refusals, because the brokers would log them again. */
  readonly isPoll?: boolean | undefined
}

/** Returns the given services. Their methods that decide about a change first discard what the view remembers. */
export function withFreshPlans(access: Pick<ClusterAccess, 'peek'>, services: AppServices): AppServices {
  const afresh =
    <Input extends PlanInput, Output>(method: (input: Input, context: CallContext) => Output) =>
    (input: Input, context: CallContext) => {
      for (const id of [input.connectionId, input.sourceId ?? []].flat())
        if (input.isPoll === true) access.peek(id)?.forgetReads()
        else access.peek(id)?.forget()
      return method(input, context)
    }
  const { balancer, changes, configFiles, offsets } = services
  return {
    ...services,
    balancer: { ...balancer, plan: afresh(balancer.plan), checkStop: afresh(balancer.checkStop) },
    changes: { ...changes, preview: afresh(changes.preview), apply: afresh(changes.apply) },
    configFiles: {
      ...configFiles,
      plan: afresh(configFiles.plan),
      compare: afresh(configFiles.compare),
      export: afresh(configFiles.export),
    },
    offsets: { ...offsets, plan: afresh(offsets.plan) },
  }
}
