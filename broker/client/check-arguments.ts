/**
 * Checks the arguments that JavaScript callers often get wrong, and that would otherwise give a wrong result or an
 * unclear error: text as a value would be written as zero bytes, and a misspelled isolation would show aborted records.
 */
import { KafkaError } from '../protocol/index.ts'
import type { KafkaClientOptions } from './client-types.ts'
import type { BatchRecord } from './producer/producer-types.ts'

/** @throws KafkaError INVALID_CONFIG. */
export function checkClientOptions({ bootstrapServers, clientId, runtime }: KafkaClientOptions): void {
  if (!Array.isArray(bootstrapServers))
    throw invalidOption("bootstrapServers must be a list, such as cluster.bootstrap.split(',')")
  if (clientId === undefined) throw invalidOption('clientId is missing')
  if (runtime === undefined)
    throw invalidOption('runtime is missing. Use systemRuntime or createClientRuntime')
}

/** An option that is not set is valid. @throws KafkaError INVALID_CONFIG. */
export function checkChoice(name: string, value: string | undefined, choices: readonly string[]): void {
  if (value === undefined || value === null || choices.includes(value)) return
  throw invalidOption(`${name} must be one of ${choices.join(', ')}, but is ${value}`)
}

/** @throws KafkaError INVALID_RECORD. */
export function checkRecordBytes({ key, value, headers }: BatchRecord): void {
  checkBytes('The key', key)
  checkBytes('The value', value)
  if (headers === undefined || headers === null) return
  if (!(Symbol.iterator in headers))
    throw new KafkaError('INVALID_RECORD', 'headers must be a list of { key, value }')
  for (const header of headers) checkBytes('The value of a header', header.value)
}

function checkBytes(name: string, bytes: unknown): void {
  if (bytes === null || ArrayBuffer.isView(bytes)) return
  throw new KafkaError('INVALID_RECORD', `${name} must be a Buffer or null, but is of type ${typeof bytes}`)
}

function invalidOption(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
