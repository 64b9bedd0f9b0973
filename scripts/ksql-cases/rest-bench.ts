/** The cluster of the REST cases. Each case gets a new server, and no topic or schema of an earlier case. */

import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { silentLogger } from '../../broker/base/logger.ts'
import { ClusterTopics } from '../../broker/ecosystem/ksql/server/cluster-topics.ts'
import { openKsql } from '../../broker/ecosystem/ksql/server/open-ksql.ts'
import { RegistryAccess } from '../../broker/ecosystem/ksql/server/registry-access.ts'
import { createNodeDisk } from '../../broker/system/runtime/node-disk.ts'
import type { CaseTopic } from './case-topics.ts'

/** What a case can use. */
export type RestSetUp = Awaited<ReturnType<RestBench['open']>>

export class RestBench {
  #cluster: Awaited<ReturnType<typeof startCluster>> | null = null
  #caseCount = 0

  async open(topics: readonly CaseTopic[]) {
    const schemas = topics
      .flatMap((topic) => topic.schemas)
      .toSorted((a, b) => Number(a.id === undefined) - Number(b.id === undefined))
    if (schemas.some(({ id }) => id !== undefined)) await this.close() // an earlier case may have taken the id
    this.#cluster ??= await startCluster({
      brokers: 1,
      profile: 'fast',
      schemaRegistry: true,
      logLevel: 'error',
    })
    this.#caseCount += 1
    const bootstrapServers = this.#cluster.bootstrap.split(',')
    const schemaRegistry = { url: this.#cluster.schemaRegistry ?? '', authorization: null }
    const client = new KafkaClient({ bootstrapServers, clientId: 'cases', runtime: systemRuntime })
    const clusterTopics = new ClusterTopics(client, false)
    const callRegistry = async (method: string, path: string, body?: object) => {
      const headers = { 'content-type': 'application/json' }
      return (
        await fetch(`${schemaRegistry.url}/${path}`, {
          method,
          headers,
          ...(body && { body: JSON.stringify(body) }),
        })
      ).json()
    }
    // A client of its own, because it remembers the ids of the deleted topics.
    const cleaner = new KafkaClient({ bootstrapServers, clientId: 'cleaner', runtime: systemRuntime })
    const oldTopics = [...(await cleaner.metadata()).topics.keys()].filter(
      (name) => !/^(__|_schemas$)/.test(name),
    )
    if (oldTopics.length > 0) await cleaner.admin.deleteTopics(oldTopics)
    await cleaner.close()
    for (const subject of [await callRegistry('GET', 'subjects')].flat().toReversed())
      await callRegistry('DELETE', `subjects/${encodeURIComponent(String(subject))}`)
    for (const { name, partitionCount } of topics)
      await clusterTopics.create({ name, partitionCount, replicationFactor: 1, configs: {} })
    for (const { subject, schema, id } of schemas) {
      const references = schema.references.map(({ name }) => ({ name, subject: name, version: -1 }))
      for (const { name, text } of schema.references)
        await callRegistry('POST', `subjects/${encodeURIComponent(name)}/versions`, {
          schemaType: schema.type,
          schema: text,
        })
      if (id !== undefined) await callRegistry('PUT', `mode/${subject}?force=true`, { mode: 'IMPORT' })
      await callRegistry('POST', `subjects/${subject}/versions`, {
        schemaType: schema.type,
        schema: schema.text,
        references,
        id,
      })
      if (id !== undefined) await callRegistry('DELETE', `mode/${subject}`)
    }
    const server = await openKsql(
      { bootstrapServers, port: 0, runtime: systemRuntime, logger: silentLogger },
      {
        options: { serviceId: `case${this.#caseCount}`, schemaRegistry },
        system: { ...systemRuntime, disk: createNodeDisk() },
      },
    )
    return {
      client,
      url: `http://127.0.0.1:${server.port}`,
      registry: new RegistryAccess(systemRuntime, schemaRegistry, clusterTopics),
      close: () => server.stop().then(() => client.close()),
    }
  }

  async close(): Promise<void> {
    await this.#cluster?.stop()
    this.#cluster = null
  }
}
