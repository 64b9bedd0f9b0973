/**
 * Decides whether a principal may perform an operation on a resource. The rules are those of Kafka's
 * StandardAuthorizer: super users may do everything, a matching DENY takes precedence over every ALLOW, and some
 * operations imply DESCRIBE or DESCRIBE_CONFIGS.
 */
import { coversHost } from '../model/index.ts'
import {
  type Acl,
  ALL_OPERATIONS,
  OPERATION,
  type Operation,
  PATTERN,
  PERMISSION,
  RESOURCE,
  type ResourceType,
  WILDCARD,
} from './acl.ts'

/** The wildcard principal, which matches all users. */
const ALL_USERS = 'User:*'

/** The configs of the authorizer. */
export interface AuthorizerSettings {
  /** Principals such as `User:admin` that bypass ACLs (super.users). */
  readonly superUsers: ReadonlySet<string>
  /** Whether all users may access resources that have no ACLs (allow.everyone.if.no.acl.found). */
  readonly allowEveryoneIfNoAclFound: boolean
}

/** The principal and host of a request, for example `User:alice` from `10.0.0.4`. */
export interface Requester {
  readonly principal: string
  readonly host: string
}

/** The authorization result and the rule that determined it. `acl` is set if that rule is an ACL. */
export interface AccessDecision {
  readonly isAllowed: boolean
  readonly rule: 'super-user' | 'acl' | 'no-matching-acl' | 'no-acl-for-resource'
  readonly acl: Acl | null
}

const SUPER_USER_DECISION: AccessDecision = { isAllowed: true, rule: 'super-user', acl: null }
const NO_MATCHING_ACL: AccessDecision = { isAllowed: false, rule: 'no-matching-acl', acl: null }

/** ALLOW ACLs for these operations also allow DESCRIBE. */
const OPERATIONS_IMPLYING_DESCRIBE: ReadonlySet<number> = new Set([
  OPERATION.DESCRIBE,
  OPERATION.READ,
  OPERATION.WRITE,
  OPERATION.DELETE,
  OPERATION.ALTER,
])

/** The ACLs of one resource type. */
class AclIndex {
  readonly literalAclsByName = new Map<string, Acl[]>()
  readonly prefixedAclsByName = new Map<string, Acl[]>()
  /** The distinct lengths of the prefixed resource names. */
  readonly prefixLengths = new Set<number>()

  add(acl: Acl): void {
    const isPrefixed = acl.patternType === PATTERN.PREFIXED
    const aclsByName = isPrefixed ? this.prefixedAclsByName : this.literalAclsByName
    if (isPrefixed) this.prefixLengths.add(acl.resourceName.length)
    const acls = aclsByName.get(acl.resourceName)
    if (acls === undefined) aclsByName.set(acl.resourceName, [acl])
    else acls.push(acl)
  }

  /** Yields the literal, wildcard and prefixed ACLs that match a resource name, as one list per pattern. */
  *aclListsFor(name: string): Generator<readonly Acl[]> {
    const literalAcls = this.literalAclsByName.get(name)
    if (literalAcls !== undefined) yield literalAcls
    const wildcardAcls = name === WILDCARD ? undefined : this.literalAclsByName.get(WILDCARD)
    if (wildcardAcls !== undefined) yield wildcardAcls
    for (const length of this.prefixLengths) {
      const matchingAcls =
        length > name.length ? undefined : this.prefixedAclsByName.get(name.slice(0, length))
      if (matchingAcls !== undefined) yield matchingAcls
    }
  }

  *all(): Generator<Acl> {
    for (const acls of this.literalAclsByName.values()) yield* acls
    for (const acls of this.prefixedAclsByName.values()) yield* acls
  }
}

/** Authorizes requests against a fixed list of ACLs. Create a new authorizer when the ACLs change. */
export class Authorizer {
  readonly #settings: AuthorizerSettings
  readonly #indexByResourceType = new Map<number, AclIndex>()

  constructor(settings: AuthorizerSettings, acls: Iterable<Acl>) {
    this.#settings = settings
    for (const acl of acls) {
      const index = this.#indexByResourceType.get(acl.resourceType) ?? new AclIndex()
      this.#indexByResourceType.set(acl.resourceType, index)
      index.add(acl)
    }
  }

  /** Authorizes an operation on one resource. */
  decide(
    requester: Requester,
    operation: Operation,
    resource: { readonly type: ResourceType; readonly name: string },
  ): AccessDecision {
    if (this.#settings.superUsers.has(requester.principal)) return SUPER_USER_DECISION
    let allowingAcl: Acl | null = null
    let hasAcls = false
    for (const acls of this.#indexByResourceType.get(RESOURCE[resource.type])?.aclListsFor(resource.name) ??
      []) {
      hasAcls = true
      for (const acl of acls) {
        if (!appliesTo(acl, requester) || !coversOperation(acl, OPERATION[operation])) continue
        if (acl.permissionType === PERMISSION.DENY) return { isAllowed: false, rule: 'acl', acl }
        allowingAcl ??= acl
      }
    }
    if (allowingAcl !== null) return { isAllowed: true, rule: 'acl', acl: allowingAcl }
    if (hasAcls) return NO_MATCHING_ACL
    return { isAllowed: this.#settings.allowEveryoneIfNoAclFound, rule: 'no-acl-for-resource', acl: null }
  }

  /**
   * Returns true if the requester may perform the operation on at least one resource of this type, whether or not that
   * resource exists. Source: Authorizer.authorizeByResourceType.
   */
  allowsAny(requester: Requester, operation: Operation, type: ResourceType): boolean {
    if (this.#settings.superUsers.has(requester.principal) || this.#settings.allowEveryoneIfNoAclFound)
      return true
    const operationId = OPERATION[operation]
    const matchingAcls = [...(this.#indexByResourceType.get(RESOURCE[type])?.all() ?? [])].filter(
      (acl) =>
        appliesTo(acl, requester) && (acl.operation === operationId || acl.operation === ALL_OPERATIONS),
    )
    const denyAcls = matchingAcls.filter(({ permissionType }) => permissionType === PERMISSION.DENY)
    const isWildcard = ({ patternType, resourceName }: Acl) =>
      patternType === PATTERN.LITERAL && resourceName === WILDCARD
    if (denyAcls.some(isWildcard)) return false
    return matchingAcls
      .filter(({ permissionType }) => permissionType === PERMISSION.ALLOW)
      .some(
        (allowAcl) => isWildcard(allowAcl) || !denyAcls.some((denyAcl) => coversPattern(denyAcl, allowAcl)),
      )
  }
}

/** Returns true if `outer` matches every resource name that `inner` matches. */
function coversPattern(outer: Acl, inner: Acl): boolean {
  if (outer.patternType === PATTERN.PREFIXED) return inner.resourceName.startsWith(outer.resourceName)
  return inner.patternType === PATTERN.LITERAL && inner.resourceName === outer.resourceName
}

function appliesTo(acl: Acl, { principal, host }: Requester): boolean {
  if (acl.principal !== principal && acl.principal !== ALL_USERS) return false
  return coversHost(acl.host, host)
}

function coversOperation(acl: Acl, operation: number): boolean {
  if (acl.operation === ALL_OPERATIONS || acl.operation === operation) return true
  if (acl.permissionType === PERMISSION.DENY) return false
  if (operation === OPERATION.DESCRIBE) return OPERATIONS_IMPLYING_DESCRIBE.has(acl.operation)
  return operation === OPERATION.DESCRIBE_CONFIGS && acl.operation === OPERATION.ALTER_CONFIGS
}
