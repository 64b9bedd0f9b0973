/** The routes about the worker and its plugins, and Loupe's additions below `/loupe`. */

import { describeError, fieldsOf } from '../../../base/index.ts'
import { getJsonProperty, type JsonNode } from '../../../data/index.ts'
import { ONLY_IN_JAVA } from '../../../model/index.ts'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { checkConfig, listWorkerConverters } from '../checks/check-config.ts'
import { findTruncatingSinks } from '../connectors/debezium/truncates.ts'
import { CONNECT_VERSION, findPlugin } from '../find-plugin.ts'
import type { ConnectorPlugin, PluginContext } from '../plugin.ts'
import { readWarnings } from '../runtime/kept-warnings.ts'
import { superviseJob } from '../runtime/supervise-job.ts'
import { type CheckedSetting, resolveConfig, toRestDefinition } from '../runtime/validate-config.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import { type Config, Settings } from '../settings.ts'
import { hideSecrets } from '../system/config-providers.ts'
import { withKafkaClients } from '../tasks/kafka-clients.ts'
import { findConnector } from '../tasks/pipeline.ts'
import { createPluginContext } from '../tasks/run-job.ts'
import type { SampleRecord } from '../tasks/task-messages.ts'
import { toJobOptions } from '../worker-options.ts'
import { emptyReply, readBody, readSettingValues, withoutNulls } from './rest-body.ts'

const PREVIEW_RECORDS = 20
/** Each preview has a thread or process of its own. */
const MAX_RUNNING_PREVIEWS = 4

const ALL_TYPES = ['source', 'sink', 'transformation', 'predicate', 'converter'] as const

/** Returns the routes. */
export function pluginRoutes(worker: ConnectWorker): HttpRoute[] {
  const { client, plugins, options, appSecrets } = worker.parts
  const findByPath = async (request: HttpRequest) => {
    try {
      return findPlugin((await plugins.load()).plugins, {
        types: ALL_TYPES,
        name: request.param('plugin'),
        setting: '',
      })
    } catch (error) {
      throw error instanceof Error ? new HttpError(404, error.message) : error
    }
  }
  const { catalog } = worker.java
  let previewCount = 0
  const get = (path: string, read: (request: HttpRequest) => Promise<object>): HttpRoute => ({
    method: 'GET',
    path,
    handle: async (request) => jsonReply(await read(request)),
  })
  return [
    get('/', async () => ({
      version: CONNECT_VERSION,
      commit: 'loupe',
      kafka_cluster_id: (await client.admin.describeCluster()).clusterId,
    })),
    get('/health', async () => ({ status: 'healthy', message: 'The worker accepts requests.' })),
    get('/connector-plugins', async ({ query }) =>
      (await listPlugins(worker))
        .filter(({ type }) => type === 'source' || type === 'sink' || query.get('connectorsOnly') === 'false')
        .map(({ name, type, version = CONNECT_VERSION }) => ({ class: name, type, version })),
    ),
    get('/connector-plugins/{plugin}/config', async (request) =>
      catalog.isNeededBy({ 'connector.class': request.param('plugin') })
        ? readJavaDefinitions(worker, request.param('plugin'))
        : (await findByPath(request)).config.map(toRestDefinition),
    ),
    {
      method: 'PUT',
      path: '/connector-plugins/{plugin}/config/validate',
      handle: async (request) => {
        const config = {
          'connector.class': request.param('plugin'),
          ...withoutNulls(readSettingValues(await readBody(request))),
        }
        const isJava = catalog.isNeededBy(config)
        const { name } = isJava ? catalog.requireClass(request.param('plugin')) : await findByPath(request)
        const connector = isJava
          ? catalog.requireClass(config['connector.class'])
          : findConnector((await plugins.load()).plugins, config)
        if (connector.name !== name)
          throw new HttpError(400, `The connector.class of the config is not ${name}.`)
        return jsonReply(
          toValidationReply(
            name,
            config,
            await worker.validate(config, appSecrets.authorize(request, config)),
          ),
        )
      },
    },
    get('/loupe/worker', async () => ({
      allowedFolders: options.allowedFolders ?? [],
      pluginFolder: options.pluginFolder ?? null,
      converters: listWorkerConverters(options.properties),
      pluginProblems: (await plugins.load()).problems,
    })),
    {
      method: 'PUT',
      path: '/loupe/secrets',
      handle: async (request) => {
        appSecrets.add(request, withoutNulls(readSettingValues(await readBody(request))))
        return jsonReply({})
      },
    },
    get('/loupe/history/{name}', async (request) => {
      worker.configOf(request.param('name'))
      return worker.parts.history?.read(request.param('name')) ?? {}
    }),
    get('/loupe/tasks', async () =>
      [...worker.running].flatMap(([connector, { tasks, config }]) =>
        [...tasks].map(([id, { counts, recordsPerSec, restartCount, failure, log, warnings, isJava }]) => ({
          connector,
          id,
          ...counts,
          recordsPerSec,
          restartCount,
          failure: failure && { message: failure.message, record: failure.record },
          log,
          warnings: [
            ...new Set([
              ...listConfigWarnings(config),
              ...readWarnings(worker.parts, connector),
              ...warnings,
            ]),
          ],
          isJava,
        })),
      ),
    ),
    {
      method: 'POST',
      path: '/loupe/inspect',
      handle: async (request) => {
        const config = withoutNulls(readSettingValues(getJsonProperty(await readBody(request), 'config')))
        const findings = await callConnector(worker, { request, config }, (connector, ...args) =>
          connector.inspect?.(...args),
        )
        const { topics } = worker.parts
        const others = topics.connectorNames().map((name) => ({ ...topics.configOf(name), name }))
        return jsonReply({ findings: [...(findings ?? []), ...findTruncatingSinks(config, others)] })
      },
    },
    {
      method: 'POST',
      path: '/loupe/release',
      handle: (request) =>
        callConnector(worker, { request }, (connector, ...args) => connector.release?.(...args)).then(() =>
          emptyReply(204),
        ),
    },
    {
      method: 'POST',
      path: '/loupe/preview',
      handle: async (request) => {
        const body = await readBody(request)
        if (previewCount >= MAX_RUNNING_PREVIEWS)
          throw new HttpError(503, 'Too many previews are running. Try again.')
        previewCount += 1
        return preview(worker, body, request).finally(() => (previewCount -= 1))
      },
    },
  ]
}

