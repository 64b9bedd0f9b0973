/** Parses the form that checks whether a principal has a permission, and explains the result of the check. */
import { coversHost } from '#broker/model'
import {
  ACL_WILDCARD,
  AccessCheckRequest,
  type AccessCheckResult,
  type Acl,
  aclText,
  CLUSTER_RESOURCE_NAME,
  resourceNoun,
  resourceText,
  toPrincipal,
} from '#contract/kafka/acls'
import { ALL_USERS, fullyOverrides } from './matrix/findings.ts'
import { supportedOperation } from './operations.ts'

/** The values of the form fields. An empty host means any host. */
export type PermissionCheckForm = AccessCheckRequest

export const EMPTY_CHECK_FORM: PermissionCheckForm = {
  principal: '',
  host: '',
  operation: 'READ',
  resourceType: 'TOPIC',
  resourceName: '',
}

/** Converts the form values to a request. Returns null if the principal or the resource name is still missing. */
export function parseCheckForm(draft: PermissionCheckForm): AccessCheckRequest | null {
  const parseResult = AccessCheckRequest.safeParse({
    ...draft,
    principal: toPrincipal(draft.principal),
    host: draft.host.trim() || ACL_WILDCARD,
    resourceName: draft.resourceType === 'CLUSTER' ? CLUSTER_RESOURCE_NAME : draft.resourceName.trim(),
  })
  return parseResult.success ? parseResult.data : null
}

/** Fills in the permission check form with the principal, host, operation and resource of an ACL. */
export function checkFormFromAcl({
  principal,
  host,
  operation,
  resourceType,
  resourceName,
}: Acl): PermissionCheckForm {
  return {
    principal,
    host: host === ACL_WILDCARD ? '' : host,
    operation: supportedOperation(resourceType, operation === 'ALL' ? 'DESCRIBE' : operation),
    resourceType,
    resourceName: resourceType === 'CLUSTER' ? '' : resourceName,
  }
}

export function explainDecision(
  { principal, resourceType }: AccessCheckRequest,
  answer: AccessCheckResult,
): string {
  const noun = resourceNoun(resourceType)
  switch (answer.decidedBy) {
    case 'super-user':
      return `${principal} is a super user and has all permissions.`
    case 'deny':
      return answer.denying === null
        ? ''
        : `An ACL${allUsersSuffix(answer.denying)} denies ${aclText(answer.denying)}.`
    case 'allow':
      return answer.allowing === null
        ? ''
        : `An ACL${allUsersSuffix(answer.allowing)} allows ${aclText(answer.allowing)}.`
    case 'default':
      if (answer.isAllowed)
        return `This ${noun} has no ACLs, and resources without ACLs are open to all users.`
      return answer.hasAcls
        ? `The ACLs of this ${noun} do not allow this access.`
        : `No ACL applies to this ${noun}, so only super users can access it.`
  }
}

function allUsersSuffix({ principal }: Acl): string {
  return principal === ALL_USERS ? ' for all users' : ''
}

/** Returns the groups on which an ACL allows Read for this principal and host, for example `groups billing*`. */
export function readableGroups(
  acls: readonly Acl[],
  { principal, host }: AccessCheckRequest,
): readonly string[] {
  const applicableAcls = acls
    .filter(
      (acl) =>
        acl.resourceType === 'GROUP' &&
        ['READ', 'ALL'].includes(acl.operation) &&
        [principal, ALL_USERS].includes(acl.principal) &&
        coversHost(acl.host, host),
    )
    .map((acl): Acl => ({ ...acl, principal, host, operation: 'READ' }))
  const denyAcls = applicableAcls.filter(({ permission }) => permission === 'DENY')
  const allowAcls = applicableAcls.filter(
    (acl) => acl.permission === 'ALLOW' && !denyAcls.some((deny) => fullyOverrides(deny, acl)),
  )
  return [...new Set(allowAcls.map((acl) => resourceText(acl)))]
}

export interface DecisionStep {
  readonly id: AccessCheckResult['decidedBy']
  readonly title: string
  readonly text: string
}

/** Returns the steps of the authorization decision, in the order in which the broker evaluates them. */
export function decisionSteps(
  { principal }: AccessCheckRequest,
  answer: AccessCheckResult,
): readonly DecisionStep[] {
  const { isSuperUser, denying, allowing, hasAcls, allowsWithoutAcl } = answer
  return [
    {
      id: 'super-user',
      title: 'Super users',
      text:
        isSuperUser === null
          ? 'The cluster does not report its super users. Super users have all permissions.'
          : `${principal} is ${isSuperUser ? 'a' : 'not a'} super user.`,
    },
    {
      id: 'deny',
      title: 'ACLs that deny',
      text: denying === null ? 'None applies.' : `${aclText(denying)}.`,
    },
    {
      id: 'allow',
      title: 'ACLs that allow',
      text: allowing === null ? 'None applies.' : `${aclText(allowing)}.`,
    },
    {
      id: 'default',
      title: 'Default',
      text: hasAcls
        ? 'Denied, because the resource has ACLs.'
        : allowsWithoutAcl === null
          ? 'Unknown: the cluster does not report allow.everyone.if.no.acl.found. Kafka denies by default.'
          : `The resource has no ACLs, so access is ${allowsWithoutAcl ? 'allowed' : 'denied'}.`,
    },
  ]
}
