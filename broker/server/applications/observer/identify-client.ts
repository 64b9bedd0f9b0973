/** Decides to which part of an application a connection belongs. */
import { fieldsOf, toPlainIpv4 } from '../../../base/index.ts'
import {
  ANONYMOUS_LOGIN,
  type ClientIdentity,
  isDefaultName,
  isOwnClient,
  toApplicationName,
} from '../../../model/index.ts'
import type { ClientSoftware, Session } from '../../handlers/session.ts'
import { clip } from '../tallies.ts'
import { type DecodedRequest, listPartitions } from './match-request.ts'

const LOOPBACK = /^(127\.|::1$)/

/** `anchor` is empty, or a result of `findAnchor`. */
export function identifyClient(
  session: Session,
  { clientId, software, anchor }: { clientId: string; software: ClientSoftware; anchor: string },
): ClientIdentity {
  const name = toApplicationName(clientId)
  const host = toPlainIpv4(session.clientAddress)
  const isOwn = isOwnClient(clientId, software.name)
  const isPending = session.authentication?.identity === null
  const login = isOwn ? ANONYMOUS_LOGIN : isPending ? null : clip(session.principal.name)
  const isDefault = isDefaultName(name) && login !== null
  const traits = [
    login === null ? 'before its login' : login !== ANONYMOUS_LOGIN && `login ${login}`,
    // All bindings of librdkafka share its id.
    isDefault && name === 'rdkafka' && software.name !== 'unknown' && clip(software.name),
    isDefault && !LOOPBACK.test(host) && `from ${host}`,
  ].filter(Boolean)
  const describe = (words: readonly unknown[]) =>
    words.length === 0 ? name : `${name} (${words.join(', ')})`
  return {
    name,
    part: describe(isDefault ? [anchor || 'other requests', ...traits] : traits),
    origin: describe(traits),
    anchor,
    login,
    isSuperUser: session.isSuperUser,
    clientId: clip(clientId),
    host,
    software: software.name === 'unknown' ? '' : clip(`${software.name} ${software.version}`),
    isOwn,
  }
}

/** A default client id says nothing, so its connection is known by its group or transactional id, or else by its first topic. */
export function findAnchor(current: string, decoded: DecodedRequest): string {
  const { groupId, transactionalId, v3AndBelowTransactionalId } = fieldsOf(decoded.request)
  const id = transactionalId ?? v3AndBelowTransactionalId
  if (typeof id === 'string' && id !== '') return `transactional id ${clip(id)}`
  if (typeof groupId === 'string' && groupId !== '') return `group ${clip(groupId)}`
  if (current !== '' || (decoded.api !== 'Produce' && decoded.api !== 'Fetch')) return current
  const topic = listPartitions(decoded)[0]?.topic
  return topic ? `${decoded.api === 'Fetch' ? 'reads' : 'writes'} ${clip(topic)}` : ''
}
