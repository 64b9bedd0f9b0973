/** Reads the config of a connector as tutorials print it: JSON, Java properties, a curl command, CREATE CONNECTOR or Strimzi's KafkaConnector. */
import { unescape } from 'node:querystring'
import { describeError } from '#broker/base'
import { getJsonProperty, PayloadError, parseJsonNode, parseProperties, positionAt } from '#broker/data'
import { readSettingValues, withoutNulls } from '#broker/ecosystem/connect/index'
import { parseStatement, toConnectorConfig } from '#broker/ecosystem/ksql/index'
import { AppError } from '#contract/errors'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { UNRESOLVED } from '#logic/client-config/config-entries'
import { splitShellWords } from '#logic/client-config/read-shell'

/** Reads a file of config as code. */
export type ReadResources = (text: string) => {
  readonly problems: readonly string[]
  readonly state: { readonly connector: ReadonlyMap<string, { config: ConnectorConfig; state: string }> }
}

/** @throws AppError with code `invalid-input`. */
export function readConnectorConfig(source: string, readResources: ReadResources): ConnectorConfig {
  const lines = source.replaceAll(/\r\n?/g, '\n').replaceAll(/^[ \t]*```.*$/gm, '')
  const text = lines.trim()
  const isJson = /^[[{]/.test(text.replaceAll(/^[ \t]*\/\/.*/gm, '').trimStart()) // so that the error names a comment
  let config: ConnectorConfig
  try {
    if (isJson) config = readJson(text)
    else if (/^[ \t-]*kind: ["']?KafkaConnector\b/m.test(text))
      config = readResource(readResources(findHereDocument(text) ?? lines))
    else if (/^[ \t]*CREATE\s+(SOURCE|SINK)\s+CONNECTOR\s/im.test(text)) config = readStatement(text)
    else config = /(^|\|)[ \t$]*curl(\.exe)?\s/m.test(text) ? readCurlCommand(text) : parseProperties(text)
  } catch (cause) {
    let place = ''
    if (isJson && cause instanceof PayloadError && cause.range !== null) {
      const { line, column } = positionAt(lines, lines.indexOf(text) + cause.range.start)
      place = ` at line ${line}, column ${column}`
    }
    throw new AppError('invalid-input', `The config cannot be read${place}. ${describeError(cause)}`, {
      cause,
    })
  }
  if (config['connector.class']) return config
  throw new AppError(
    'invalid-input',
    'The text has no connector.class. Use the config of one connector, as JSON, properties, a curl command, CREATE CONNECTOR or a KafkaConnector in YAML.',
  )
}

function readJson(text: string): ConnectorConfig {
  const root = parseJsonNode(text, { allowsDuplicateKeys: true })
  const name = getJsonProperty(root, 'name')
  return {
    ...(name?.kind === 'string' ? { name: name.value } : {}),
    ...withoutNulls(readSettingValues(getJsonProperty(root, 'config') ?? root)),
  }
}

function readResource({ problems: [problem], state }: ReturnType<ReadResources>): ConnectorConfig {
  if (problem !== undefined) throw new AppError('invalid-input', problem)
  const [[name, connector] = [], other] = state.connector
  if (name === undefined || connector?.state !== 'RUNNING' || other !== undefined)
    throw new AppError(
      'invalid-input',
      'Use one KafkaConnector that is not paused or stopped, or run loupe apply.',
    )
  return { name, ...connector.config }
}

function readStatement(text: string): ConnectorConfig {
  const { statement } = parseStatement(text)
  if (statement.kind !== 'createConnector') return {}
  return { ...toConnectorConfig(statement.properties), name: statement.name.text }
}

/** Returns the text of a here-document that ends the command. */
function findHereDocument(command: string): string | null {
  const lines = command.trimEnd().split('\n')
  const endWord = lines.pop()?.trim()
  const index = lines.findIndex((line) =>
    [...line.matchAll(/<<-?\s*['"]?(\w+)/g)].some(([, word]) => word === endWord),
  )
  return index < 0 ? null : lines.slice(index + 1).join('\n')
}

function readCurlCommand(command: string): ConnectorConfig {
  const body =
    findHereDocument(command) ??
    splitShellWords(command)
      .map((word) => word.replace(/^(-d|--[\w-]+=)/, '').trim())
      .find((word) => word.startsWith('{'))
  if (body === undefined)
    throw new AppError(
      'invalid-input',
      'The command contains no JSON. If it refers to a file, use that file.',
    )
  if (body.includes(UNRESOLVED))
    throw new AppError('invalid-input', 'The command uses a shell variable. Replace it with its value.')
  const name = /\/connectors\/([^/\s]+)\/config/.exec(command)?.[1]
  return { ...(name === undefined ? {} : { name: unescape(name) }), ...readJson(body) }
}
