import type protobuf from 'protobufjs'
import { fieldsOf } from '../../../base/index.ts'

/** Returns the `params` of the option `confluent.field_meta`, such as `connect.name`. */
export function readFieldParameters({ parsedOptions }: protobuf.Field): Readonly<Record<string, string>> {
  return Object.fromEntries(listParameters(parsedOptions))
}

function listParameters(options: unknown): [string, string][] {
  if (typeof options !== 'object' || options === null) return []
  const { key, value } = fieldsOf(options)
  return typeof key === 'string' && typeof value === 'string'
    ? [[key, value]]
    : Object.values(options).flatMap(listParameters)
}
