/** What a change of SCRAM credentials does, whichever tool asks for it. */
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Action, noteChange, runStep } from './command.ts'
import type { Credential } from './step.ts'

interface UserRequest {
  readonly name: string | undefined
  readonly mechanism: string
  readonly password: string | undefined
}

export function setPassword(action: Action, request: UserRequest): Answer {
  const user = readUser(action, request)
  return user === null ? {} : runStep(action, `the SCRAM user ${user.name}`, { kind: 'set-password', user })
}

/** Notes a user of `kafka-storage format`. */
export function addFormatUser(action: Action, request: UserRequest): void {
  const user = readUser(action, request)
  if (user !== null) action.setup.formatUsers.push(user)
}

export function deletePassword(action: Action, user: Credential): Answer {
  const thing = `the SCRAM user ${user.name}`
  if (!noteChange(action, thing, !user.name.includes(UNKNOWN))) return {}
  const exists = action.setup.credentials.some(
    ({ name, mechanism }) => name === user.name && mechanism === user.mechanism,
  )
  return exists
    ? runStep(action, thing, { kind: 'delete-password', user })
    : action.report.fail(thing, `it has no password for ${user.mechanism}`)
}

export function toMechanism(text: string): Credential['mechanism'] {
  return text.endsWith('512') ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256'
}

function readUser(action: Action, { name = '', mechanism, password = '' }: UserRequest) {
  const isKnown = name !== '' && password !== '' && !(name + password).includes(UNKNOWN)
  if (noteChange(action, `the SCRAM user ${name}`, isKnown))
    return { name, mechanism: toMechanism(mechanism), password }
  if (action.doubt === null)
    action.report.sentences.add(`The SCRAM user ${name}: its command gives no name or no password.`)
  return null
}
