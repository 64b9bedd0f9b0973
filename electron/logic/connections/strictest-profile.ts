import { type ConnectionProfile, GuardMode } from '#contract/app/connections'
import { listServers } from './list-servers.ts'

/** Returns the connection whose write protection applies to an address: the strictest that shares a server with it. */
export function findStrictestProfile(
  profiles: readonly ConnectionProfile[],
  bootstrapServers: string,
): ConnectionProfile | undefined {
  // A stopped local cluster has no servers, and must not match another address without any.
  const servers = listServers(bootstrapServers).filter((server) => server !== '')
  return profiles
    .filter((profile) => listServers(profile.bootstrapServers).some((server) => servers.includes(server)))
    .sort((a, b) => GuardMode.options.indexOf(b.guard) - GuardMode.options.indexOf(a.guard))[0]
}
