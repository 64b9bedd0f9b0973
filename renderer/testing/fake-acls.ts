import type { AppClient } from '#contract'
import { type Acl, resourceText, toKafkaCliName } from '#contract/acls'
import type { ChangePreview, ClusterChange } from '#contract/changes'
import type { FakeContext } from './fake-context.ts'

const acl = (
  userName: string,
  operation: Acl['operation'],
  resourceName: string,
  overrides: Partial<Acl> = {},
): Acl => ({
  principal: `User:${userName}`,
  host: '*',
  permission: 'ALLOW',
  operation,
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName,
  ...overrides,
})

const DENY_ACL = acl('billing', 'READ', 'orders.eu', { permission: 'DENY' })

const ACLS: readonly Acl[] = [
  acl('billing', 'READ', 'orders', { pattern: 'PREFIXED' }),
  acl('billing', 'READ', 'billing', { resourceType: 'GROUP' }),
  DENY_ACL,
  acl('checkout', 'WRITE', 'orders'),
  acl('checkout', 'WRITE', 'checkout-', { resourceType: 'TRANSACTIONAL_ID', pattern: 'PREFIXED' }),
  acl('deploy', 'ALTER', 'kafka-cluster', { resourceType: 'CLUSTER', host: '10.0.0.4' }),
  acl('deploy', 'DELETE', '*'),
  acl('deploy', 'ALTER', '*'),
  acl('*', 'WRITE', 'clicks'),
]

/**
 * A fake ACL service. Every permission check returns the same result, because the real authorizer runs only in the back
 * end.
 */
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
    checkAccess: async (_, options) => {
      await simulateRequest(options?.signal)
      return {
        isAllowed: false,
        decidedBy: 'deny',
        isSuperUser: false,
        denying: DENY_ACL,
        allowing: ACLS[0] ?? null,
        hasAcls: true,
        allowsWithoutAcl: false,
      }
    },
  }
}

export function describeAclChange({
  type,
  acl: changedAcl,
}: Extract<ClusterChange, { acl: Acl }>): Omit<ChangePreview, 'target'> {
  const permission = toKafkaCliName(changedAcl.permission)
  const isCreation = type === 'createAcl'
  return {
    action: isCreation ? 'Create ACL' : 'Delete ACL',
    objectName: changedAcl.principal,
    property: `${toKafkaCliName(changedAcl.operation)} on ${resourceText(changedAcl)}`,
    before: isCreation ? null : permission,
    after: isCreation ? permission : 'none',
    consequence: 'Applies immediately.',
    isPermanent: false,
    command: `kafka-acls.sh --bootstrap-server 127.0.0.1:9092 --allow-principal ${changedAcl.principal}`,
    problem: null,
  }
}
