/** Finds the project that `loupe cluster` means. A start outside a project loads neither the stores nor the readers. */
import fs from 'node:fs'
import path from 'node:path'
import { fieldsOf, silentLogger } from '#broker/base'
import type { Project } from '#contract/kafka/local-cluster'
import { UsageError } from '../flags/options.ts'
import type { ProjectRequest } from '../flags/project-flags.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { findProjectFolder } from '../platform/project-folder.ts'

export type ProjectTarget =
  | { readonly type: 'files'; readonly files: Pick<Project, 'kind' | 'paths' | 'service'> }
  | { readonly type: 'folder'; readonly folder: string }
  | { readonly type: 'name'; readonly name: string }

/** Returns undefined outside a project. @throws UsageError if a flag requires a project. */
export async function findProject(request: ProjectRequest): Promise<ProjectTarget | undefined> {
  const { source, name, service, requiredBy } = request
  if (source !== undefined) return { type: 'files', files: source }
  if (name !== undefined) return { type: 'name', name }
  const { folder, isKnown } = findProjectFolder(process.cwd(), await listKnownFolders()) ?? {}
  if (folder !== undefined && isKnown && service === undefined) return { type: 'folder', folder }
  const files = { kind: 'compose', paths: [folder ?? ''], service } as const
  if (folder !== undefined && (await mayHaveBroker(files))) return { type: 'files', files }
  if (requiredBy === undefined) return undefined
  throw new UsageError(`--${requiredBy} requires --compose, or a working directory with a Compose file.`)
}

async function listKnownFolders(): Promise<(string | undefined)[]> {
  const home = defaultDataDirectory()
  if (fs.globSync('local-*', { cwd: path.join(home, 'clusters') }).length === 0) return []
  const store = new (await import('../store/local-cluster-store.ts')).LocalClusterStore(home, silentLogger)
  return store.listIds().map((id) => store.open(id).value.settings.project?.folder)
}

/** The start reports any other error of the files. */
async function mayHaveBroker(files: Pick<Project, 'kind' | 'paths' | 'service'>): Promise<boolean> {
  const { readDeployment } = await import('../engines/project/read-deployment.ts')
  return readDeployment(files).then(
    () => true,
    (error: unknown) => fieldsOf(fieldsOf(error)['detail'])['hasNoBroker'] !== true,
  )
}
