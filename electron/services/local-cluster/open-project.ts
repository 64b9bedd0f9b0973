/** Finds the cluster of a project, and adds it if the project has none. */
import path from 'node:path'
import { NEWEST_RELEASE } from '#broker/model'
import { AppError } from '#contract/errors'
import { MAX_LOCAL_NAME_CHARACTERS, type Project } from '#contract/kafka/local-cluster'
import { resolveProjectFolder } from '../../platform/project-folder.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'
import { readProjectFiles } from './project-files.ts'
import { type ProjectCandidate, selectProject } from './select-project.ts'

/** Leaves room for a number. */
const MAX_DEFAULT_NAME_CHARACTERS = MAX_LOCAL_NAME_CHARACTERS - 4

export interface OpenedProject {
  readonly cluster: ManagedCluster
  readonly isNew: boolean
}

/**
 * A cluster that does not run follows these files from now on. `name` replaces only a default name.
 * @throws AppError with code `invalid-input`; DataDirectoryError.
 */
export async function openProject(
  clusters: LocalClusters,
  {
    name,
    kind,
    service,
    ...source
  }: Pick<Project, 'kind' | 'paths' | 'service'> & { readonly name?: string | undefined },
): Promise<OpenedProject> {
  const paths = source.paths.map((each) => path.resolve(each))
  const { brokers: brokerCount, brokerNames, release } = await readProjectFiles({ kind, paths, service })
  const project = { folder: resolveProjectFolder(paths[0] ?? ''), kind, paths, service, brokerNames }
  const fromFiles = { project, brokerCount, kafkaVersion: release ?? NEWEST_RELEASE }
  await clusters.requireMigrated(project)
  return clusters.whileLocked(() => {
    const defaultNames = listDefaultNames(project.folder)
    const found = selectProject(listCandidates(clusters), project)
    if (found === undefined) {
      const usedNames = clusters.listUsedNames()
      const defaultName = defaultNames.find((each) => !usedNames.includes(each)) ?? project.folder
      return {
        cluster: clusters.add({ ...fromFiles, name: name ?? defaultName, port: 0, isSecured: false }),
        isNew: true,
      }
    }
    const { cluster, isActive } = found
    const settings = cluster.settings.read()
    if (name !== undefined && name !== settings.name) {
      if (!defaultNames.includes(settings.name))
        throw new AppError(
          'invalid-input',
          `The project in ${project.folder} already has the cluster ${settings.name}. Use that cluster, or delete it first.`,
        )
      clusters.configure(cluster, { name })
    }
    if (settings.project === undefined) cluster.settings.update(fromFiles)
    else if (!isActive) cluster.settings.update({ project })
    clusters.notify(cluster.id)
    return { cluster, isNew: false }
  })
}

export function listCandidates(
  clusters: LocalClusters,
): (ProjectCandidate & { readonly cluster: ManagedCluster })[] {
  return clusters.list().map((cluster) => ({
    cluster,
    id: cluster.id,
    project: cluster.settings.read().project,
    isActive: clusters.isActive(cluster),
  }))
}

function listDefaultNames(folder: string): string[] {
  const name = path.basename(folder).trim().slice(0, MAX_DEFAULT_NAME_CHARACTERS) || 'project'
  return Array.from({ length: 99 }, (_, index) => (index === 0 ? name : `${name}-${index + 1}`))
}
