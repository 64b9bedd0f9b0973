/** Evaluates the commands of all services against one state of the cluster, as `docker compose up` runs them. */
import type { ComposeService } from '../compose-service.ts'
import type { Remark } from '../notes.ts'
import type { Cluster } from './command.ts'
import { ServiceSetup } from './service-setup.ts'
import { type Refusals, Setup } from './setup.ts'
import type { StoredState } from './step.ts'

export interface InitService {
  readonly service: ComposeService
  readonly isBroker: boolean
  /** True if the report speaks of its commands even if they set nothing up. */
  readonly isReported: boolean
}

export interface Evaluation {
  readonly setup: Setup
  /** What did not have its plain effect. */
  readonly remarks: readonly Remark[]
}

/** `services` are in the order of their start. */
export function evaluateServices(
  services: readonly InitService[],
  cluster: Cluster,
  { state, refusals }: { readonly state?: StoredState; readonly refusals?: Refusals } = {},
): Evaluation {
  const setup = new Setup(state, refusals)
  const failedNames = new Set<string>()
  const blockedNames = new Set<string>()
  const results = services.map(({ service, isBroker, isReported }) => {
    const obstacle = service.dependencies.find(
      (name) => blockedNames.has(name) || (failedNames.has(name) && service.needsSuccessOf(name)),
    )
    // Loupe's brokers start in any case.
    if (obstacle !== undefined && !isBroker) {
      blockedNames.add(service.name)
      const sentence = `Its commands do not run, because it waits for ${obstacle}, which does not succeed.`
      return { service, describe: () => (isReported && service.command.length > 0 ? [sentence] : []) }
    }
    const run = new ServiceSetup(service, cluster, setup)
    if (isBroker) run.addTopicsOfVariable()
    if (run.hasFailed) failedNames.add(service.name)
    return { service, describe: () => (isReported || run.isSetup ? run.describe() : []) }
  })
  return {
    setup,
    remarks: results.flatMap(({ service, describe }) =>
      describe().map((sentence) => ({ service: service.name, sentence })),
    ),
  }
}
