/** A client or tool that `npm run interop` tests. */
import type { RunningCluster } from '../../broker/start-cluster.ts'
import type { Commands } from './commands.ts'
import type { ToolchainName } from './toolchains.ts'

/** The cluster and the environment of one run. */
export interface Run {
  /** A new cluster that no other program uses. */
  readonly cluster: RunningCluster
  readonly bootstrap: string
  readonly brokers: number
  /** An empty folder for the files of this run. It is deleted at the end. */
  readonly folder: string
  /** Starts commands. They are stopped at the end of the run. */
  readonly commands: Commands
  /** Starts another cluster with the same number of brokers. It is stopped at the end of the run. */
  readonly startCluster: () => Promise<RunningCluster>
}

export interface Program {
  readonly name: string
  readonly toolchain: ToolchainName
  /** The package name in the toolchain's dependency file, such as `go.mod`. The result table shows its version. */
  readonly package: string
  readonly checks: string
  /** Maximum time for one run. Default: 60 s. */
  readonly limitMs?: number
  /** True if the program starts its own one-broker cluster. It then does not run again for three brokers. */
  readonly isSingleBroker?: boolean
  /** Broker configs that the program needs. */
  readonly configs?: Readonly<Record<string, string>>
  /** Returns the reason why the program cannot run on this machine, or null. */
  readonly missingReason?: () => string | null
  /** Rejects with `CheckFailure` if a check fails. */
  readonly run: (run: Run) => Promise<void>
}
