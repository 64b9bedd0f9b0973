/** The routes that Loupe's own clients call before they create a connector. They change nothing. */

import { RegistryClient } from '../../../client/index.ts'
import { getJsonProperty, type JsonNode } from '../../../data/index.ts'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { listWorkerConverters } from '../checks/check-config.ts'
import {
  type CompletionFacts,
  chooseSlot,
  completeConfig,
  listPublicationNames,
  type PlannedObjects,
  type PublicationFacts,
  toOwnSlot,
  withPlanned,
} from '../checks/complete-config.ts'
import { hasGroupOffsets, readTopicKinds } from '../runtime/sink-facts.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import type { Config } from '../settings.ts'
import { callConnector } from './plugin-routes.ts'
import { readBody, readSettingValues, withoutNulls } from './rest-body.ts'

/** Returns the routes. */
export function creationRoutes(worker: ConnectWorker): HttpRoute[] {
  const { client, topics, options, clock } = worker.parts
  return [
    {
      method: 'POST',
      path: '/loupe/complete',
      handle: async (request) => {
        const body = await readBody(request)
        const config = withoutNulls(readSettingValues(getJsonProperty(body, 'config')))
        const flag = getJsonProperty(body, 'checksDatabase')
        const checksDatabase = flag?.kind !== 'boolean' || flag.value
        await worker.refresh()
        const connectors = topics.connectorNames().map((name) => ({
          config: { ...topics.configOf(name), name },
          topics: topics.activeTopicsOf(name).map(([topic]) => topic),
        }))
        const registry = options.schemaRegistry
          ? new RegistryClient(worker.parts, options.schemaRegistry)
          : null
        const known = {
          workerConverters: listWorkerConverters(options.properties),
          connectors,
          ...(await readTopicKinds({ client, registry, clock }, config)),
          database: null,
        }
        const facts = withPlanned(known, config['name'] ?? '', readPlanned(getJsonProperty(body, 'planned')))
        const probe = (slot: Config) => readPublicationFacts(worker, request, { ...config, ...slot })
        const database = checksDatabase ? await readSlotFacts(config, facts, probe) : null
        return jsonReply({ additions: completeConfig(config, { ...facts, database }) })
      },
    },
    {
      method: 'POST',
      path: '/loupe/old-offsets',
      handle: async (request) => {
        const config = withoutNulls(readSettingValues(getJsonProperty(await readBody(request), 'config')))
        const name = config['name'] ?? ''
        await worker.refresh()
        const hasOffsets =
          topics.configOf(name) === undefined &&
          ((await topics.readOffsets(name)).length > 0 || (await hasGroupOffsets(client, config)))
        return jsonReply({ hasOffsets })
      },
    },
  ]
}

function readPlanned(node: JsonNode | undefined): PlannedObjects {
  const readItems = (name: string) => {
    const list = node && getJsonProperty(node, name)
    return list?.kind === 'array' ? list.items : []
  }
  const readNames = (name: string) =>
    readItems(name).flatMap((item) => (item.kind === 'string' ? item.value : []))
  return {
    configs: readItems('configs').map((item) => withoutNulls(readSettingValues(item))),
    compactedTopics: readNames('compactedTopics'),
    uncompactedTopics: readNames('uncompactedTopics'),
  }
}

/** A capture that is created again finds its own slot, even if the default slot has become free. */
async function readSlotFacts(
  config: Config,
  facts: CompletionFacts,
  probe: (slot: Config) => ReturnType<typeof readPublicationFacts>,
): Promise<PublicationFacts | null> {
  const ownSlot = toOwnSlot(config)
  const own = await probe(ownSlot)
  if (own === null || Object.keys(ownSlot).length === 0) return own
  const isNew = facts.connectors.every((each) => each.config['name'] !== config['name'])
  const isChosen = (isNew && own.hasSlot) || Object.keys(chooseSlot(config, facts)).length > 0
  const standard = isChosen ? null : await probe({})
  return isChosen || (isNew && standard?.isSlotRefused) ? { ...own, needsOwnSlot: true } : standard
}

/** Returns null for another connector, and if the database cannot be checked. */
async function readPublicationFacts(
  worker: ConnectWorker,
  request: HttpRequest,
  config: Config,
): Promise<(PublicationFacts & { readonly isSlotRefused: boolean }) | null> {
  const publications: string[] = []
  let isSlotRefused = false
  let hasSlot: boolean | null = null
  for (const name of listPublicationNames(config)) {
    // In this mode, the check has a finding about the publication only if it is missing.
    const probe = { ...config, 'publication.name': name, 'publication.autocreate.mode': 'disabled' }
    const findings = await callConnector(worker, { request, config: probe }, (connector, ...args) =>
      connector.inspect?.(...args),
    ).catch((error: unknown) => {
      if (error instanceof HttpError && error.status === 400) return undefined // the validation reports it
      throw error
    })
    if (findings === undefined) return null
    hasSlot = findings.some(({ retainedBytes }) => retainedBytes !== undefined)
    isSlotRefused = findings.some(({ setting, level }) => setting === 'slot.name' && level === 'error')
    if (!findings.some(({ setting }) => setting === 'publication.name')) publications.push(name)
  }
  return hasSlot === null ? null : { hasSlot, publications, isSlotRefused }
}
