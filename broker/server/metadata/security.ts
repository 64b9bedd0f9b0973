/** The ACLs, SCRAM credentials, delegation tokens and client quotas in the metadata image. */
import { assert } from '../../base/index.ts'
import type { AccessControlEntryRecord } from '../../protocol/generated/access-control-entry-record.ts'
import type { ClientQuotaRecordEntity } from '../../protocol/generated/client-quota-record.ts'
import type { DelegationTokenRecord } from '../../protocol/generated/delegation-token-record.ts'
import type { UserScramCredentialRecord } from '../../protocol/generated/user-scram-credential-record.ts'
import type { MetadataRecord, Uuid } from '../../protocol/index.ts'

/** The quotas of one entity, for example the user `alice` with the client id `etl`. */
export interface ClientQuotas {
  /** One or two pairs of entity type and entity name. A null name means the default entity. */
  readonly entity: readonly ClientQuotaRecordEntity[]
  readonly values: ReadonlyMap<string, number>
}

/** The records that change `SecurityImage`. */
type SecurityRecord = Extract<
  MetadataRecord,
  {
    type:
      | 'AccessControlEntryRecord'
      | 'RemoveAccessControlEntryRecord'
      | 'UserScramCredentialRecord'
      | 'RemoveUserScramCredentialRecord'
      | 'ClientQuotaRecord'
      | 'DelegationTokenRecord'
      | 'RemoveDelegationTokenRecord'
  }
>

/** The security part of the metadata image. Only `replay` changes it. */
export class SecurityImage {
  readonly #acls = new Map<Uuid, AccessControlEntryRecord>()
  readonly #credentials = new Map<string, UserScramCredentialRecord>()
  readonly #tokens = new Map<string, DelegationTokenRecord>()
  readonly #quotas = new Map<string, ClientQuotas>()

  /** All ACLs by id. */
  get acls(): ReadonlyMap<Uuid, AccessControlEntryRecord> {
    return this.#acls
  }

  get credentials(): Iterable<UserScramCredentialRecord> {
    return this.#credentials.values()
  }

  /** All delegation tokens by id. */
  get tokens(): ReadonlyMap<string, DelegationTokenRecord> {
    return this.#tokens
  }

  get quotas(): Iterable<ClientQuotas> {
    return this.#quotas.values()
  }

  /** The credential of a user for a SCRAM mechanism. */
  credential(user: {
    readonly name: string
    readonly mechanism: number
  }): UserScramCredentialRecord | undefined {
    return this.#credentials.get(credentialKey(user))
  }

  /** The quotas that are set for this entity. Does not fall back to a default entity. */
  quotasOf(entity: readonly ClientQuotaRecordEntity[]): ClientQuotas | undefined {
    return this.#quotas.get(entityKey(entity))
  }

  /** Applies a record. Byte fields are copied, because they are slices that would keep the whole batch in memory. */
  replay(record: SecurityRecord): void {
    switch (record.type) {
      case 'AccessControlEntryRecord': {
        const { type: _type, ...acl } = record
        this.#acls.set(acl.id, acl)
        return
      }
      case 'RemoveAccessControlEntryRecord':
        assert(this.#acls.delete(record.id), 'the ACL to remove must exist')
        return
      case 'UserScramCredentialRecord': {
        const { type: _type, ...credential } = record
        const [salt, storedKey, serverKey] = [record.salt, record.storedKey, record.serverKey].map((bytes) =>
          Buffer.from(bytes),
        ) as [Buffer, Buffer, Buffer] // The cast is safe, because `map` returns an array of the same length.
        this.#credentials.set(credentialKey(record), { ...credential, salt, storedKey, serverKey })
        return
      }
      case 'RemoveUserScramCredentialRecord':
        assert(this.#credentials.delete(credentialKey(record)), 'the credential to remove must exist')
        return
      case 'ClientQuotaRecord':
        return this.#replayQuota(record)
      case 'DelegationTokenRecord': {
        const { type: _type, ...token } = record
        this.#tokens.set(token.tokenId, token)
        return
      }
      case 'RemoveDelegationTokenRecord':
        assert(this.#tokens.delete(record.tokenId), 'the delegation token to remove must exist')
    }
  }

  /** Replaces the content of this image with the content of `other`. Used only to load a snapshot. */
  replaceWith(other: SecurityImage): void {
    replaceAll(this.#acls, other.#acls)
    replaceAll(this.#credentials, other.#credentials)
    replaceAll(this.#tokens, other.#tokens)
    replaceAll(this.#quotas, other.#quotas)
  }

  #replayQuota({ entity, key, value, remove }: Extract<SecurityRecord, { type: 'ClientQuotaRecord' }>): void {
    const id = entityKey(entity)
    const values = new Map(this.#quotas.get(id)?.values)
    if (remove) values.delete(key)
    else values.set(key, value)
    if (values.size === 0) this.#quotas.delete(id)
    else this.#quotas.set(id, { entity, values })
  }
}

/** Converts the security image to snapshot records. */
export function securityImageToRecords(security: SecurityImage): MetadataRecord[] {
  const records: MetadataRecord[] = []
  for (const acl of security.acls.values()) records.push({ type: 'AccessControlEntryRecord', ...acl })
  for (const credential of security.credentials) {
    records.push({ type: 'UserScramCredentialRecord', ...credential })
  }
  for (const token of security.tokens.values()) records.push({ type: 'DelegationTokenRecord', ...token })
  for (const { entity, values } of security.quotas) {
    for (const [key, value] of values) {
      records.push({ type: 'ClientQuotaRecord', entity, key, value, remove: false })
    }
  }
  return records
}

function credentialKey({ name, mechanism }: { readonly name: string; readonly mechanism: number }): string {
  return `${mechanism}:${name}`
}

/** Returns the map key of a quota entity. The key does not depend on the order of the entity types. */
export function entityKey(entity: readonly ClientQuotaRecordEntity[]): string {
  const sortedEntity = [...entity].sort((a, b) => (a.entityType < b.entityType ? -1 : 1))
  return JSON.stringify(sortedEntity.map(({ entityType, entityName }) => [entityType, entityName]))
}

function replaceAll<Key, Value>(target: Map<Key, Value>, source: ReadonlyMap<Key, Value>): void {
  target.clear()
  for (const [key, value] of source) target.set(key, value)
}
