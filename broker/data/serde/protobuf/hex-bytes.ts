/** ProtoJSON has bytes as Base64. Hex digits are valid Base64 too, but would give other bytes than their author means. */

import protobuf from 'protobufjs'
import type { JsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { restoreBytes } from '../inner-bytes.ts'
import { ANY_NAME } from './any-types.ts'
import { isWellKnown } from './fill-message-defaults.ts'
import { describeBytesField } from './inner-values.ts'

/** Finds a string that may be hex. Most texts have none, and need no parsing. */
export const MAY_HAVE_HEX = /"(?:0x[\da-f]*|[\da-f]{2}[\da-f ]*)"/i

type FindAnyType = (url: string) => protobuf.Type | undefined
type StringNode = Extract<JsonNode, { kind: 'string' }>

/**
 * Returns the text with Base64 in place of `0x…` and of hex pairs with spaces. `decodedText` has the values that are known to be Base64.
 * @throws PayloadError for other hex digits, which can be meant either way.
 */
export function convertHexBytes(
  type: protobuf.Type,
  {
    text,
    root,
    decodedText,
    findAnyType,
  }: {
    readonly text: string
    readonly root: JsonNode
    readonly decodedText: string
    readonly findAnyType: FindAnyType
  },
): string {
  return listBytesNodes(type, root, findAnyType).reduceRight((result, node) => {
    const { value, start, end } = node
    if (decodedText.includes(`"${value}"`)) return result
    if (/^(?:0x(?:[\da-f]{2})+|[\da-f]{2}(?: [\da-f]{2})+)$/i.test(value)) {
      const base64 = Buffer.from(value.replace(/^0x| /gi, ''), 'hex').toString('base64')
      return `${result.slice(0, start)}"${base64}"${result.slice(end)}`
    }
    // Four digits are too often Base64 by chance, and so are the letters A, which stand for zeros.
    if (
      /^(?:[\da-f]+|[\dA-F]+)$/.test(value) &&
      value.length % 2 === 0 &&
      value.length !== 4 &&
      !value.includes('AAA')
    )
      throw new PayloadError(
        `${quoteValue(value)} looks like hex, but a bytes field takes Base64. Write 0x before hex digits.`,
        node,
      )
    return result
  }, text)
}

function listBytesNodes(type: protobuf.Type, node: JsonNode, findAnyType: FindAnyType): StringNode[] {
  if (type.fullName === ANY_NAME && node.kind === 'object') {
    const url = node.entries.find(({ key }) => key === '@type')?.value
    const innerType = url?.kind === 'string' ? findAnyType(url.value) : undefined
    const body =
      innerType && isWellKnown(innerType) ? node.entries.find(({ key }) => key === 'value')?.value : node
    return innerType && body ? listBytesNodes(innerType, body, findAnyType) : []
  }
  if (type.fullName === '.google.protobuf.BytesValue')
    return type.fieldsArray.flatMap((field) => listTypedString(node, field))
  if (node.kind !== 'object' || isWellKnown(type)) return []
  return node.entries.flatMap(({ key, value }) => {
    const field = type.fieldsArray.find(({ name, jsonName }) => name === key || jsonName === key)
    if (field === undefined) return []
    const { resolvedType } = field
    const items =
      value.kind === 'array'
        ? value.items
        : field.map && value.kind === 'object'
          ? value.entries.map((entry) => entry.value)
          : [value]
    if (resolvedType instanceof protobuf.Type)
      return items.flatMap((item) => listBytesNodes(resolvedType, item, findAnyType))
    return field.type === 'bytes' ? items.flatMap((item) => listTypedString(item, field)) : []
  })
}

/** A string that a query has read from a field of bytes is no hex that a person has typed. */
function listTypedString(node: JsonNode, field: protobuf.Field): StringNode[] {
  return node.kind === 'string' && restoreBytes(node.value, describeBytesField(field)) === null ? [node] : []
}
