/** The statements about connectors, which the server passes on to Kafka Connect. */
import { z } from 'zod'
import { needsDatabaseCheck } from '../../../model/index.ts'
import { nullIfNotFound, ServiceError, type ServiceRequest } from '../../../system/index.ts'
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
const Completion = z.object({
  additions: z.array(z.object({ settings: z.record(z.string(), z.string()), reason: z.string() })),
})
const Inspection = z.object({
  findings: z.array(
    z.object({ text: z.string(), fix: z.string().nullish(), isMistake: z.boolean().optional() }),
  ),
})
const OldOffsets = z.object({ hasOffsets: z.boolean() })

/** A property of the statement, which the connector does not get. */
const OFFSETS_PROPERTY = 'loupe.offsets'

/** CREATE CONNECTOR. The worker completes the config with its safe settings. */
export async function createConnector(
  server: KsqlServer,
  { name, ifNotExists, properties }: StatementOf<'createConnector'>,
): Promise<Answer> {
  server.topics.checkWritable('create a connector')
  if (ifNotExists && (await call(server, { path: pathOf(name.text) })) !== null)
    return warning(`The connector ${name.text} exists already.`)
  const { [OFFSETS_PROPERTY]: offsets, ...draft } = toConnectorConfig(properties)
  if (offsets !== undefined && offsets !== 'continue' && offsets !== 'start-over')
    throw new KsqlError(`'${OFFSETS_PROPERTY}' must be 'continue' or 'start-over'.`, name.span)
  // A Java worker has neither route.
  const ask = (path: string) =>
    call(server, { method: 'POST', path, body: { config: { ...draft, name: name.text } } })
  const hasOffsets = OldOffsets.nullable().parse(await ask('loupe/old-offsets'))?.hasOffsets
  if (hasOffsets && offsets === undefined)
    throw new KsqlError(
      `A deleted connector named ${name.text} has left offsets. To skip what it has already read, add '${OFFSETS_PROPERTY}' = 'continue'. To read everything again, add '${OFFSETS_PROPERTY}' = 'start-over'.`,
      name.span,
    )
  const additions = Completion.nullable().parse(await ask('loupe/complete'))?.additions ?? []
  const added = additions.flatMap(({ settings }) => Object.entries(settings))
  const startsOver = offsets === 'start-over' && hasOffsets !== false
  const config = { ...draft, ...Object.fromEntries(added) }
  const mistakes = await listMistakes(server, { ...config, name: name.text })
  if (mistakes.length > 0) throw new KsqlError(mistakes.join(' '), name.span)
  const body = { name: name.text, config, ...(startsOver && { initial_state: 'STOPPED' }) }
  const info = await call(server, { method: 'POST', path: 'connectors', body })
  if (startsOver) await startOver(server, name.text)
  const note = added.length === 0 ? '' : ` Loupe added ${added.map((pair) => pair.join('=')).join(', ')}.`
  return {
    entity: { '@type': 'connector_info', info },
    message: `Created the connector ${name.text}.${note}`,
  }
}

/** Returns the mistakes that the database proves, such as a mask that hides nothing. */
async function listMistakes(server: KsqlServer, config: Record<string, string>): Promise<string[]> {
  if (!needsDatabaseCheck(config)) return []
  const reply = await call(server, { method: 'POST', path: 'loupe/inspect', body: { config } }).catch(
    (error: unknown) => {
      const cause = error instanceof KsqlError ? error.cause : null
      if (cause instanceof ServiceError && cause.status === 400) return null // the creation reports an invalid config
      throw error
    },
  )
  const findings = Inspection.nullable().parse(reply)?.findings ?? []
  return findings.flatMap(({ isMistake, text, fix }) => (isMistake ? `${text} ${fix}` : []))
}

/** Connect resets only the offsets of a connector that exists and is stopped. */
async function startOver(server: KsqlServer, name: string): Promise<void> {
  try {
    await call(server, { method: 'DELETE', path: `${pathOf(name)}/offsets` })
    await call(server, { method: 'PUT', path: `${pathOf(name)}/resume` })
  } catch (error) {
    if (!(error instanceof KsqlError)) throw error
    throw new KsqlError(
      `The connector ${name} was created, but is stopped. Drop it, and repeat the statement. ${error.message}`,
    )
  }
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
