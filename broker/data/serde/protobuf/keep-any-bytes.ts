/** Keeps what the text of an `Any` does not show: the order of its fields, and the fields that its schema lacks. */
import protobuf from 'protobufjs'
import { PayloadError } from '../../payload-error.ts'
import { stringifyExactly } from '../json-text/exact-json.ts'
import { ANY_NAME } from './any-types.ts'
import type { InnerValues } from './inner-values.ts'
import { decodeWhole, hasUnknownFields, keepUnknownFields } from './unknown-fields.ts'

type Versions = Readonly<Record<'edited' | 'original', Uint8Array>>

interface AnyMessage {
  readonly message: object
  readonly url: string
  readonly bytes: Uint8Array
  /** Equal for two messages that are shown alike. */
  readonly text: string
}

/**
 * Like `keepUnknownFields`, also inside each `Any`. An `Any` whose text is unchanged gets its original bytes.
 * @throws PayloadError if the edit leaves open to which `Any` such fields belong.
 */
export function keepAnyBytes(
  type: protobuf.Type,
  { edited, original }: Versions,
  inner: InnerValues,
): Uint8Array {
  const before = listAnyMessages(type.decode(original), inner)
  if (before.length === 0) return keepUnknownFields(type, { edited, original })
  const message = decodeWhole(type, edited)
  const originalsByText = Map.groupBy(before, ({ text }) => text)
  const changed = listAnyMessages(message, inner).filter((any) => {
    const same = originalsByText.get(any.text)?.shift()
    if (same !== undefined) setBytes(any, same.bytes)
    return same === undefined
  })
  const originalsByUrl = Map.groupBy([...originalsByText.values()].flat(), ({ url }) => url)
  for (const [url, items] of Map.groupBy(changed, (any) => any.url)) {
    const innerType = inner.findType(url)?.type
    const originals = (originalsByUrl.get(url) ?? []).filter(isDecoded)
    if (innerType === undefined || !items.every(isDecoded)) continue
    if (originals.length !== items.length) {
      if (!originals.some(({ bytes }) => hasUnknownFields(innerType, bytes))) continue
      throw new PayloadError(
        `An Any of the type ${innerType.name} has fields that the schema lacks, and Loupe cannot tell to which of the edited values they belong. Do not change such values and their number in the same edit.`,
      )
    }
    for (const [index, any] of items.entries()) {
      const versions = { edited: any.bytes, original: originals[index]?.bytes ?? any.bytes }
      setBytes(any, keepAnyBytes(innerType, versions, inner))
    }
  }
  return keepUnknownFields(type, { edited: type.encode(message).finish(), original })
}

function isDecoded({ text }: AnyMessage): boolean {
  return !text.includes('"@bytes":')
}

function setBytes({ message }: AnyMessage, bytes: Uint8Array): void {
  if (bytes.length > 0) Reflect.set(message, 'value', bytes)
}

function listAnyMessages(value: unknown, inner: InnerValues): AnyMessage[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return []
  const type: unknown = Reflect.get(value, '$type')
  if (!(type instanceof protobuf.Type) || type.fullName !== ANY_NAME)
    return Object.values(value).flatMap((child) => listAnyMessages(child, inner))
  const url = String(Reflect.get(value, type.fieldsById[1]?.name ?? ''))
  const bytes = Buffer.from(Reflect.get(value, 'value'))
  const text = stringifyExactly(inner.show(type, { '@type': url, value: bytes.toString('base64') }), true)
  return [{ message: value, url, bytes, text }]
}
