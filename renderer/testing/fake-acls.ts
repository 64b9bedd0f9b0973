import type { AppClient } from '#contract'
import { type Acl, kafkaName, resourceText } from '#contract/acls'
import type { ChangePreview, ClusterChange } from '#contract/changes'
import type { FakeContext } from './fake-context.ts'

const acl = (
  principal: string,
  operation: Acl['operation'],
  resourceName: string,
  change: Partial<Acl> = {},
): Acl => ({
  principal: `User:${principal}`,
  host: '*',
  permission: 'ALLOW',
  operation,
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName,
  ...change,
})

const DENIAL = acl('billing', 'READ', 'orders.eu', { permission: 'DENY' })

const ACLS: readonly Acl[] = [
  acl('billing', 'READ', 'orders', { pattern: 'PREFIXED' }),
  acl('billing', 'READ', 'billing', { resourceType: 'GROUP' }),
  DENIAL,
  acl('checkout', 'WRITE', 'orders'),
  acl('checkout', 'WRITE', 'checkout-', { resourceType: 'TRANSACTIONAL_ID', pattern: 'PREFIXED' }),
  acl('deploy', 'ALTER', 'kafka-cluster', { resourceType: 'CLUSTER', host: '10.0.0.4' }),
  acl('deploy', 'DELETE', '*'),
  acl('deploy', 'ALTER', '*'),
  acl('*', 'WRITE', 'clicks'),
]

/** Every permission check gets the same fixed answer, because the real authorizer runs only in the back end. */
export function fakeAcls({ cluster, simulateRequest }: FakeContext): AppClient['acls'] {
  return {
    list: async (_, options) => {
      await simulateRequest(options?.signal)
      return {
        state: 'listed',
        acls: cluster.topics.size === 0 ? [] : [...ACLS],
        unknownCount: 0,
        superUsers: ['User:platform'],
        allowsWithoutAcl: false,
      }
    },
    matrix: async ({ question: { principals, names } }) =>
      principals.map((principal) => ({ principal, isSuperUser: false, cells: names.map(() => []) })),
    ask: async (_, options) => {
      await simulateRequest(options?.signal)
      return {
        isAllowed: false,
        decidedBy: 'deny',
        isSuperUser: false,
        denying: DENIAL,
        allowing: ACLS[0] ?? null,
        hasAcls: true,
        allowsWithoutAcl: false,
      }
    },
  }
}

export function describeAclChange({
  type,
  acl: changed,
}: Extract<ClusterChange, { acl: Acl }>): Omit<ChangePreview, 'target'> {
  const permission = kafkaName(changed.permission)
  const isCreation = type === 'createAcl'
  return {
    action: isCreation ? 'Create ACL' : 'Delete ACL',
    objectName: changed.principal,
    property: `${kafkaName(changed.operation)} on ${resourceText(changed)}`,
    before: isCreation ? null : permission,
    after: isCreation ? permission : 'none',
    consequence: 'Applies immediately.',
    isPermanent: false,
    command: `kafka-acls.sh --bootstrap-server 127.0.0.1:9092 --allow-principal ${changed.principal}`,
    problem: null,
  }
}
