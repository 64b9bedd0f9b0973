/** The input of the permission check, and the text of its result. */
import {
  type AccessAnswer,
  AccessQuestion,
  type Acl,
  ANY_NAME,
  aclText,
  CLUSTER_RESOURCE,
  resourceNoun,
  resourceText,
} from '#contract/acls'
import { ALL_USERS, overrides } from './matrix/findings.ts'
import { operationFor, toPrincipal } from './operations.ts'

/** The values of the form fields. An empty host means any host. */
export type PermissionCheckForm = AccessQuestion

export const EMPTY_CHECK_FORM: PermissionCheckForm = {
  principal: '',
  host: '',
  operation: 'READ',
  resourceType: 'TOPIC',
  resourceName: '',
}

/** Returns null if the draft has no principal or no resource yet. */
export function parseCheckForm(draft: PermissionCheckForm): AccessQuestion | null {
  const parsed = AccessQuestion.safeParse({
    ...draft,
    principal: toPrincipal(draft.principal),
    host: draft.host.trim() || ANY_NAME,
    resourceName: draft.resourceType === 'CLUSTER' ? CLUSTER_RESOURCE : draft.resourceName.trim(),
  })
  return parsed.success ? parsed.data : null
}

/** Returns form values for a permission check that matches this ACL. */
export function checkFormFromAcl({
  principal,
  host,
  operation,
  resourceType,
  resourceName,
}: Acl): PermissionCheckForm {
  return {
    principal,
    host: host === ANY_NAME ? '' : host,
    operation: operationFor(resourceType, operation === 'ALL' ? 'DESCRIBE' : operation),
    resourceType,
    resourceName: resourceType === 'CLUSTER' ? '' : resourceName,
  }
}

export function reasonOf({ principal, resourceType }: AccessQuestion, answer: AccessAnswer): string {
  const noun = resourceNoun(resourceType)
  switch (answer.decidedBy) {
    case 'super-user':
      return `${principal} is a super user and may do everything.`
    case 'deny':
      return answer.denying === null
        ? ''
        : `An ACL${allUsersSuffix(answer.denying)} denies ${aclText(answer.denying)}.`
    case 'allow':
      return answer.allowing === null
        ? ''
        : `An ACL${allUsersSuffix(answer.allowing)} allows ${aclText(answer.allowing)}.`
    case 'default':
      if (answer.isAllowed) return `This ${noun} has no ACLs, and everybody may use resources without ACLs.`
      return answer.hasAcls
        ? `The ACLs of this ${noun} do not allow it.`
        : `No ACL applies to this ${noun}, so only super users may use it.`
  }
}

function allUsersSuffix({ principal }: Acl): string {
  return principal === ALL_USERS ? ' for all users' : ''
}

/** Returns the groups on which an ACL allows Read for this principal and host, for example `groups billing*`. */
export function readableGroups(acls: readonly Acl[], { principal, host }: AccessQuestion): readonly string[] {
  const applicable = acls
    .filter(
      (acl) =>
        acl.resourceType === 'GROUP' &&
        ['READ', 'ALL'].includes(acl.operation) &&
        [principal, ALL_USERS].includes(acl.principal) &&
        [host, ANY_NAME].includes(acl.host),
    )
    .map((acl): Acl => ({ ...acl, principal, host, operation: 'READ' }))
  const denyAcls = applicable.filter(({ permission }) => permission === 'DENY')
  const allowAcls = applicable.filter(
    (acl) => acl.permission === 'ALLOW' && !denyAcls.some((deny) => overrides(deny, acl)),
  )
  return [...new Set(allowAcls.map(resourceText))]
}

export interface DecisionStep {
  readonly id: AccessAnswer['decidedBy']
  readonly title: string
  readonly text: string
}

/** The steps of the decision, in the order in which the broker checks them. */
export function stepsOf({ principal }: AccessQuestion, answer: AccessAnswer): readonly DecisionStep[] {
  const { isSuperUser, denying, allowing, hasAcls, allowsWithoutAcl } = answer
  return [
    {
      id: 'super-user',
      title: 'Super users',
      text:
        isSuperUser === null
          ? 'The cluster does not report them. They may do everything.'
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
          : `The resource has no ACLs: ${allowsWithoutAcl ? 'allowed' : 'denied'}.`,
    },
  ]
}