/** They are not stored, so they end with the setting that causes them. */
function listConfigWarnings(config: Config): string[] {
  return checkConfig(config).flatMap(({ level, message }) => (level === 'warning' ? message : []))
}

async function listPlugins({ parts, java }: ConnectWorker) {
  const { plugins } = await parts.plugins.load()
  const javaClasses = new Map(
    java.catalog.classes.map(({ name, type }) => [name, { name, type, version: 'java' }]),
  )
  for (const { name } of plugins) javaClasses.delete(name)
  return [...plugins, ...javaClasses.values()]
}

async function readJavaDefinitions({ java }: ConnectWorker, className: string): Promise<object> {
  const read = async () => java.catalog.readFindings(className)
  const known = await read()
  const { definitions, problem } = known.definitions || known.problem ? known : await java.use(read)
  if (definitions === undefined) throw new HttpError(400, problem ?? `${className} cannot be loaded.`)
  return definitions
}

function toValidationReply(
  name: string,
  config: Readonly<Record<string, string>>,
  results: readonly CheckedSetting[],
) {
  const remarks = checkConfig(config).filter(({ level }) => level === 'warning' || level === 'draft')
  return {
    name,
    error_count: results.reduce((sum, { errors }) => sum + errors.length, 0),
    groups: [...new Set(results.flatMap(({ definition }) => definition.group ?? []))],
    configs: results.map(({ definition, errors, warnings: ownWarnings, isHarmless, unsupported }, index) => {
      const warnings = [
        ...ownWarnings,
        ...remarks.flatMap(({ setting, message }) => (setting === definition.name ? message : [])),
      ]
      const value = config[definition.name] ?? definition.default ?? null
      return {
        definition: toRestDefinition(definition, index),
        value: {
          name: definition.name,
          value: definition.type === 'PASSWORD' && value !== null ? '[hidden]' : value,
          recommended_values: definition.choices ?? [],
          errors,
          // A form needs to show such a setting only if the config has it.
          visible: definition.support === undefined || Object.hasOwn(config, definition.name),
          ...(warnings.length === 0 ? {} : { warnings }),
          ...(isHarmless && { harmless_warnings: ownWarnings }),
          ...(unsupported && { unsupported: { original_class: unsupported.originalClass ?? null } }),
        },
      }
    }),
  }
}

