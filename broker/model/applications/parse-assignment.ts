import { fieldsOf } from '../../base/index.ts'
import type { Assignment } from './application.ts'
import { MAX_NAME_LENGTH } from './client-name.ts'
import { FaultError } from './fault.ts'

/** Checks input from outside. @throws FaultError. */
export function parseAssignment(input: unknown): Assignment {
  const { application, clients = [], parts = [] } = fieldsOf(input)
  const isText = (name: unknown): name is string => typeof name === 'string' && name.trim() !== ''
  const isList = (names: unknown): names is string[] => Array.isArray(names) && names.every(isText)
  if (application !== null && !(isText(application) && application.length <= MAX_NAME_LENGTH))
    throw new FaultError(
      'invalid-input',
      `application must be a name of at most ${MAX_NAME_LENGTH} characters, or null to undo.`,
    )
  if (!isList(clients) || !isList(parts) || clients.length + parts.length === 0)
    throw new FaultError('invalid-input', 'Name at least one entry in clients or in parts.')
  return { application: application?.trim() ?? null, clients, parts }
}
