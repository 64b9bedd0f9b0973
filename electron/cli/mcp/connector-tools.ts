/** The tools for Kafka Connect. */

import { z } from 'zod'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { type ConnectorConfig, ConnectorName, OldOffsetsChoice } from '#contract/kafka/connect'
import { explainConnector, listConnectors } from '../read-connectors.ts'
import { dryRun, STAGING_TEXT, submitChanges } from './change-tools.ts'
import { clusterTool, type Target, type Tool } from './tool.ts'

const connectUrl = z.string().optional().describe('Required only if the connection has several Connect URLs')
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
      'Returns the tasks, the config without passwords and the database check of a connector. For a failure, also returns the cause, the record, and settings that can fix it.',
    effect: 'read',
    input: { connector: ConnectorName, connectUrl },
    run: async (input, target) => {
      const { facts, trace, ...lists } = await explainConnector(target, input)
      return { ...facts, ...lists, trace: trace?.replaceAll(/^[ \t]+at .*\n?/gm, '') ?? null }
    },
  }),
  clusterTool({
    name: 'preview_connector',
    description:
      'Passes real records through the converters and each transform, without writing anything. Specify an existing connector, or set "topics" to try a sink that does not exist yet.',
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
            `A preview accepts only topics, transforms and converters, without references. Remove ${name}.`,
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
    description: `Creates, updates, pauses, resumes, stops, restarts or deletes a connector, or makes a change data capture connector read tables again (snapshot). An update keeps the settings that you omit, including staged settings. ${STAGING_TEXT}`,
    effect: 'destroy',
    input: {
      connector: ConnectorName,
      action: z.enum(['create', 'update', 'pause', 'resume', 'stop', 'restart', 'delete', 'snapshot']),
      tables: z.array(z.string().min(1)).optional().describe('For snapshot, such as public.orders'),
      settings: settings.describe('Used by create and update; null removes a setting'),
      offsets: OldOffsetsChoice.optional().describe(
        'For create, if a deleted connector with this name has left offsets',
      ),
      connectUrl,
      dryRun,
    },
    run: async (input, target) => {
      const { action, connector } = input
      const base = { connector, connectUrl: input.connectUrl }
      if (action !== 'create' && action !== 'update' && Object.keys(input.settings).length > 0)
        throw new AppError(
          'invalid-input',
          `The action ${action} does not accept settings. Update the connector first.`,
        )
      const staged = action === 'update' ? await findStagedSave(target, base) : undefined
      const toChange = async (): Promise<ClusterChange> => {
        if (action === 'restart') return { type: 'restartConnector', ...base, tasks: 'all' }
        if (action === 'snapshot') {
          if (!input.tables?.length) throw new AppError('invalid-input', 'A snapshot needs tables.')
          return { type: 'connectorSnapshot', ...base, tables: input.tables }
        }
        if (action === 'delete') return { type: 'deleteConnector', ...base }
        if (staged !== undefined) return { ...staged, config: withSettings(staged.config, input.settings) }
        if (action === 'update')
          return { type: 'saveConnector', ...base, config: await mergeSettings(target, input) }
        if (action !== 'create') return { type: 'connectorState', ...base, state: STATES[action] }
        const draft = withSettings({}, input.settings)
        const { startsOver, ...completion } = await target.client.connect.complete(
          {
            connectionId: target.connectionId,
            connectUrl: input.connectUrl,
            config: { ...draft, name: connector },
            offsets: input.offsets,
            isUnreviewed: true,
          },
          target.options,
        )
        return {
          type: 'saveConnector',
          ...base,
          config: { ...draft, ...completion.settings },
          createAs: 'RUNNING',
          ...(startsOver && { startsOver }),
        }
      }
      const change = await toChange()
      const result = await submitChanges(target, [change], { ...input, includesStaged: staged !== undefined })
      // A validation could send a stored password to a server that the user has not reviewed.
      return change.type === 'saveConnector' && result.state !== 'applied'
        ? {
            ...result,
            caveats: [
              approximate(
                'unknown',
                'The settings are not validated yet. The worker may reject them when the change is applied.',
              ),
            ],
          }
        : result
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
  return withSettings(current?.config ?? {}, input.settings)
}

function withSettings(config: ConnectorConfig, changes: z.output<typeof settings>): Record<string, string> {
  return Object.fromEntries(
    Object.entries({ ...config, ...changes }).flatMap(([name, value]) =>
      value === null ? [] : [[name, value]],
    ),
  )
}

/** A connector has one staged config, so an update starts from it. */
async function findStagedSave(
  { client, access, writableId, options }: Target,
  wanted: { readonly connector: string; readonly connectUrl: string | undefined },
) {
  if (access !== 'stage') return undefined
  for await (const plan of client.changes.plan({ connectionId: writableId }, options))
    return plan
      .filter((change) => change.type === 'saveConnector')
      .find((change) => change.connector === wanted.connector && change.connectUrl === wanted.connectUrl)
  return undefined
}
