/** The changes that the commands of a Compose file make to a cluster, and the state that they start from. */
import type { ConfigChange, ConfigResource, QuotaChange } from '#broker/client'
import type { Acl } from '#broker/security'
import type { ScramUser } from '#broker/server'

export interface SetupTopic {
  readonly name: string
  /** -1 for the broker's default. */
  readonly partitionCount: number
  readonly replicationFactor: number
  /** Only the overrides. */
  readonly configs: ReadonlyMap<string, string>
  /** The other configs of a stored topic. `isDefault` is false for a value that the broker sets. */
  readonly inheritedConfigs?: ReadonlyMap<string, { readonly value: string; readonly isDefault: boolean }>
}

export type QuotaEntity = QuotaChange['entity']
export type Credential = Omit<ScramUser, 'password'>

/** One request to the cluster. */
export type Step =
  | { readonly kind: 'create-topic'; readonly topic: SetupTopic }
  | { readonly kind: 'delete-topic'; readonly name: string }
  | { readonly kind: 'add-partitions'; readonly name: string; readonly totalCount: number }
  | {
      readonly kind: 'alter-configs'
      readonly resource: ConfigResource
      readonly changes: readonly ConfigChange[]
    }
  | {
      readonly kind: 'alter-quotas'
      readonly entity: QuotaEntity
      readonly changes: readonly Omit<QuotaChange, 'entity'>[]
    }
  | { readonly kind: 'set-password'; readonly user: ScramUser }
  | { readonly kind: 'delete-password'; readonly user: Credential }
  | { readonly kind: 'add-acls' | 'remove-acls'; readonly acls: readonly Acl[] }

/** What a cluster contains before the commands run. */
export interface StoredState {
  readonly topics: readonly SetupTopic[]
  /** The names of the dynamic configs and quotas, by `nameResource` and `nameEntity`. */
  readonly settingNames: ReadonlyMap<string, readonly string[]>
  readonly credentials: readonly Credential[]
  readonly acls: readonly Acl[]
  /** The counts of a topic that is created without them. */
  readonly defaults: Pick<SetupTopic, 'partitionCount' | 'replicationFactor'>
}

/** The state of a cluster that has not started. */
export const EMPTY_STATE: StoredState = {
  topics: [],
  settingNames: new Map(),
  credentials: [],
  acls: [],
  defaults: { partitionCount: -1, replicationFactor: -1 },
}

/** Returns a name that both identifies the resource and fits into a sentence. */
export function nameResource({ type, name }: ConfigResource): string {
  return name === '' && type === 'broker' ? 'all brokers' : `the ${type} ${name}`
}

/** Like `nameResource`, for the entity of a quota. */
export function nameEntity(entity: QuotaEntity): string {
  return entity
    .map(({ entityType, entityName }) =>
      entityName === null ? `the default ${entityType}` : `the ${entityType} ${entityName}`,
    )
    .toSorted()
    .join(' with ')
}
