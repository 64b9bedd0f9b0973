/** The statements about connectors, which the server passes on to Kafka Connect. */
import { z } from 'zod'
import type { ServiceRequest } from '../../../http/service-client.ts'
import { nullIfNotFound } from '../../../http/service-error.ts'
import type { Literal, Property, StatementOf } from '../language/ast.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Answer } from './answer.ts'
import type { KsqlServer } from './ksql-server.ts'

const State = z.looseObject({ state: z.string(), trace: z.string().nullish() })
const Status = z.looseObject({
  type: z.string(),
  connector: State,
  tasks: z.array(State.extend({ id: z.number() })),
})
const Connectors = z.record(
  z.string(),
  z.object({ status: Status, info: z.object({ config: z.record(z.string(), z.string()) }) }),
)
const Plugins = z.array(z.object({ class: z.string(), type: z.string(), version: z.string() }))

/** CREATE CONNECTOR. */
export async function createConnector(
  server: KsqlServer,
  { name, ifNotExists, properties }: StatementOf<'createConnector'>,
): Promise<Answer> {
  server.topics.checkWritable('create a connector')
  if (ifNotExists && (await call(server, { path: pathOf(name.text) })) !== null)
    return warning(`The connector ${name.text} exists already.`)
  const config = toConnectorConfig(properties)
  const info = await call(server, { method: 'POST', path: 'connectors', body: { name: name.text, config } })
  return { entity: { '@type': 'connector_info', info }, message: `Created the connector ${name.text}.` }
}

/** Returns the settings in the WITH clause of CREATE CONNECTOR. */
export function toConnectorConfig(properties: readonly Property[]): Record<string, string> {
  // The parser has put unquoted names in upper case, and no connector has such a setting.
  return Object.fromEntries(
    properties.map(({ name, value }) => [
      name.replace(/^[A-Z_]+$/, (word) => word.toLowerCase()),
      textOf(value),
    ]),
  )
}

/** DROP CONNECTOR. */
export async function dropConnector(
  server: KsqlServer,
  { name, ifExists }: StatementOf<'dropConnector'>,
): Promise<Answer> {
  server.topics.checkWritable('delete a connector')
  if ((await call(server, { method: 'DELETE', path: pathOf(name.text) })) !== null)
    return {
      entity: { '@type': 'drop_connector', connectorName: name.text },
      message: `Dropped the connector ${name.text}.`,
    }
  if (ifExists) return warning(`There is no connector ${name.text}.`)
  throw missing(name)
}

/** DESCRIBE CONNECTOR. */
export async function describeConnector(
  server: KsqlServer,
  { name }: StatementOf<'describeConnector'>,
): Promise<Answer> {
  const connector = (await readConnectors(server)).get(name.text)
  if (connector === undefined) throw missing(name)
  const { status, info } = connector
  const rows = [{ ...status.connector, id: 'connector' }, ...status.tasks].map(({ id, state, trace }) => [
    String(id),
    state,
    trace?.split('\n')[0] ?? null,
  ])
  return {
    entity: {
      '@type': 'connector_description',
      connectorClass: info.config['connector.class'],
      status,
      sources: [],
      topics: [],
    },
    table: { columns: ['task', 'state', 'failure'], rows },
  }
}

/** SHOW CONNECTORS. */
export async function listConnectors(server: KsqlServer, type: 'SOURCE' | 'SINK' | null): Promise<Answer> {
  const connectors = [...(await readConnectors(server))]
    .filter(([, { status }]) => type === null || status.type.toUpperCase() === type)
    .map(([name, { status, info }]) => {
      const runningCount = status.tasks.filter(({ state }) => state === 'RUNNING').length
      const state = `${status.connector.state} (${runningCount}/${status.tasks.length} tasks RUNNING)`
      return { name, type: status.type, className: info.config['connector.class'] ?? '', state }
    })
  return {
    entity: { '@type': 'connector_list', connectors },
    table: { columns: ['connector', 'type', 'class', 'state'], rows: connectors.map(Object.values) },
  }
}

/** SHOW CONNECTOR PLUGINS. */
export async function listConnectorPlugins(server: KsqlServer): Promise<Answer> {
  const plugins = Plugins.parse(await call(server, { path: 'connector-plugins' })).map(
    ({ class: className, type, version }) => ({ className, type, version }),
  )
  return {
    entity: { '@type': 'connector_plugins_list', connectorsPlugins: plugins },
    table: { columns: ['class', 'type', 'version'], rows: plugins.map(Object.values) },
  }
}

async function readConnectors(server: KsqlServer) {
  return new Map(
    Object.entries(Connectors.parse(await call(server, { path: 'connectors?expand=status&expand=info' }))),
  )
}

async function call({ connect }: KsqlServer, request: ServiceRequest): Promise<unknown> {
  if (connect === null)
    throw new KsqlError(
      'Statements about connectors need the Connect worker of the local cluster. For another, use `loupe connectors`.',
    )
  return nullIfNotFound(connect.request(z.unknown(), request))
}

function pathOf(name: string): string {
  if (/^\.*$/.test(name)) throw new KsqlError('This is not a valid connector name.')
  return `connectors/${encodeURIComponent(name)}`
}

function missing({ text, span }: StatementOf<'dropConnector'>['name']): KsqlError {
  return new KsqlError(
    `There is no connector ${text}. A name with lower-case letters or dashes needs backticks.`,
    span,
  )
}

function warning(message: string): Answer {
  return { entity: { '@type': 'warning_entity', message }, message }
}

function textOf(literal: Literal): string {
  return literal.kind === 'null' ? '' : 'text' in literal ? literal.text : String(literal.value)
}
