/** The checks of AlterConfigs and IncrementalAlterConfigs that brokers and controllers share. Source: ConfigAdminManager. */

import { findDuplicates } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { applyOperations, CONFIG_OPERATIONS, type ConfigScope } from '../config/alter.ts'
import { MAX_INT32 } from '../config/definition.ts'
import type { ConfigValues } from '../config/resolve.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from './configs.ts'

/** A resource with configs. */
export interface ConfigResource {
  readonly resourceType: number
  readonly resourceName: string
}

/** One resource of a request. Only IncrementalAlterConfigs has operations. */
export interface ResourceChange extends ConfigResource {
  readonly configs: readonly {
    readonly name: string
    readonly value: string | null
    readonly configOperation?: number
  }[]
}

/** The result for one resource. */
export interface AlterResult extends ConfigResource {
  readonly errorCode: number
  readonly errorMessage: string | null
}

/** Calls `alter` for each resource that is well formed and not repeated. A KafkaError becomes the result of its resource. */
export function answerResources<Resource extends ResourceChange>(
  resources: readonly Resource[],
  alter: (resource: Resource) => void,
): AlterResult[] {
  const duplicateKeys = findDuplicates(resources.map(keyOfResource))
  return resources.map((resource) => {
    const { resourceType, resourceName, configs } = resource
    try {
      if (duplicateKeys.has(keyOfResource(resource)))
        throw new KafkaError('INVALID_REQUEST', 'The request contains the resource more than once')
      const [duplicateName] = findDuplicates(configs.map(({ name }) => name))
      if (duplicateName !== undefined)
        throw new KafkaError('INVALID_REQUEST', `Config ${duplicateName} appears more than once`)
      const empty = configs.find(
        ({ value, configOperation }) => value === null && configOperation !== CONFIG_OPERATIONS.DELETE,
      )
      if (empty !== undefined)
        throw new KafkaError('INVALID_REQUEST', `Null value not supported for config ${empty.name}`)
      alter(resource)
      return { errorCode: 0, errorMessage: null, resourceType, resourceName }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return { errorCode: error.code, errorMessage: error.message, resourceType, resourceName }
    }
  })
}

/** Returns a key that is equal for equal resources. */
export function keyOfResource({ resourceType, resourceName }: ConfigResource): string {
  return `${resourceType}:${resourceName}`
}

/** Parses the name of a broker resource. @throws KafkaError INVALID_REQUEST. */
export function parseBrokerId(resourceName: string): number {
  if (/^\+?\d+$/.test(resourceName) && Number(resourceName) <= MAX_INT32) return Number(resourceName)
  throw new KafkaError('INVALID_REQUEST', `"${resourceName}" is not a broker id`)
}

/** Returns the overrides of a resource after a change. AlterConfigs has no operations: it sets each config. */
export function applyChange(
  scope: ConfigScope,
  { configs }: ResourceChange,
  overrides: ConfigValues,
): ConfigValues {
  const operations = configs.map(({ name, value, configOperation = CONFIG_OPERATIONS.SET }) => ({
    name,
    value,
    operation: configOperation,
  }))
  return applyOperations(scope, overrides, operations)
}

/** @throws KafkaError INVALID_REQUEST if the resource cannot have stored configs. */
export function scopeOf({ resourceType, resourceName }: ResourceChange): ConfigScope {
  if (resourceType === CONFIG_RESOURCE.BROKER) return resourceName === ALL_BROKERS ? 'all-brokers' : 'broker'
  const scope = SCOPE_BY_RESOURCE_TYPE.get(resourceType)
  if (scope === undefined)
    throw new KafkaError('INVALID_REQUEST', `Configs of resource type ${resourceType} are not supported`)
  if (resourceName === '')
    throw new KafkaError('INVALID_REQUEST', `The name of the ${scope} resource is empty`)
  return scope
}

const SCOPE_BY_RESOURCE_TYPE: ReadonlyMap<number, ConfigScope> = new Map([
  [CONFIG_RESOURCE.TOPIC, 'topic'],
  [CONFIG_RESOURCE.GROUP, 'group'],
  [CONFIG_RESOURCE.CLIENT_METRICS, 'client-metrics'],
])