/** By default, takes the config from the request, so that it also works for a connector that is deleted, or on another worker. */
export async function callConnector<Result>(
  { parts, java }: ConnectWorker,
  { request, config: storedConfig }: { readonly request: HttpRequest; readonly config?: Config },
  call: (connector: ConnectorPlugin, settings: Settings, context: PluginContext) => Result,
): Promise<Awaited<Result> | undefined> {
  const rawConfig =
    storedConfig ?? withoutNulls(readSettingValues(getJsonProperty(await readBody(request), 'config')))
  // The built-in connector can also look at the server of its original.
  if (java.catalog.isNeededBy({ ...rawConfig, 'loupe.runtime': 'auto' })) return undefined
  const { config, secrets } = resolveConfig(rawConfig, parts.appSecrets.authorize(request, rawConfig))
  const connector = findConnector((await parts.plugins.load()).plugins, config)
  try {
    // Settings that Loupe cannot run with do not matter for a look at the server.
    const definitions = connector.config
      .filter(({ support }) => support === undefined)
      .map((definition) => ({ ...definition, choices: undefined }))
    return await withKafkaClients(parts, async (kafka) => {
      const host = { clock: parts.clock, network: parts.network, signal: request.signal, kafka }
      const context = createPluginContext({ config, options: parts.options }, host)
      return call(connector, new Settings(definitions, config), context)
    })
  } catch (error) {
    throw new HttpError(400, hideSecrets(describeError(error), secrets))
  }
}

async function preview({ parts, java }: ConnectWorker, body: JsonNode, request: HttpRequest) {
  const { signal } = request
  const config = { name: 'preview', ...withoutNulls(readSettingValues(getJsonProperty(body, 'config'))) }
  if (java.catalog.isNeededBy(config)) throw new HttpError(400, ONLY_IN_JAVA)
  const resolved = resolveConfig(config, parts.appSecrets.authorize(request, config))
  const rules = getJsonProperty(body, 'masking')
  const masking =
    rules === undefined
      ? null
      : { fields: readTexts(rules, 'fields'), patterns: readTexts(rules, 'patterns') }
  const list = getJsonProperty(body, 'samples')
  const samples = list?.kind === 'array' ? list.items.slice(0, PREVIEW_RECORDS).map(readSample) : null
  const pluginFiles = (await parts.plugins.load()).filesOf(resolved.config)
  const options = toJobOptions(parts.options, {})
  const job = superviseJob(
    { type: 'preview', ...resolved, options, pluginFiles, samples, masking, limit: PREVIEW_RECORDS },
    parts,
  )
  const stop = () => job.stop()
  signal.addEventListener('abort', stop)
  const { failure, result } = await job.outcome
  signal.removeEventListener('abort', stop)
  if (failure !== null) throw new HttpError(400, failure.message)
  return jsonReply({ ...fieldsOf(result), ...(masking === null ? {} : { isMasked: true }) })
}

function readTexts(node: JsonNode, name: string): string[] {
  const list = getJsonProperty(node, name)
  if (list?.kind !== 'array') throw new HttpError(400, `masking.${name} must be a list of texts.`)
  return list.items.flatMap((item) => (item.kind === 'string' ? item.value : []))
}

function readSample(node: JsonNode, index: number): SampleRecord {
  const { topic, partition, offset, key = null, value = null } = readSettingValues(node)
  return {
    topic: topic ?? 'sample',
    partition: Number(partition ?? 0),
    offset: Number(offset ?? index),
    key,
    value,
  }
}
