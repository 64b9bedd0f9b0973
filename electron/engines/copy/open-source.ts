/** Opens the source of a copy, with the reader of its payloads. */

import { assert } from '#broker/base'
import {
  DEFAULT_CONTEXT,
  type KafkaClient,
  listSubjects,
  parseSubject,
  type RegistryClient,
  rankSubject,
} from '#broker/client'
import { type ClusterAddress, ThreadClient } from '../cluster/index.ts'
import { openRegistry, readsValueFields } from '../decode/index.ts'
import { type FileReader, openFileReader } from './files/file-source.ts'
import { chooseImportFormat } from './files/import-format.ts'
import { PayloadReader } from './payload-reader.ts'
import { openRegistrySchemas } from './schemas/source-schemas.ts'
import type { SourcePosition } from './source-record.ts'
import { TopicReader } from './topic-source.ts'
import type { PlanCall, RunCall } from './worker-contract.ts'

/** The clients of one plan or run. Closing them ends all its requests. A copy only reads its source, so followers can answer. */
export class Clients {
  readonly #clients = new Map<ClusterAddress, KafkaClient>()
  readonly #run: RunCall | undefined

  /** The clients of a run accept only the clusters of its plan. */
  constructor(run?: RunCall) {
    this.#run = run
  }

  async readClusterId(address: ClusterAddress | null, signal: AbortSignal): Promise<string | undefined> {
    if (address === null) return undefined
    return (await this.of(address).metadata({ topics: [], signal })).clusterId ?? undefined
  }

  of(address: ClusterAddress | null): KafkaClient {
    assert(address !== null, 'a topic has a cluster')
    const clusterId =
      this.#run?.decisions[address === this.#run.targetAddress ? 'targetClusterId' : 'sourceClusterId']
    const client =
      this.#clients.get(address) ??
      new ThreadClient(address, { clusterId, clientId: 'loupe-copy', followerUse: 'confirmed' })
    this.#clients.set(address, client)
    return client
  }

  list(): KafkaClient[] {
    return [...this.#clients.values()]
  }

  async close(): Promise<void> {
    await Promise.all(this.list().map((client) => client.close()))
  }
}

export interface SourceOptions extends SourcePosition {
  readonly clients: Clients
  readonly topicId: string | null
  readonly layoutVersion?: number
  readonly isMerged: boolean
  readonly isJustPlanned?: boolean
  readonly temporaryPath: string | null
  readonly signal: AbortSignal
}

export async function openSource(
  { spec, sourceAddress }: PlanCall,
  options: SourceOptions,
): Promise<{ readonly reader: TopicReader | FileReader; readonly payloads: PayloadReader }> {
  const { source, target, rules, allow = [] } = spec
  const ignoreRules = target.ignoreRules ?? []
  if (source.type === 'file') {
    const scriptUsesTimestamp = rules.some(
      (rule) => rule.action === 'script' && /\btimestamp\b/.test(rule.source),
    )
    const formats =
      target.type === 'topic'
        ? { key: chooseImportFormat(target, 'key'), value: chooseImportFormat(target, 'value') }
        : {}
    const reader = await openFileReader(source, {
      ...options,
      scriptUsesTimestamp,
      formats,
      refusesLosses: target.type === 'topic' && !allow.includes('unreadable'),
    })
    reader.schemas.ignoreRules = ignoreRules
    return {
      reader,
      payloads: new PayloadReader(reader.schemas, { topic: reader.schemas.topic }, ignoreRules),
    }
  }
  const schemas = openRegistrySchemas(sourceAddress, source.topic, { hasDefaults: readsValueFields(spec) })
  // What is written to a cluster is always read from one.
  const store = target.type === 'file' ? sourceAddress?.store : undefined
  const reader = new TopicReader({ ...options, source, store, client: options.clients.of(sourceAddress) })
  return { reader, payloads: new PayloadReader(schemas, source, ignoreRules) }
}

/** Returns the options of a `RecordConverter` that concern the registries. */
export async function describeRegistries(
  { spec, sourceAddress, targetAddress }: PlanCall,
  signal: AbortSignal,
) {
  const registry = targetAddress?.schemaRegistry ?? null
  const source = sourceAddress?.schemaRegistry
  // Two tunnels can reach different registries under one URL, so the whole endpoint must be equal.
  if (registry === null || JSON.stringify(registry) !== JSON.stringify(source))
    return { registry, isSameRegistry: false }
  const topics = [spec.source, spec.target].flatMap((side) => (side.type === 'topic' ? side.topic : []))
  // A copy within one registry needs no answer from it.
  const differs = await differInContext(openRegistry(registry), topics, signal).catch(() => false)
  return { registry, isSameRegistry: !differs }
}

/** Each context is a registry of its own, in which an id can mean another schema. */
async function differInContext(registry: RegistryClient, topics: readonly string[], signal: AbortSignal) {
  if (new Set(topics).size < 2 || !(await registry.mayHaveContexts())) return false
  const { names } = await listSubjects(registry, { withDeleted: true, signal })
  return names.some(
    (name) =>
      parseSubject(name).context !== DEFAULT_CONTEXT && topics.some((topic) => rankSubject(name, topic) > 0),
  )
}
