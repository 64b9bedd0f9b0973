/** The `connect` service. It only reads; the `changes` service changes connectors. It holds no state and no timer. */
import { z } from 'zod'
import { Masker } from '#broker/data/masking'
import type { AppServices } from '#contract'
import { withSubject } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { ServerFinding } from '#contract/kafka/connect'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { type ClusterAndConnectAccess, connectorPath, withAppErrors } from '../../engines/cluster/index.ts'
import { exportConfig, listFixes } from './compare-with-java.ts'
import { completeConnector, readDraft } from './complete-connector.ts'
import { type ConnectCall, prepareDraft } from './connect-call.ts'
import { findRepairs } from './find-repairs.ts'
import { previewConnector } from './preview-connector.ts'
import { type ReadResources, readConnectorConfig } from './read-config.ts'
import { readConnectors, readHistory } from './read-connectors.ts'
import { listPlugins, validateDraft } from './read-plugins.ts'

const ActiveTopics = z.record(z.string(), z.object({ topics: z.array(z.string()) }))
const Snapshots = z.object({ tables: z.array(z.string()) })

export function createConnectService(
  access: ClusterAndConnectAccess,
  readResources: ReadResources,
): AppServices['connect'] {
  const open = (
    { connectionId, connectUrl }: { connectionId: ConnectionId; connectUrl?: string | undefined },
    { signal }: { readonly signal: AbortSignal },
  ): ConnectCall => {
    const address = access.address(connectionId)
    const connect = access.connect(connectionId)
    const masker = address.masking === undefined ? null : new Masker(address.masking)
    return {
      connect,
      rest: connect.open(connectUrl, signal),
      client: access.client(connectionId),
      address,
      masker,
      signal,
    }
  }
  const openBuiltIn = (signal: AbortSignal) => {
    try {
      return access.connect(LOCAL_CONNECTION_ID).open(undefined, signal)
    } catch (cause) {
      const message = 'Open the app and start its local cluster, which simulates the steps of a Java worker.'
      throw new AppError('unsupported', message, { cause })
    }
  }
  return {
    list: async (input, context) => {
      const { worker, connectors } = await readConnectors(open(input, context), null)
      const caveats = connectors.flatMap(({ name, caveats: [first] }) =>
        first ? withSubject(name, first) : [],
      )
      return { worker, connectors, caveats }
    },
    describe: async (input, context) => {
      const call = open(input, context)
      const [{ worker, connectors }, topics] = await Promise.all([
        readConnectors(call, input.connector),
        // A worker can have topic tracking turned off.
        call.rest
          .request(ActiveTopics, { path: connectorPath(input.connector, '/topics') })
          .catch(() => null),
      ])
      const [connector] = connectors
      if (connector === undefined) throw new AppError('not-found', `${input.connector} does not exist.`)
      const configuredTopics = connector.config['topics']?.match(/[^\s,]+/g) ?? []
      const names = new Set([...configuredTopics, ...(topics?.[input.connector]?.topics ?? [])])
      const snapshots =
        worker.isLoupe && connector.type === 'source' && 'database.hostname' in connector.config
          ? await call.rest.request(Snapshots, { path: connectorPath(input.connector, '/snapshots') })
          : null
      return {
        ...connector,
        worker,
        fixes: connector.caveats.length === 0 ? [] : await listFixes(call, connector),
        topics: [...names].sort(),
        ...(snapshots && { pendingSnapshots: snapshots.tables }),
      }
    },
    offsets: async (input, context) => open(input, context).rest.readOffsets(input.connector),
    plugins: async (input, context) => listPlugins(open(input, context).rest),
    repairs: async (input, context) => {
      const call = open(input, context)
      const [connector] = (await readConnectors(call, input.connector)).connectors
      return connector === undefined
        ? []
        : withAppErrors('The preview', () => findRepairs(call, connector, () => openBuiltIn(context.signal)))
    },
    history: async (input, context) => readHistory(open(input, context), input.connector),
    complete: (input, context) =>
      withAppErrors('The check of the config', () => completeConnector(open(input, context), input)),
    validate: async (input, context) => {
      const call = open(input, context)
      const config = await readDraft(call, input)
      const result = await validateDraft(call, config)
      // An empty field shows the value that the connector gets.
      const settings = result.settings.map((setting) =>
        setting.name in input.config
          ? setting
          : { ...setting, defaultValue: config[setting.name] ?? setting.defaultValue },
      )
      return { ...result, settings }
    },
    export: async (input, context) => {
      const call = open(input, context)
      const config = await readDraft(call, input).catch((error: unknown) => {
        if (!(error instanceof AppError) || call.signal.aborted) throw error
        return input.config // the export reports a worker that does not answer
      })
      return exportConfig(call, config)
    },
    inspect: async (input, context) => {
      const call = open(input, context)
      if (!(await call.rest.describeWorker()).isLoupe) return []
      const body = { config: await prepareDraft(call, await readDraft(call, input)) }
      const Reply = z.object({
        findings: z.array(ServerFinding.extend({ isBuiltInOnly: z.boolean().optional() })),
      })
      const { findings } = await call.rest.request(Reply, { method: 'POST', path: 'loupe/inspect', body })
      const isOriginal = input.config['loupe.runtime'] === 'java'
      return findings.flatMap(({ isBuiltInOnly, ...finding }) => (isOriginal && isBuiltInOnly ? [] : finding))
    },
    preview: (input, context) =>
      withAppErrors('The preview', async () => {
        const call = open(input, context)
        return previewConnector(call, {
          config: await readDraft(call, input),
          openBuiltIn: () => openBuiltIn(context.signal),
        })
      }),
    readConfig: async ({ text }) => readConnectorConfig(text, readResources),
    storeSecrets: async ({ connectionId, config }) =>
      access.connect(connectionId).storeSecrets(config, { isDraft: true }),
  }
}
