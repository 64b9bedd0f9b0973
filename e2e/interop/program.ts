/** A client or tool that `npm run interop` tests. */

import type { RunningCluster } from '../../broker/launch/start-cluster.ts'
import type { FindingKind } from '../../broker/model/applications/application.ts'
import type { CommandRunner } from './commands.ts'
import type { javaCommand, ToolchainName } from './toolchains.ts'

/** The cluster and the environment of one run. */
export interface RunContext {
  /** A new cluster that no other program uses. */
  readonly cluster: RunningCluster
  readonly bootstrap: string
  readonly brokerCount: number
  /** An empty folder for the files of this run. It is deleted at the end. */
  readonly folder: string
  /** Starts child processes, and stops them at the end of the run. */
  readonly commands: CommandRunner
  /** Runs Kafka's brokers and tools from other jars than those of `javaCommand`. */
  readonly java?: typeof javaCommand
  /** Starts another cluster with the same number of brokers. It is stopped at the end of the run. */
  readonly startCluster: () => Promise<RunningCluster>
}

export interface Program {
  readonly name: string
  readonly toolchain: ToolchainName
  /** Further toolchains that the program needs. */
  readonly otherToolchains?: readonly ToolchainName[]
  /**
   * The package name in the toolchain's dependency file, such as `go.mod`. The result table shows the version of this
   * package.
   */
  readonly package: string
  readonly checksDescription: string
  /** Maximum time for one run. Default: 60 s. */
  readonly timeoutMs?: number
  /**
   * True if the program starts its own one-broker cluster. Such a program runs only once. Other programs run twice:
   * with one broker and with three.
   */
  readonly isSingleBroker?: boolean
  /** If set, the run fails on any serious finding of Clients but these, which the program causes on purpose. */
  readonly intendedFindings?: readonly FindingKind[]
  /** Broker configs that the program needs. */
  readonly configs?: Readonly<Record<string, string>>
  /** Returns the reason why the program cannot run on this machine, or null. */
  readonly skipReason?: () => string | null
  /** Rejects with `CheckFailure` if a check fails. A string is a score for the result table. */
  readonly run: (run: RunContext) => Promise<unknown>
}
