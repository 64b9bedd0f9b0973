import { buildClientAccess, buildRegistryEndpoint } from '../../services/connections/client-access.ts'
import type { Address } from './select-connection.ts'

/** Returns what a service that a command runs needs to reach the cluster and its registry. */
export function toServiceAccess({ bootstrapServers, schemaRegistry, security, secrets }: Address) {
  return {
    bootstrapServers: bootstrapServers.split(','),
    credentials: buildClientAccess(security, secrets),
    schemaRegistry: schemaRegistry === null ? null : buildRegistryEndpoint(schemaRegistry, security, secrets),
  }
}
