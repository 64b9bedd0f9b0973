/**
 * Detects the format of a pasted configuration and reads it: a properties or JAAS file, Spring or Docker Compose YAML,
 * JSON, source code, or a command.
 */

import { tryParseJson } from '#broker/base'
import { type ConfigEntries, type ConfigSection, normalizeName, UNRESOLVED } from './config-entries.ts'
import { QUOTED, resolveSpringVariables, unquoteCodeString } from './escapes.ts'
import { readProperties } from './read-properties.ts'
import { readCommands } from './read-shell.ts'
import { readYaml } from './read-yaml.ts'

/** @throws SyntaxError, with a message for the user, if the text breaks the rules of its format. */
export function readSections(text: string): readonly ConfigSection[] {
  for (const read of [readCommands, readJaasFile, readIfYaml, readCode, readProperties]) {
    const sections = read(text).filter(({ entries }) => entries.length > 0)
    if (sections.length === 0) continue
    // Kafka's clients also remove the spaces around a value.
    return sections.map(({ label, entries }) => ({
      label,
      entries: entries.map(([name, value]) => [normalizeName(name), value.trim()]),
    }))
  }
  return []
}

function readJaasFile(text: string): readonly ConfigSection[] {
  const rest = /^[ \t]*KafkaClient\s*\{(.*)/ms.exec(text)?.[1] ?? ''
  const config = rest.slice(0, Math.max(0, rest.lastIndexOf('}')))
  return config.includes('LoginModule') ? [{ label: '', entries: [['sasl.jaas.config', config]] }] : []
}

function readIfYaml(text: string): readonly ConfigSection[] {
  const content = text.replaceAll(/^[ \t]*#.*/gm, '').trim()
  if (isJson(text)) return readYaml(text)
  const startsWithKey = /^(---|- |[\w.-]+ *:(\s|$)|(["'])[\w.-]+\3:\s(?!.*,$))/.test(
    content.split('\n')[0] ?? '',
  )
  if (!startsWithKey && !/^[\w.-]+: *\n +[\w.-]+:\s/m.test(content)) return []
  // A properties file can separate with colons too, but it has no nesting and no quoted values.
  const isCertainlyYaml = /^[ \t]*(- |[\w.-]+: *(\n\s|["'|>]))/m.test(content)
  if (!isCertainlyYaml && /\\$|^[ \t]*[\w.-]+ *=|\.jaas\.config:.{0,10000}: /m.test(content)) return []
  return readYaml(text)
}

function isJson(text: string): boolean {
  return typeof tryParseJson(text) === 'object'
}

/** One string or expression, or several that are joined with `+`. */
const OPERAND = String.raw`[rf]?(?<!\\)(?:${QUOTED})|[\w.]+(?:\([^()\n]*\)|\[[^\]\n]{0,200}\])?`
const CODE_PAIR = new RegExp(
  String.raw`(["'])([\w.-]+)\1\]?\s*(?:=>|[:=])\s*((?:${OPERAND})(?:\s*\+\s*(?:${OPERAND}))*)`,
  'g',
)

/** Reads pairs such as `"bootstrap.servers": "a:9092"` in Python or JavaScript, Java's `put`, Spark's `option` and C#'s properties. */
function readCode(text: string): readonly ConfigSection[] {
  const isCSharp = /\bBootstrapServers *=/.test(/\bnew\b.*/s.exec(text)?.[0] ?? '')
  const code = (isCSharp ? translateCSharp(text) : translateKeywordArguments(text))
    .replaceAll(/^[ \t]*(#|\/\/).*/gm, '')
    .replaceAll(/\.option\(\s*(["'][\w.]+["']),/g, ' $1:')
    .replaceAll(
      /\b(?:put|setProperty)\(\s*(?:"([\w.]+)"|(?:\w+\.)?(SASL_JAAS_CONFIG|[A-Z_]+?)(?:_CONFIG)?),/g,
      '"$1$2":',
    )
  const entries: ConfigEntries = [...code.matchAll(CODE_PAIR)].map(([, , name = '', expression = '']) => [
    name,
    (expression.match(new RegExp(OPERAND, 'g')) ?? []).map(evaluateOperand).join(''),
  ])
  return [{ label: '', entries }]
}

/** A string, or the name of a keyword argument of kafka-python or aiokafka, with its list if it has one. */
const KEYWORD_ARGUMENT = new RegExp(
  String.raw`#.*|(?<!\\)(?:${QUOTED})|\b(bootstrap_servers|security_protocol|(?:sasl|ssl)_\w+) *=\s*(?:\[([^\]]*)\]?)?`,
  'g',
)

/** Writes a call with several arguments in a line as pairs. With one in each line, it is read like a properties file. */
function translateKeywordArguments(text: string): string {
  if (!/[(,] *(bootstrap_servers|security_protocol) *=/.test(text)) return text
  return text.replaceAll(KEYWORD_ARGUMENT, (token, name?: string, list?: string) =>
    name === undefined
      ? token
      : `"${name}": ${list?.trim().replaceAll(/(?<=["'\w)])\s*,\s*(?=["'])/g, ' + "," + ') ?? ''}`,
  )
}

/** Writes the properties of .NET's client as pairs, with the literals of Python. */
function translateCSharp(text: string): string {
  return text.replaceAll(
    /\b(BootstrapServers|SecurityProtocol|(?:Sasl|Ssl|EnableSsl|EnableSasl|Https)[A-Z]\w+)\s*=\s*(?:([@$])(?=")|(?:SecurityProtocol|S(?:asl|sl)\w+)\.(\w+))?/g,
    (_, name: string, prefix?: string, constant?: string) =>
      `"${name}": ${prefix === undefined ? (constant ? `"${constant}"` : '') : prefix === '@' ? 'r' : 'f'}`,
  )
}

function evaluateOperand(operand: string): string {
  const [, prefix, literal] = /^([rf]?)(["'].*)$/s.exec(operand) ?? []
  if (literal === undefined) return /^(true|false|\d+)$/i.test(operand) ? operand : UNRESOLVED
  if (prefix === 'r') return literal.slice(1, -1)
  const value = unquoteCodeString(literal)
  return prefix === 'f' ? value.replaceAll(/\{[^{}]*\}/g, UNRESOLVED) : resolveSpringVariables(value)
}
