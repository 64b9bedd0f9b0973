import type { ClusterServices, DeploymentReport, openLocalCluster } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import type { Deployment, DeploymentSource } from '../../../engines/project/index.ts'

type Configs = Readonly<Record<string, string>>

/** What `loupe cluster` adds to the cluster of a project while it runs that cluster. None of it is stored. */
export interface TerminalRun {
  readonly source: Pick<DeploymentSource, 'hasFreePorts' | 'bindHost' | 'containers'>
  /** Replace the options that the files and the settings give. */
  readonly options: Partial<Parameters<typeof openLocalCluster>[0]>
  addConfigs(configs: Configs): Promise<Configs>
  beforeOpen(): Promise<void>
  /** Runs after each start of the whole cluster. Its error fails that start. */
  afterStart(parts: {
    readonly cluster: LocalCluster
    readonly services: ClusterServices | null
    readonly deployment: Deployment
    readonly report: DeploymentReport
    readonly isRestart: boolean
  }): Promise<void>
  beforeStop(): Promise<void>
}
