/**
 * XML, shown as the JSON of its fields. That JSON lacks the namespaces and the order of the document, so no XML is ever made
 * from it: `encode` takes XML, and `rewriteXml` carries changes of the JSON into the original.
 */
import { isUtf8 } from 'node:buffer'
import { MIB } from '../../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { CHARACTER_SET_CODECS } from './character-sets.ts'
import type { FormatCodec } from './format-codec.ts'
import { parseXml, type XmlField } from './xml-tree.ts'

const MAX_XML_MIB = 16
const MAX_DECLARATION_CHARACTERS = 200

/** The character sets that Loupe has no codec for, but in which a text of ASCII characters has the same bytes. */
const EXTENDS_ASCII =
  /^(?:(?:us-)?ascii|iso[-_]?8859|latin|windows-?\d|cp-?125|koi8|euc|gb|big5|shift|sjis|tis)/

const UTF8: FormatCodec = { decode: (bytes) => bytes.toString(), encode: (text) => Buffer.from(text) }
const CHARACTER_SETS: ReadonlyMap<string, FormatCodec> = new Map([
  ...Object.entries(CHARACTER_SET_CODECS),
  ['latin1', CHARACTER_SET_CODECS['iso-8859-1']],
  ['gb2312', CHARACTER_SET_CODECS.gbk],
])

