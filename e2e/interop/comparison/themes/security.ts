/** ACLs, quotas, SCRAM credentials and delegation tokens, all for principals that never connect. */
import { alterClientQuotas } from '#broker/protocol/generated/alter-client-quotas'
import { alterUserScramCredentials } from '#broker/protocol/generated/alter-user-scram-credentials'
import { createAcls } from '#broker/protocol/generated/create-acls'
import { createDelegationToken } from '#broker/protocol/generated/create-delegation-token'
import { deleteAcls } from '#broker/protocol/generated/delete-acls'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { describeClientQuotas } from '#broker/protocol/generated/describe-client-quotas'
import { describeDelegationToken } from '#broker/protocol/generated/describe-delegation-token'
import { describeUserScramCredentials } from '#broker/protocol/generated/describe-user-scram-credentials'
import { expireDelegationToken } from '#broker/protocol/generated/expire-delegation-token'
import { renewDelegationToken } from '#broker/protocol/generated/renew-delegation-token'
import type { Action, Sequence, Theme } from '../sequence.ts'
import { createMetadataActions } from './metadata-actions.ts'

export const security: Theme = (s) => {
  const { read, change } = createMetadataActions(s)
  const pickUser = () => s.name(s.pick(['alice', 'bob']))
  const createAcl = () => ({
    resourceType: s.mostly(2, 3, 5, 6, 7),
    resourceName: s.name(s.pick(['acl', 'acl-1'])),
    resourcePatternType: s.pick([3, 4]),
    principal: s.mostly(`User:${pickUser()}`, 'alice'),
    host: s.mostly('*', '10.0.0.1', '10.0.0.0/8'),
    operation: s.pick([2, 3, 4, 8]),
    permissionType: s.pick([2, 3]),
  })
  const createFilter = () => ({
    resourceTypeFilter: s.pick([1, 2]),
    resourceNameFilter: s.name(s.pick(['acl', 'acl-1'])),
    patternTypeFilter: s.pick([1, 2, 3, 4]),
    principalFilter: s.mostly(null, `User:${pickUser()}`),
    hostFilter: s.mostly(null, '*'),
    operation: s.mostly(1, 3),
    permissionType: s.mostly(1, 3),
  })
  // Kafka applies a repeated entity although it refuses it, so every entry has its own name.
  const createQuota = (name: string) => ({
    entity: s.some(() => ({ entityType: s.mostly('user', 'client-id'), entityName: s.name(name) })),
    ops: s.some(() => ({
      key: s.pick([
        'producer_byte_rate',
        'consumer_byte_rate',
        'request_percentage',
        'controller_mutation_rate',
        'connection_creation_rate',
      ]),
      value: s.mostly(1_000, 1.5),
      remove: s.chance(0.2),
    })),
  })
  const createCredential = () => ({ name: pickUser(), mechanism: s.pick([1, 2]) })
  const secrets = () => ({
    iterations: s.mostly(4_096, 4_095, 16_384, 16_385),
    salt: Buffer.from('salt'),
    saltedPassword: Buffer.alloc(32, 1),
  })
  return Promise.resolve([
    { ...change(createAcls, () => ({ creations: s.some(createAcl) })), weight: 2 },
    read(describeAcls, createFilter),
    change(deleteAcls, () => ({ filters: s.some(createFilter) }), { keep: ['resourceNameFilter'] }),
    change(
      alterClientQuotas,
      () => ({ entries: ['alice', 'bob'].slice(s.below(2)).map(createQuota), validateOnly: s.chance(0.2) }),
      {
        keep: ['entityName', 'entries[]'],
      },
    ),
    read(describeClientQuotas, () => ({
      components: s.some(() => ({
        entityType: s.mostly('user', 'client-id', 'ip'),
        ...s.mostly<object>({ matchType: 0, match: pickUser() }, { matchType: 2, match: null }),
      })),
      strict: s.chance(0.5),
    })),
    change(alterUserScramCredentials, () => ({
      deletions: s.chance(0.3) ? [createCredential()] : [],
      upsertions: s.chance(0.8) ? s.some(() => ({ ...createCredential(), ...secrets() })) : [],
    })),
    read(describeUserScramCredentials, () => ({ users: s.some(() => ({ name: pickUser() })) })),
    ...createTokenActions(s),
  ])
}

function createTokenActions(s: Sequence): Action[] {
  const { read, change } = createMetadataActions(s)
  const owner = { principalType: 'User', principalName: s.name('alice') }
  const renewers = [owner]
  let hmac: Uint8Array = Buffer.alloc(64)
  const create = async () => {
    const request = {
      ownerPrincipalType: 'User',
      ownerPrincipalName: owner.principalName,
      renewers,
      maxLifetimeMs: s.pick([-1, 3_600_000]),
    }
    const { response } = await s.ask(createDelegationToken, request, {
      keep: ['maxLifetimeMs', 'ownerPrincipalName', 'renewers'],
    })
    if (response?.errorCode === 0) hmac = response.hmac
    await s.settle()
  }
  return [
    { api: createDelegationToken, run: create },
    change(renewDelegationToken, () => ({ hmac, renewPeriodMs: s.pick([-1, 600_000]) }), {
      keep: ['renewPeriodMs'],
    }),
    read(describeDelegationToken, () => ({ owners: [owner] })),
    change(expireDelegationToken, () => ({ hmac, expiryTimePeriodMs: s.pick([-1, 600_000]) }), {
      keep: ['expiryTimePeriodMs'],
    }),
  ]
}
