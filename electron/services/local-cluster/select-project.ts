/** Decides which stored cluster the files of a project mean. */
import fs from 'node:fs'
import type { Project } from '#contract/kafka/local-cluster'
import type { ConnectionId } from '#contract/values'
import { splitProjectPath } from '../../platform/project-folder.ts'
import { toKeptDataId } from '../../store/migrate-kept-data.ts'

export interface ProjectCandidate {
  readonly id: ConnectionId
  readonly project: Project | undefined
  readonly isActive: boolean
}

/**
 * A folder has one cluster, whichever of its files is named, as a Compose project has one container for each service. Only
 * files with other brokers make a further cluster, because these brokers could not serve the stored replicas.
 */
export function selectProject<Candidate extends ProjectCandidate>(
  candidates: readonly Candidate[],
  wanted: Project,
): Candidate | undefined {
  const keptId = toKeptDataId(wanted)
  const kept = candidates.filter(({ id, project }) => id === keptId && project === undefined)
  const select = (matches: (project: Project) => boolean) =>
    candidates.filter(({ project }) => project?.folder === wanted.folder && matches(project))
  const hasSameFile = (project: Project) => toFileKey(project) === toFileKey(wanted)
  const sharedCount = ({ brokerNames }: Project) =>
    brokerNames.filter((name) => wanted.brokerNames.includes(name)).length
  const tiers = [
    [
      ...kept,
      ...select(
        (project) => hasSameFile(project) && (project.service === wanted.service || sharedCount(project) > 0),
      ),
    ],
    select(
      (project) =>
        project.brokerNames.length === wanted.brokerNames.length &&
        sharedCount(project) === wanted.brokerNames.length,
    ),
    // The file was renamed.
    select(({ paths: [file = ''], service }) => service === wanted.service && !fs.existsSync(file)),
  ]
  return preferOne(tiers.find((tier) => tier.length > 0) ?? [], keptId)
}

/** Returns the cluster that `loupe cluster` starts in a folder, or undefined if it could be several. */
export function selectDefaultProject<Candidate extends ProjectCandidate>(
  candidates: readonly Candidate[],
): Candidate | undefined {
  const active = candidates.filter(({ isActive }) => isActive)
  if (candidates.length === 1 || active.length === 1) return active[0] ?? candidates[0]
  const usual = candidates.find(
    ({ project }) => project && splitProjectPath(project.paths[0] ?? '').fileName === '' && !project.service,
  )
  return usual?.project && selectProject(candidates, usual.project)
}

/** Versions up to 0.9.0 could store several clusters for one file. The terminal then continues with its own data. */
function preferOne<Candidate extends ProjectCandidate>(
  candidates: readonly Candidate[],
  keptId: ConnectionId,
) {
  return (
    candidates.find(({ isActive }) => isActive) ?? candidates.find(({ id }) => id === keptId) ?? candidates[0]
  )
}

function toFileKey({ paths: [file = ''] }: Project): string {
  const { folder, fileName } = splitProjectPath(file)
  return `${folder}\n${fileName}`
}
