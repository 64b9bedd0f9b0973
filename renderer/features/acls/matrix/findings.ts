/** Finds ACLs that are too broad, that contradict each other, or that are unused. */
import { formatNames } from '#broker/data'
import { coversHost } from '#broker/model'
import {
  ACL_WILDCARD,
  type Acl,
  hasLiteralStar,
  type ListedAcls,
  resourceText,
  toKafkaCliName,
} from '#contract/kafka/acls'

export interface Finding {
  readonly kind: 'Too wide' | 'Contradicting' | 'Unused'
  readonly text: string
  /** Deleting these ACLs resolves the finding. */
  readonly acls: readonly Acl[]
}

/** The names of existing topics and SCRAM users. A list is undefined if it is not available. */
interface ExistingNames {
  readonly topics: readonly string[] | undefined
  readonly users: readonly string[] | undefined
}

export const ALL_USERS = 'User:*'
const MODIFYING_OPERATIONS: ReadonlySet<Acl['operation']> = new Set([
  'ALL',
  'WRITE',
  'DELETE',
  'ALTER',
  'ALTER_CONFIGS',
  'CLUSTER_ACTION',
])
const MAX_LISTED_NAMES = 3

/** Checks the ACLs for problems. Returns the findings, the most serious first. */
export function findAclProblems(
  { acls, allowsWithoutAcl }: Pick<ListedAcls, 'acls' | 'allowsWithoutAcl'>,
  { topics, users }: ExistingNames,
): readonly Finding[] {
  const allowAcls = acls.filter(({ permission }) => permission === 'ALLOW')
  const denyAcls = acls.filter(({ permission }) => permission === 'DENY')
  const topicAcls = acls.filter(({ resourceType }) => resourceType === 'TOPIC')
  const topicNames = new Set(topics)
  const userNames = new Set(users?.map((name) => `User:${name}`))
  const operationText = (acl: Acl) => `${toKafkaCliName(acl.operation)} on ${resourceText(acl)}`
  const principalAndOperationText = (acl: Acl) => `${acl.principal} ${operationText(acl)}`
  const candidateFindings: readonly (Finding & { readonly describeAcl: (acl: Acl) => string })[] = [
    {
      kind: 'Too wide',
      text: 'Allowed for every user',
      describeAcl: operationText,
      acls: allowAcls.filter(
        ({ principal, operation }) => principal === ALL_USERS && !operation.startsWith('DESCRIBE'),
      ),
    },
    {
      kind: 'Too wide',
      text: 'Allowed to modify all resources of a type',
      describeAcl: principalAndOperationText,
      acls: allowAcls.filter(
        (acl) => acl.principal !== ALL_USERS && isWildcard(acl) && MODIFYING_OPERATIONS.has(acl.operation),
      ),
    },
    {
      kind: 'Contradicting',
      text: 'Allowed, but always denied by another ACL',
      describeAcl: principalAndOperationText,
      acls: allowAcls.filter((allow) => denyAcls.some((deny) => fullyOverrides(deny, allow))),
    },
    {
      kind: 'Unused',
      text: 'Topics that do not exist, or that you are not authorized to describe',
      describeAcl: (acl) => (hasLiteralStar(acl) ? resourceText(acl) : acl.resourceName),
      acls:
        topics === undefined
          ? []
          : topicAcls.filter(
              (acl) =>
                acl.permission === 'ALLOW' &&
                !isWildcard(acl) &&
                (isExact(acl)
                  ? !topicNames.has(acl.resourceName)
                  : !topics.some((name) => matchesResourceName(acl, name))),
            ),
    },
    {
      kind: 'Unused',
      text: 'Principals without a SCRAM user (they might use another mechanism)',
      describeAcl: ({ principal }) => principal,
      acls:
        userNames.size === 0
          ? []
          : allowAcls.filter(
              ({ principal }) => /^User:(?!\*$|ANONYMOUS$|CN=)/.test(principal) && !userNames.has(principal),
            ),
    },
  ]
  return [
    ...(allowsWithoutAcl === true ? findUnprotectedTopics(topics ?? [], topicAcls) : []),
    ...candidateFindings
      .filter((finding) => finding.acls.length > 0)
      .map(({ describeAcl, ...finding }) => ({
        ...finding,
        text: `${finding.text}: ${formatNameList(finding.acls.map(describeAcl))}`,
      })),
  ]
}

function findUnprotectedTopics(topics: readonly string[], acls: readonly Acl[]): readonly Finding[] {
  const literalNames = new Set(acls.filter(isExact).map(({ resourceName }) => resourceName))
  const patternAcls = acls.filter((acl) => !isExact(acl))
  const unprotectedTopics = topics.filter(
    (name) => !literalNames.has(name) && !patternAcls.some((acl) => matchesResourceName(acl, name)),
  )
  return unprotectedTopics.length === 0
    ? []
    : [
        {
          kind: 'Too wide',
          text: `Topics without ACLs are open to all users: ${formatNameList(unprotectedTopics)}`,
          acls: [],
        },
      ]
}

const isWildcard = ({ pattern, resourceName }: Acl) => pattern === 'LITERAL' && resourceName === ACL_WILDCARD
const isExact = (acl: Acl) => acl.pattern === 'LITERAL' && !isWildcard(acl)

function matchesResourceName(acl: Acl, name: string): boolean {
  return acl.pattern === 'PREFIXED'
    ? name.startsWith(acl.resourceName)
    : isWildcard(acl) || acl.resourceName === name
}

/**
 * Returns true if `deny` blocks every access that `allow` grants. A Deny ACL that blocks only part of that access is
 * assumed to be intentional.
 */
export function fullyOverrides(deny: Acl, allow: Acl): boolean {
  return (
    (deny.principal === allow.principal || deny.principal === ALL_USERS) &&
    deny.resourceType === allow.resourceType &&
    coversHost(deny.host, allow.host) &&
    (deny.operation === allow.operation || deny.operation === 'ALL') &&
    matchesResourceName(deny, allow.resourceName) &&
    (isExact(allow) || !isExact(deny))
  )
}

function formatNameList(texts: readonly string[]): string {
  return formatNames(texts, { maxCount: MAX_LISTED_NAMES })
}
