/** Applies the write protection of connections to every mutation whose declared effect reaches a cluster. */
import { type AppServices, contract } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import type { Area, CallContext, Mutation } from '#contract/define'
import { AppError } from '#contract/errors'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'

export interface Profiles {
  profileOf(connectionId: ConnectionId): ConnectionProfile
}

interface ChangeInput {
  readonly connectionId?: ConnectionId
  readonly confirmation?: string | undefined
}

type Method = (input: ChangeInput, context: CallContext) => unknown

/** Returns the given services with write protection. Their cluster mutations check it before they do anything else. */
export function protectServices<Services extends Partial<AppServices>>(
  connections: Profiles,
  services: Services,
): Pick<AppServices, keyof Services & keyof AppServices> {
  const protect = (area: Area, service: Readonly<Record<string, Method>>) =>
    Object.entries(area).map(([name, definition]) => {
      const method = service[name]?.bind(service)
      if (definition.kind !== 'mutation' || definition.effect === 'local-setting') return [name, method]
      const protectedMethod: Method = async (input, context) => {
        checkWriteProtection(connections, definition, input)
        return method?.(input, context)
      }
      return [name, protectedMethod]
    })
  // The casts are safe, because every method keeps its name and its signature.
  return Object.fromEntries(
    Object.entries(services).map(([name, service]) => [
      name,
      Object.fromEntries(protect(contract[name as keyof AppServices], service as Record<string, Method>)),
    ]),
  ) as AppServices
}

/**
 * A service calls it only for the further clusters that a mutation reaches.
 * @throws AppError with code `read-only`, `confirmation-required` or `not-found`.
 */
export function checkWriteProtection(connections: Profiles, mutation: Mutation, input: ChangeInput): void {
  const { connectionId = LOCAL_CONNECTION_ID, confirmation } = input
  const { guard, name } = connections.profileOf(connectionId)
  if (guard === 'open') return
  const { action, objectName } = mutation.label?.(input, name) ?? {
    action: 'make this change',
    objectName: name,
  }
  if (guard === 'readOnly') {
    throw new AppError(
      'read-only',
      `${name} is read-only. To ${action}, first edit the “Changes” setting of the connection.`,
    )
  }
  if (guard === 'ask' ? Boolean(confirmation) : confirmation === objectName) return
  const instruction = guard === 'typed' ? `type its name, ${objectName}` : 'confirm it'
  throw new AppError('confirmation-required', `To ${action} on ${name}, ${instruction}.`, {
    detail: { guard, objectName },
  })
}
