import type { Clients, Faults } from '#broker/model'

type Later<Method extends (...args: never[]) => unknown> = (
  ...args: Parameters<Method>
) => ReturnType<Method> | Promise<ReturnType<Method>>

/** The lab of a local cluster. If another process runs the cluster, every result is a promise. */
export interface ReachableLab {
  readonly clients: Omit<Clients, 'runs' | 'stopRun'> & {
    readonly runs: Later<Clients['runs']>
    readonly stopRun: Later<Clients['stopRun']>
  }
  readonly faults: Omit<Faults, 'findWarning'> & { readonly findWarning: Later<Faults['findWarning']> }
}
