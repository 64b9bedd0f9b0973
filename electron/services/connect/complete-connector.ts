/** Prepares the config that the form, the command or an assistant wants to save. */
import { z } from 'zod'
import {
  type Addition,
  completeConfig,
  type PlannedObjects,
  readTopicKinds,
  withPlanned,
} from '#broker/ecosystem/connect/index'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { refusal } from '#contract/errors'
import { ConfigCompletion, type ConnectorConfig, type OldOffsetsChoice } from '#contract/kafka/connect'
import { askLoupeWorker, readHasOldOffsets } from '../../engines/cluster/index.ts'
import { openRegistry } from '../../engines/decode/index.ts'
import { type ConnectCall, prepareDraft } from './connect-call.ts'

const Reply = z.object({ additions: ConfigCompletion.shape.additions })

/** @throws AppError with code `refused` if a new connector has old offsets, and `offsets` is not set. */
export async function completeConnector(
  call: ConnectCall,
  input: {
    readonly config: ConnectorConfig
    readonly offsets?: OldOffsetsChoice | undefined
    readonly isUnreviewed?: boolean | undefined
    readonly planned?: PlannedObjects | undefined
  },
): Promise<ConfigCompletion> {
  const { config, offsets, planned } = input
  const name = config['name']?.trim() ?? ''
  const isNew = name !== '' && (await call.rest.readConfig(name)) === null
  const hasOffsets = isNew && (await readHasOldOffsets(call, { ...config, name }))
  if (hasOffsets === true && offsets === undefined)
    throw refusal(
      `A deleted connector named ${name} has left offsets. A connector that continues at them skips what the deleted connector has already read.`,
      [
        { label: 'Continue at these offsets', option: 'offsets', value: 'continue' },
        { label: 'Start over, and read everything again', option: 'offsets', value: 'start-over' },
      ],
    )
  const checksDatabase = isNew && !input.isUnreviewed && Boolean(config['database.hostname'])
  const additions = await readAdditions(call, { ...config, name }, { checksDatabase, planned })
  return {
    settings: toSettings(additions),
    additions: isNew ? additions : [],
    startsOver: offsets === 'start-over' && hasOffsets !== false,
  }
}

/** Returns the config that a check of a draft uses. It does not log in to a database, because it runs after each edit. */
export async function readDraft(
  call: ConnectCall,
  { config, completes }: { readonly config: ConnectorConfig; readonly completes?: boolean | undefined },
): Promise<ConnectorConfig> {
  if (!completes) return config
  return { ...config, ...toSettings(await readAdditions(call, config, { checksDatabase: false })) }
}

async function readAdditions(
  call: ConnectCall,
  config: ConnectorConfig,
  {
    checksDatabase,
    planned,
  }: { readonly checksDatabase: boolean; readonly planned?: PlannedObjects | undefined },
): Promise<Addition[]> {
  const body = { config: checksDatabase ? await prepareDraft(call, config) : config, checksDatabase, planned }
  const reply = await askLoupeWorker(call.rest, Reply, { path: 'loupe/complete', body })
  if (reply !== null) return reply.additions
  const connectors = Object.entries(await call.rest.readAll(['topics'])).flatMap(
    ([name, { info, topics = [] }]) =>
      info === undefined ? [] : { config: { ...info.config, name }, topics },
  )
  const { client, address } = call
  const registry = address.schemaRegistry && openRegistry(address.schemaRegistry)
  const kinds = await readTopicKinds({ client, registry, clock: systemRuntime.clock }, config).catch(
    (error: unknown) => {
      // The worker can be reachable while the brokers are not.
      if (error instanceof KafkaError) return { compactedTopics: [], uncompactedTopics: [] }
      throw error
    },
  )
  const facts = { workerConverters: null, connectors, ...kinds, database: null }
  return completeConfig(config, withPlanned(facts, config['name'] ?? '', planned))
}

function toSettings(additions: readonly Addition[]): ConnectorConfig {
  return Object.fromEntries(additions.flatMap(({ settings }) => Object.entries(settings)))
}
