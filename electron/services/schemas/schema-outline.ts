/** Finds the names that a schema declares and imports. It works without the imports, so it cannot use the parser of the registry. */
import path from 'node:path'
import { getJsonProperty } from '#broker/data'
import { blankComments, namespaceOf, sortedJson, toFullName, toJsonValue } from '#broker/data/serde'
import { walkAvroNames } from '#broker/ecosystem/registry/index'
import type { SchemaText } from '#contract/kafka/schemas'
import { tryParseJsonText } from './locate-problem.ts'

export interface SchemaOutline {
  /** The full names of the top-level types, or the `$id` or `title` of a JSON Schema. */
  readonly names: readonly string[]
  /** The former full names of an Avro type. */
  readonly aliases?: readonly string[]
  /** The names that references need: paths in Protobuf, full type names in Avro, and URIs in JSON Schema. */
  readonly imports: readonly string[]
}

const AVRO_PRIMITIVE = /(^|\.)(null|boolean|int|long|float|double|bytes|string)$/
/** The closing quote is optional, so that an unterminated string is read only once. */
const PROTO_TOKEN = /"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[\w.]+|[{}]/g

/** An invalid schema can have an empty outline. The check reports its error. */
export function outlineSchema({ type, text }: Pick<SchemaText, 'type' | 'text'>): SchemaOutline {
  if (type === 'PROTOBUF') return outlineProtobuf(text)
  const root = tryParseJsonText(text)?.root
  if (root === undefined) return { names: [], imports: [] }
  if (type === 'JSON') {
    const name = getJsonProperty(root, '$id') ?? getJsonProperty(root, 'title')
    const imports = [...text.matchAll(/"\$ref"\s*:\s*"([^"#]+)/g)].map(([, uri = '']) =>
      uri.replaceAll('\\/', '/'),
    )
    const names = name?.kind === 'string' ? [name.value] : []
    return { names, imports: [...new Set(imports)].filter((uri) => !names.includes(uri)) }
  }
  const all = [...walkAvroNames(root)].filter(({ role }) => role !== 'field')
  const definitions = all.filter(({ role }) => role !== 'use')
  const definedNames = new Set(definitions.map(({ fullName }) => fullName))
  const topLevelNodes = root.kind === 'array' ? root.items : [root]
  const topLevel = definitions.filter(({ node }) => topLevelNodes.includes(node))
  return {
    names: topLevel.map(({ fullName }) => fullName),
    aliases: topLevel.flatMap(({ node, fullName }) => {
      const list = getJsonProperty(node, 'aliases')
      return (list?.kind === 'array' ? list.items : []).flatMap((alias) =>
        alias.kind === 'string' ? toFullName(alias.value, namespaceOf(fullName)) : [],
      )
    }),
    imports: [...new Set(all.map(({ fullName }) => fullName))].filter(
      (name) => !definedNames.has(name) && !AVRO_PRIMITIVE.test(name),
    ),
  }
}

/** Equal for texts that differ only in layout, comments or the order of JSON properties, which a registry does not keep. */
export function toContentKey({ type, text }: Pick<SchemaText, 'type' | 'text'>): string {
  if (type === 'PROTOBUF') return `${type} ${blankComments(text).replaceAll(/\s/g, '')}`
  const root = tryParseJsonText(text)?.root
  const content = root === undefined ? text : sortedJson(toJsonValue(root, Number))
  // A registry stores the Avro schema `{"type":"string"}` as `"string"`.
  return `${type} ${type === 'AVRO' ? content.replaceAll(/\{"type":("\w+")\}/g, '$1') : content}`
}

/** True if an import of `name` in the file `importerPath` can mean the file `filePath`. */
export function isPathOf(name: string, filePath: string, importerPath = filePath): boolean {
  return filePath.endsWith(`/${name}`) || filePath === path.posix.join(importerPath, '..', name)
}

function outlineProtobuf(text: string): SchemaOutline {
  const tokens = blankComments(text).match(PROTO_TOKEN) ?? []
  const [names, imports] = [new Array<string>(), new Array<string>()]
  let [depth, packageName] = [0, '']
  for (const [index, token] of tokens.entries()) {
    depth += Number(token === '{') - Number(token === '}')
    if (depth > 0) continue
    const [next = '', afterNext = ''] = tokens.slice(index + 1, index + 3)
    if (token === 'package') packageName = next
    if (token === 'message' || token === 'enum') names.push(next)
    if (token === 'import') imports.push((/^["']/.test(next) ? next : afterNext).slice(1, -1))
  }
  return { names: names.map((name) => `${packageName}.${name}`), imports }
}
