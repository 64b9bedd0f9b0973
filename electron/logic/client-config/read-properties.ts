/** Reads text with one `name=value` in each line: Java properties, librdkafka and INI files, `.env` files and exports. */

import { parseProperties } from '#broker/data'
import {
  applyProfiles,
  type ConfigEntries,
  type ConfigSection,
  splitPair,
  springProfileOf,
  UNRESOLVED,
} from './config-entries.ts'
import { QUOTED, resolveComposeVariables, resolveSpringVariables, unquoteCodeString } from './escapes.ts'
import { splitShellWords } from './read-shell.ts'

/** A comment, a variable with a quoted value, or a line with its continuation lines. */
const LOGICAL_LINE = new RegExp(
  String.raw`^[ \t]*(?:[#!;].*|(?:export +)?[A-Z][A-Z\d_]*=(?:'[^']*'|"(?:[^"\\]|\\[^])*").*|(?:\\[^]|.)+)`,
  'gm',
)
/** Java also separates with a colon or a space. Loupe does so only after a Kafka name, because `host:9092` looks the same. */
const PROPERTY =
  /^(?:(%?[\w.-]+)\s*=\s*(?!\s)|([\w.-]*\b(?:bootstrap.servers|security.protocol)|(?=[\w.-]*\b(?:sasl|ssl|basic[._-]auth|schema[._-]registry)\.[\w.-])[\w.-]+)(?!(?<!password):\d+(?:,|$))[\s:]+(?![\s:]))(.*)$/s
/** Spring's form of a name with dots, as in `spring.kafka.properties[sasl.mechanism]`. */
const SPRING_MAP_KEY = /^([\w.-]*[\w-])\.?\[([a-z][\w.-]*)\]/
const QUOTED_VALUE = new RegExp(String.raw`^(${QUOTED})\s*(?!\s)([,;)]*)\s*(#.*)?$`)
/** Only librdkafka has these settings, and its files have no escapes. */
const LIBRDKAFKA_NAME = /^(sasl\.(username|password|mechanisms)|ssl\.(ca|certificate|key)\.location)$/
const SECRET_NAME = /password|secret|user\.info/i

/** Returns one section for each profile of Spring (after `#---`) or Quarkus (`%prod.name`). */
export function readProperties(text: string): readonly ConfigSection[] {
  const documents = text.split(/^[#!]---\s*$/m).map(readDocument)
  return applyProfiles(
    documents.flatMap((entries) =>
      [...Map.groupBy(entries, ([name]) => /^%([\w-]+)\./.exec(name)?.[1])].map(([profile, group]) => ({
        label: profile ?? springProfileOf(group),
        entries: group.map(([name, value]) => [name.replace(/^%[\w-]+\./, ''), value] as const),
      })),
    ),
  )
}

function readDocument(text: string): ConfigEntries {
  const lines = (text.match(LOGICAL_LINE) ?? []).map((line) => line.trimStart())
  const properties = lines.map((line) => {
    const [, name, nameBeforeColon, value = ''] =
      PROPERTY.exec(line.replaceAll(/\\\n\s*/g, '').replace(SPRING_MAP_KEY, '$1.$2')) ?? []
    return { line, name: name ?? nameBeforeColon ?? '', value }
  })
  if (text.includes('Config values:')) return properties.flatMap(readLoggedValue)
  // Spring and Quarkus look for a variable in the file itself first.
  const resolve = (value: string, ownName: string) =>
    resolveSpringVariables(
      value.replaceAll(
        /\$\{([\w.-]+)(?::[^{}]*)?\}/g,
        (variable, wanted) =>
          properties.find(({ name }) => name === wanted && name !== ownName)?.value ?? variable,
      ),
    )
  const hasEscapes =
    !properties.some(({ name }) => LIBRDKAFKA_NAME.test(name)) || /sasl\.jaas\.config/.test(text)
  // In a properties file, quotes are part of a password. In TOML, HOCON and code, other values have quotes too.
  const hasStrings = properties.some(({ name, value }) => !SECRET_NAME.test(name) && QUOTED_VALUE.test(value))
  let sectionPrefix = ''
  return properties.flatMap(({ line, name, value }): ConfigEntries => {
    sectionPrefix = /^\[([\w. -]+)\]\s*$/.exec(line)?.[1]?.concat('.') ?? sectionPrefix
    if (/^export\s/.test(line)) return splitShellWords(line).flatMap(splitPair)
    if (name === '') return []
    if (/^[A-Z][A-Z\d_]*$/.test(name)) return [[name, readEnvFileValue(value.trim())]]
    const [, literal, punctuation] = QUOTED_VALUE.exec(value) ?? []
    if (literal !== undefined && (hasStrings || punctuation !== ''))
      return [[sectionPrefix + name, resolveSpringVariables(unquoteCodeString(literal))]]
    // A keyword argument whose value is an expression, as in `sasl_plain_password=secret,`.
    if (hasStrings && name.includes('_') && SECRET_NAME.test(name)) return [[name, UNRESOLVED]]
    const isWindowsPath = /^[a-z]:\\[^\\]/i.test(value)
    const unescapedValue =
      hasEscapes && !isWindowsPath ? (parseProperties(`value=${value}`)['value'] ?? '') : value
    return [[sectionPrefix + name, resolve(unescapedValue, name)]]
  })
}

/** A Java client logs its config at the start, with lists in brackets and without its secrets. */
function readLoggedValue({ name, value }: { readonly name: string; readonly value: string }): ConfigEntries {
  if (name === '' || value === 'null') return []
  return [[name, value === '[hidden]' ? UNRESOLVED : value.replace(/^\[(.*)\]$/, '$1')]]
}

/** Follows the rules of Compose for `.env` files. */
function readEnvFileValue(value: string): string {
  const literal = QUOTED_VALUE.exec(value)?.[1]
  if (literal === undefined) return resolveComposeVariables(value.replace(/(?<!\s)\s+#.*/, ''))
  if (literal.startsWith("'")) return literal.slice(1, -1).replaceAll("\\'", "'")
  return resolveComposeVariables(
    unquoteCodeString(literal.replaceAll(/\\./g, (escape) => (escape === '\\$' ? '$$' : escape))),
  )
}
