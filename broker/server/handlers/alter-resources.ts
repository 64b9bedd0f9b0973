/** What a broker does for AlterConfigs and IncrementalAlterConfigs. Source: ConfigAdminManager. */

import { KafkaError } from '../../protocol/index.ts'
import { checkOverrides, isBrokerScope } from '../config/alter.ts'
import {
  type AlterResult,
  answerResources,
  applyChange,
  keyOfResource,
  type ResourceChange,
  scopeOf,
} from '../metadata/config-requests.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { requireConfigAccess, requireOwnBrokerId } from './config-access.ts'
import type { RequestContext } from './handler.ts'
import type { BrokerServices } from './services.ts'

/**
 * Checks each resource, changes log levels, and calls `forward` with the resources that the controller must change.
 * The results are in the order of the request.
 */
export async function alterResources<Resource extends ResourceChange>(
  request: { readonly resources: readonly Resource[]; readonly validateOnly: boolean },
  { services, session }: RequestContext<BrokerServices>,
  api: {
    readonly replacesAll: boolean
    readonly forward: (resources: Resource[]) => Promise<{ readonly responses: readonly AlterResult[] }>
  },
): Promise<{ responses: AlterResult[] }> {
  const forwardedResources: Resource[] = []
  const ownResults = answerResources(request.resources, (resource) => {
    const isLogger = resource.resourceType === CONFIG_RESOURCE.BROKER_LOGGER
    if (!RESOURCE_TYPES.has(resource.resourceType) || (isLogger && api.replacesAll))
      throw new KafkaError(
        'INVALID_REQUEST',
        `This request cannot change configs of resource type ${resource.resourceType}`,
      )
    requireConfigAccess(session, 'ALTER_CONFIGS', resource)
    if (isLogger) {
      requireOwnBrokerId(resource, services.brokerId)
      return services.logLevels.alter(resource.configs, request)
    }
    const scope = scopeOf(resource)
    if (scope === 'broker') requireOwnBrokerId(resource, services.brokerId)
    if (isBrokerScope(scope)) {
      const { sources } = services.configs
      const oldOverrides = scope === 'broker' ? sources.dynamic : sources.dynamicDefault
      const newOverrides = applyChange(scope, resource, api.replacesAll ? new Map() : oldOverrides)
      checkOverrides(scope, { oldOverrides, newOverrides }, sources)
    }
    forwardedResources.push(resource)
  })
  const { responses } =
    forwardedResources.length === 0 ? { responses: [] } : await api.forward(forwardedResources)
  const resultsByKey = new Map(responses.map((result) => [keyOfResource(result), result]))
  return { responses: ownResults.map((result) => resultsByKey.get(keyOfResource(result)) ?? result) }
}

const RESOURCE_TYPES: ReadonlySet<number> = new Set(Object.values(CONFIG_RESOURCE))