/** Decodes XML to JSON. It encodes well-formed XML, in the character set that this declares. */
export const xmlCodec: FormatCodec = {
  decode: (bytes) => toJson(parseXml(readDocument(bytes).text)),
  encode(text) {
    if (/^\s*[{["]/.test(text))
      throw new PayloadError(
        'The format XML takes XML text. Loupe does not make XML from the JSON of its fields.',
      )
    parseXml(text)
    const name = findDeclaredSet(text)
    const codec = CHARACTER_SETS.get(name)
    if (codec !== undefined) return codec.encode(text.replace(/^\ufeff/, ''))
    if (/^utf-?8$/.test(name)) return UTF8.encode(text)
    const content = text.replace(/^\ufeff/, '')
    const start = content.search(/\P{ASCII}/u)
    if (start < 0 && EXTENDS_ASCII.test(name)) return UTF8.encode(content)
    const reference =
      start < 0 || !EXTENDS_ASCII.test(name)
        ? ''
        : `, or write the character as &#${content.codePointAt(start)};`
    throw new PayloadError(
      `Loupe cannot write this text in the character set ${name.toUpperCase()}, which the XML declares. Declare UTF-8${reference}.`,
    )
  },
  rewrite: rewriteXml,
}

/** Returns the XML of a payload as it is written. @throws PayloadError. */
export function readXmlText(bytes: Buffer): string {
  return readDocument(bytes).text
}

/**
 * Returns the payload with the values of `json`, which is its decoded text after a change. All else stays as it is written.
 * @throws PayloadError if the change does more than replace texts and remove fields.
 */
export function rewriteXml(bytes: Buffer, json: string): Buffer {
  const root = /^\s*[{"]/.test(json) ? parseJsonNode(json) : null
  // A rule has replaced the whole payload.
  if (root?.kind !== 'object') return xmlCodec.encode(root?.kind === 'string' ? root.value : json)
  const { text, codec } = readDocument(bytes)
  const isUnicode = findDeclaredSet(text).startsWith('utf')
  const edits: { readonly start: number; readonly end: number; readonly text: string }[] = []
  const visitAll = (fields: readonly XmlField[], node: JsonNode) => {
    const groups = Map.groupBy(fields, ({ name }) => name)
    if (node.kind !== 'object' || node.entries.some(({ key }) => !groups.has(key))) return refuseChange()
    const values = new Map(node.entries.map(({ key, value }) => [key, value]))
    for (const [name, group] of groups) {
      const value = values.get(name)
      const items = value?.kind === 'array' && group.length > 1 ? value.items : [value]
      if (value !== undefined && items.length !== group.length) refuseChange()
      for (const [index, field] of group.entries()) visit(field, items[index])
    }
  }
  const visit = (field: XmlField, node: JsonNode | undefined): unknown => {
    const { start, end, content, textStart, textEnd } = field
    if (node === undefined) return edits.push({ start, end, text: '' })
    if (Array.isArray(content)) return visitAll(content, node)
    const value = toText(node)
    if (value === content) return
    if (value === null || content === null) return refuseChange()
    const escaped = escapeText(value, field.kind, isUnicode)
    const isEmptyTag = field.kind === 'element' && textStart === end
    return edits.push(
      isEmptyTag
        ? { start: end - 2, end, text: `>${escaped}</${field.tag}>` }
        : { start: textStart, end: textEnd, text: escaped },
    )
  }
  visitAll(parseXml(text), root)
  edits.sort((left, right) => left.start - right.start)
  const pieces = edits.map((edit, index) => text.slice(edits[index - 1]?.end ?? 0, edit.start) + edit.text)
  const result = pieces.join('') + text.slice(edits.at(-1)?.end ?? 0)
  parseXml(result)
  return codec.encode(result)
}

/** The text keeps its byte order mark, so that `codec` writes it again. */
function readDocument(bytes: Buffer): { readonly text: string; readonly codec: FormatCodec } {
  if (bytes.length > MAX_XML_MIB * MIB) throw new PayloadError(`The XML is larger than ${MAX_XML_MIB} MiB.`)
  const start = bytes.toString('hex', 0, 2)
  if (/^(?:fffe|3c00|feff|003c)$/.test(start) && bytes.length % 2 === 0) {
    const isBigEndian = /^(?:fe|00)/.test(start)
    const text = (isBigEndian ? Buffer.from(bytes).swap16() : bytes).toString('utf16le')
    return { text, codec: CHARACTER_SET_CODECS[isBigEndian ? 'utf-16be' : 'utf-16le'] }
  }
  // A string serializer writes UTF-8, whatever the declaration says. Other character sets are hardly ever valid as UTF-8.
  const name = findDeclaredSet(bytes.toString('latin1', 0, MAX_DECLARATION_CHARACTERS))
  const codec = isUtf8(bytes) ? UTF8 : CHARACTER_SETS.get(name)
  if (codec === undefined)
    throw new PayloadError('The bytes are not UTF-8, and declare no other character set that Loupe reads.')
  return { text: codec.decode(bytes), codec }
}

function findDeclaredSet(text: string): string {
  const declaration = /^\s*<\?xml\s[^>]*/.exec(text.slice(0, MAX_DECLARATION_CHARACTERS))?.[0] ?? ''
  return /encoding\s*=\s*["']([\w.-]+)/.exec(declaration)?.[1]?.toLowerCase() ?? 'utf-8'
}

/** Every text is a string, so `007` and `1.10` stay as they are. Fields with one name form a list. */
function toJson(content: XmlField['content']): string {
  if (!Array.isArray(content)) return JSON.stringify(content)
  const entries = [...Map.groupBy(content, ({ name }) => name)].map(([name, group]) => {
    const items = group.map((field) => toJson(field.content)).join()
    return `${JSON.stringify(name)}:${group.length === 1 ? items : `[${items}]`}`
  })
  return `{${entries.join()}}`
}

function toText(node: JsonNode): string | null {
  if (node.kind === 'object' || node.kind === 'array') return refuseChange()
  if (node.kind === 'null') return null
  return node.kind === 'number' ? node.text : String(node.value)
}

function escapeText(text: string, kind: XmlField['kind'], isUnicode: boolean): string {
  if (/[^\P{Cc}\t\n\r\x7f-\x9f]/u.test(text)) throw new PayloadError('XML cannot have control characters.')
  const toReference = (character: string) => `&#${character.codePointAt(0)};`
  const marks = { comment: /-(?=-|$)/g, instruction: /(?<=\?)>/g, attribute: /[&<"'\t\r\n]/g }
  const escaped = text.replace(kind === 'element' || kind === 'text' ? /[&<>\r]/g : marks[kind], toReference)
  return isUnicode ? escaped : escaped.replace(/\P{ASCII}/gu, toReference)
}

function refuseChange(): never {
  throw new PayloadError(
    'In XML, Loupe can replace a text or remove a field. It cannot add a field or change a structure.',
  )
}
