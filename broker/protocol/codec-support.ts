import { KafkaError } from './kafka-error.ts'

/** Checks and errors that the generated codecs use. */

/** Checks that the version is supported. @throws KafkaError UNSUPPORTED_VERSION if `version` is outside `range`. */
export function checkVersion(name: string, version: number, range: { min: number; max: number }): void {
  if (version >= range.min && version <= range.max) return
  throw new KafkaError(
    'UNSUPPORTED_VERSION',
    `${name} supports versions ${range.min} to ${range.max}, not ${version}.`,
  )
}

/** Returns the error for a field that is set, but does not exist in the given version. */
export function unsupportedField(field: string, version: number): KafkaError {
  return new KafkaError('UNSUPPORTED_VERSION', `Version ${version} does not have the field ${field}.`)
}

/** Returns the error for a field that is null, but is not nullable in the given version. */
export function unsupportedNull(field: string, version: number): KafkaError {
  return new KafkaError('UNSUPPORTED_VERSION', `Version ${version} does not allow null for ${field}.`)
}
