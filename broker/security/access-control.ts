/** Keeps a broker's authorizer in sync with the ACLs in the metadata image, and logs denied requests. */
import type { Logger } from '../base/index.ts'
import type { Acl, Operation, ResourceType } from './acl.ts'
import { type AccessDecision, Authorizer, type AuthorizerSettings, type Requester } from './authorizer.ts'

/** An authorization decision for the audit log. */
export interface AuditEvent extends Requester, Pick<AccessDecision, 'isAllowed' | 'rule'> {
  readonly operation: Operation
  readonly resourceType: ResourceType
  readonly resourceName: string
}

/** A callback that receives each authorization decision. It must not block. */
export type AuditListener = (event: AuditEvent) => void

/** Authorizes all requests to a broker. */
export class AccessControl {
  readonly #settings: AuthorizerSettings
  readonly #logger: Logger
  readonly #auditListener: AuditListener | null
  #authorizer: Authorizer

  constructor(settings: AuthorizerSettings, logger: Logger, auditListener: AuditListener | null = null) {
    this.#auditListener = auditListener
    this.#settings = settings
    this.#logger = logger
    this.#authorizer = new Authorizer(settings, [])
  }

  isSuperUser({ principal }: Requester): boolean {
    return this.#settings.superUsers.has(principal)
  }

  replaceAcls(acls: Iterable<Acl>): void {
    this.#authorizer = new Authorizer(this.#settings, acls)
  }

  /**
   * Returns true if the requester is authorized for the operation. This method logs nothing, so use it to filter lists
   * of resources.
   */
  allows(
    requester: Requester,
    operation: Operation,
    resource: { readonly type: ResourceType; readonly name: string },
  ): boolean {
    return this.#authorizer.decide(requester, operation, resource).isAllowed
  }

  /**
   * Like `allows`, but also passes the decision to the audit listener. Logs each denial with the rule that caused it.
   */
  authorize(
    requester: Requester,
    operation: Operation,
    resource: { readonly type: ResourceType; readonly name: string },
  ): boolean {
    const { isAllowed, rule } = this.#authorizer.decide(requester, operation, resource)
    this.#auditListener?.({
      ...requester,
      operation,
      resourceType: resource.type,
      resourceName: resource.name,
      isAllowed,
      rule,
    })
    if (!isAllowed) {
      this.#logger.info('access denied', {
        principal: requester.principal,
        host: requester.host,
        operation,
        resource: `${resource.type}:${resource.name}`,
        rule,
      })
    }
    return isAllowed
  }

  /** Returns true if the requester may perform the operation on at least one resource of this type. */
  allowsAny(requester: Requester, operation: Operation, type: ResourceType): boolean {
    return this.#authorizer.allowsAny(requester, operation, type)
  }
}
