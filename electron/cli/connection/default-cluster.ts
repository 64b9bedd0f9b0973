/** Chooses the local cluster of a command that names no connection. */
import type { ConnectionProfile } from '#contract/app/connections'
import { isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { UsageError } from '../../flags/options.ts'
import { listAncestors } from '../../platform/project-folder.ts'
import type { BackendCall } from '../call.ts'

type DefaultCall = Pick<BackendCall<Record<never, never>>, 'backend' | 'terminal' | 'isChange'>

/**
 * Returns the id of the working directory's project, or else of the only local cluster that runs, or else `local`. A cluster
 * that is stopped only for a snapshot counts as running, so that a command never goes to another cluster by bad timing.
 * @throws UsageError if several clusters could be meant, unless the command only reads and `local` is one of them.
 */
export async function chooseDefaultCluster(call: DefaultCall): Promise<string> {
  const { client, isApp, localAddress } = call.backend
  const profiles = (await client.connections.list({})).filter(({ id }) => isLocalId(id))
  const project = chooseProjectCluster(call, profiles)
  if (project !== undefined || profiles.length <= 1) return project ?? LOCAL_CONNECTION_ID
  const running = profiles.filter(({ id, isActive }) =>
    id === LOCAL_CONNECTION_ID && !isApp ? localAddress !== null : isActive,
  )
  const [first, second] = running
  if (first === undefined) return LOCAL_CONNECTION_ID
  if (second === undefined) call.terminal.note(`Using ${first.name}, the running local cluster.`)
  else {
    const sentence = `Several local clusters are running: ${listNames(running)}.`
    if (call.isChange || first.id !== LOCAL_CONNECTION_ID) throw refuseChoice(sentence)
    call.terminal.note(`${sentence} Using ${first.name}. Choose another with --connection.`)
  }
  return first.id
}

/** Returns undefined outside the folder of a project. @throws UsageError if several clusters could be meant. */
export function chooseProjectCluster(
  { terminal }: Pick<DefaultCall, 'terminal'>,
  profiles: readonly ConnectionProfile[],
): string | undefined {
  if (profiles.every(({ projectFolder }) => projectFolder === undefined)) return undefined
  const folder = listAncestors(process.cwd()).find((each) =>
    profiles.some(({ projectFolder }) => projectFolder === each),
  )
  const all = profiles.filter(({ projectFolder }) => folder !== undefined && projectFolder === folder)
  const running = all.filter(({ isActive }) => isActive)
  const candidates = running.length > 0 ? running : all
  const [first, second] = candidates
  if (second !== undefined) throw refuseChoice(`${folder} has several clusters: ${listNames(candidates)}.`)
  if (first !== undefined) terminal.note(`Using ${first.name}, the cluster of ${folder}.`)
  return first?.id
}

function listNames(profiles: readonly ConnectionProfile[]): string {
  return profiles.map(({ name }) => name).join(', ')
}

function refuseChoice(sentence: string): UsageError {
  return new UsageError(`${sentence} Choose one with --connection.`)
}
