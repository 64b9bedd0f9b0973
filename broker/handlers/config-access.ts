/** Checks whether a client is authorized to read or change the configs of a resource. */
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { Session } from './session.ts'

/** A resource with configs. */
interface ConfigResource {
  readonly resourceType: number
  readonly resourceName: string
}

/**
 * Checks that the client is authorized to describe or alter the configs of the resource. @throws KafkaError, for
 * example TOPIC_AUTHORIZATION_FAILED.
 */
export function requireConfigAccess(
  session: Session,
  operation: 'DESCRIBE_CONFIGS' | 'ALTER_CONFIGS',
  { resourceType, resourceName }: ConfigResource,
): void {
  if (resourceType === CONFIG_RESOURCE.TOPIC) session.require(operation, 'TOPIC', resourceName)
  else if (resourceType === CONFIG_RESOURCE.GROUP) session.require(operation, 'GROUP', resourceName)
  else session.requireCluster(operation)
}

/**
 * Returns the resources whose configs the client is authorized to change, and an error result for each denied resource.
 *
 */
export function splitByConfigAccess<Resource extends ConfigResource>(
  resources: readonly Resource[],
  session: Session,
) {
  const allowedResources: Resource[] = []
  const deniedResults: (ConfigResource & { errorCode: number; errorMessage: string })[] = []
  for (const resource of resources) {
    try {
      requireConfigAccess(session, 'ALTER_CONFIGS', resource)
      allowedResources.push(resource)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      const { resourceType, resourceName } = resource
      deniedResults.push({ resourceType, resourceName, errorCode: error.code, errorMessage: error.message })
    }
  }
  return { allowedResources, deniedResults }
}
