/** The tools for Kafka Connect. */
import { z } from 'zod'
import type { ClusterChange } from '#contract/changes'
import { ConnectorName } from '#contract/connect'
import { AppError } from '#contract/errors'
import { explainConnector, listConnectors } from '../read-connectors.ts'
import { dryRun, STAGING_TEXT, submitChanges } from './change-tools.ts'
import { clusterTool, type Target, type Tool } from './tool.ts'

const connectUrl = z.string().optional().describe('Only if the connection has several Connect URLs')
const settings = z.record(z.string(), z.string().nullable()).default({})

/** With any other setting, or with a reference, read access could send a stored password to a server or into a record. */
const PREVIEW_SETTING = /^(topics$|(transforms|predicates)(\.|$)|(key|value)\.converter(\.schemas\.enable)?$)/

const STATES = { pause: 'PAUSED', resume: 'RUNNING', stop: 'STOPPED' } as const

export const CONNECTOR_TOOLS: readonly Tool[] = [
  clusterTool({
    name: 'list_connectors',
    description:
      'Lists the connectors of Kafka Connect with their worst state, rate, lag and cause of failure.',
    effect: 'read',
    input: { connectUrl },
    run: async (input, target) => ({ connectors: await listConnectors(target, input.connectUrl) }),
  }),
  clusterTool({
    name: 'explain_connector',
    description:
      'Returns the tasks, the config without passwords and the database check of a connector. For a failure: the cause, the record, and settings that can fix it.',
    effect: 'read',
    input: { connector: ConnectorName, connectUrl },
    run: async (input, target) => {
      const { facts, trace, ...lists } = await explainConnector(target, input)
      return { ...facts, ...lists, trace: trace?.replaceAll(/^\s+at .*\n?/gm, '') ?? null }
    },
  }),
  clusterTool({
    name: 'preview_connector',
    description:
      'Passes real records through the converters and each transform, and writes nothing. Name an existing connector, or set "topics" to try a sink that does not exist yet.',
    effect: 'read',
    input: {
      connector: ConnectorName.optional(),
      settings: settings.describe(
        'topics, transforms.*, predicates.*, key.converter, value.converter and their schemas.enable; null removes one',
      ),
      connectUrl,
    },
    run: async (input, target) => {
      for (const [name, value] of Object.entries(input.settings))
        if (!PREVIEW_SETTING.test(name) || /\$\{[\w-]+:/.test(value ?? ''))
          throw new AppError(
            'invalid-input',
            `A preview takes only topics, transforms and converters, without references. Remove ${name}.`,
          )
      const config = { 'connector.class': 'FileStreamSink', ...(await mergeSettings(target, input)) }
      return target.client.connect.preview(
        { connectionId: target.connectionId, connectUrl: input.connectUrl, config },
        target.options,
      )
    },
  }),
  clusterTool({
    name: 'change_connector',
    description: `Creates, updates, pauses, resumes, stops, restarts or deletes a connector, or has change capture read tables again (snapshot). An update keeps the settings that you omit. ${STAGING_TEXT}`,
    effect: 'destroy',
    input: {
      connector: ConnectorName,
      action: z.enum(['create', 'update', 'pause', 'resume', 'stop', 'restart', 'delete', 'snapshot']),
      tables: z.array(z.string().min(1)).optional().describe('For snapshot, such as public.orders'),
      settings: settings.describe('For create and update; null removes a setting'),
      connectUrl,
      dryRun,
    },
    run: async (input, target) => {
      const { action, connector } = input
      const base = { connector, connectUrl: input.connectUrl }
      const toChange = async (): Promise<ClusterChange> => {
        if (action === 'restart') return { type: 'restartConnector', ...base, tasks: 'all' }
        if (action === 'snapshot') {
          if (!input.tables?.length) throw new AppError('invalid-input', 'A snapshot needs tables.')
          return { type: 'connectorSnapshot', ...base, tables: input.tables }
        }
        if (action === 'delete') return { type: 'deleteConnector', ...base }
        if (action === 'update')
          return { type: 'saveConnector', ...base, config: await mergeSettings(target, input) }
        if (action !== 'create') return { type: 'connectorState', ...base, state: STATES[action] }
        return {
          type: 'saveConnector',
          ...base,
          config: await mergeSettings(target, { settings: input.settings }),
          createAs: 'RUNNING',
        }
      }
      return submitChanges(target, [await toChange()], input)
    },
  }),
]

async function mergeSettings(
  { client, connectionId, options }: Target,
  input: {
    connector?: string | undefined
    connectUrl?: string | undefined
    settings: z.output<typeof settings>
  },
): Promise<Record<string, string>> {
  const { connector } = input
  const current =
    connector === undefined
      ? null
      : await client.connect.describe({ connectionId, connectUrl: input.connectUrl, connector }, options)
  return Object.fromEntries(
    Object.entries({ ...current?.config, ...input.settings }).flatMap(([name, value]) =>
      value === null ? [] : [[name, value]],
    ),
  )
}
