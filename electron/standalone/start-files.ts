/** The files with which `loupe cluster` and the library start a cluster. Their readers load only if there are any. */
import type { ClusterServices } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import type { DeploymentSource } from '../engines/project/index.ts'

/** `defaults` are the settings of the files, over which the user's options win. @throws AppError. */
export async function openStartFiles({
  apply,
  brokerCount,
  source,
  from,
  isForTests,
}: {
  readonly apply: readonly string[] | undefined
  readonly brokerCount: number | undefined
  readonly source: DeploymentSource | undefined
  readonly from: string | undefined
  /** A suite starts its cluster at every run, so it gets only one line of the report. */
  readonly isForTests: boolean
}) {
  const copy = from === undefined ? undefined : await (await import('./start-copy.ts')).openStartCopy(from)
  const deployment = source && (await openDeployment(source, isForTests))
  const project =
    apply && (await (await import('./project.ts')).openProject(apply, deployment?.brokers ?? brokerCount))
  const defaults = deployment
    ? { ...deployment, configs: { ...project?.configs, ...deployment.configs } }
    : project && { ...project, racks: [] }
  return { project, deployment, defaults, copy }
}

async function openDeployment(source: DeploymentSource, isForTests: boolean) {
  const { readDeployment } = await import('../engines/project/read-deployment.ts')
  const { finishDeployment, formatReport } = await import('../engines/project/finish-deployment.ts')
  const deployment = await readDeployment({ ...source, expectsContainers: !isForTests })
  const finish = async (cluster: LocalCluster, services: ClusterServices) => {
    const report = await finishDeployment(cluster, services, deployment)
    const summary = `Settings that are left out or changed: ${report.leftOut.length}. "loupe cluster" with the same file lists them.`
    const briefLines = report.leftOut.length === 0 ? [] : [summary]
    for (const line of isForTests ? briefLines : formatReport(report))
      process.stderr.write(`loupe: ${line}\n`)
    return report
  }
  return { ...deployment, finish }
}
