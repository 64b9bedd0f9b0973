/**
 * Finds the cluster that has the offsets and transactions of a source. That is the cluster of its records, so that both
 * can share a transaction. Only a mirror can write to another cluster than the worker's.
 */
import type { KafkaClient } from '../../../client/index.ts'
import type { ConnectorPlugin } from '../plugin.ts'
import { type Config, Settings } from '../settings.ts'
import { withKafkaClients } from '../tasks/kafka-clients.ts'
import { createPluginContext } from '../tasks/run-job.ts'
import { resolveConfig } from './validate-config.ts'
import type { WorkerParts } from './worker-parts.ts'
import { WorkerTopics } from './worker-topics.ts'

/** Where a source keeps its state. */
export interface SourceStore {
  readonly client: KafkaClient
  readonly topics: Pick<WorkerTopics, 'offsets' | 'readOffsets' | 'createOffsetTopic'>
}

/** A connector of null, such as an unknown one, has the store of the worker. */
export async function withSourceStore<Result>(
  parts: WorkerParts,
  { connector, config: rawConfig }: { readonly connector: ConnectorPlugin | null; readonly config: Config },
  use: (store: SourceStore) => Promise<Result>,
): Promise<Result> {
  if (connector?.type !== 'source' || connector.openTarget === undefined) return use(parts)
  const { clock, network, options } = parts
  const { config } = resolveConfig(rawConfig, parts.appSecrets.optionsOf(rawConfig))
  const settings = new Settings(connector.config, config)
  return withKafkaClients(parts, async (kafka) => {
    // Each request has its own time limit.
    const { signal } = new AbortController()
    const context = createPluginContext({ config, options }, { clock, network, kafka, signal })
    const target = (await connector.openTarget?.(settings, context)) ?? null
    if (target === null) return use(parts)
    const properties = { 'offset.storage.topic': target.offsetTopic }
    return use({ client: target.client, topics: new WorkerTopics(target.client, { properties }) })
  })
}
