/** The throw-away clusters of an assistant. They run in the process of the MCP server, and end with it. */
import type { RunningCluster } from '#broker/launch'
import { AppError } from '#contract/errors'
import { attachAuditor } from '../../wiring/attach-auditor.ts'

/** Each cluster needs up to a few hundred MiB of memory. */
const MAX_CLUSTERS = 3

export class ScratchClusters {
  readonly #clusters = new Map<string, RunningCluster>()
  #startedCount = 0

  list(): readonly (readonly [name: string, cluster: RunningCluster])[] {
    return [...this.#clusters]
  }

  find(name: string): RunningCluster | undefined {
    return this.#clusters.get(name)
  }

  async start(options: { readonly brokers: number; readonly kafkaVersion?: string }) {
    if (this.#clusters.size >= MAX_CLUSTERS)
      throw new AppError(
        'invalid-input',
        `At most ${MAX_CLUSTERS} throw-away clusters can run. Stop one first.`,
      )
    const { startCluster } = await import('#broker/launch/start-cluster')
    const cluster = await startCluster({ ...options, schemaRegistry: true, profile: 'fast' })
    attachAuditor(cluster.supervisor, { schemaRegistry: cluster.schemaRegistry })
    this.#startedCount += 1
    const name = `throw-away-${this.#startedCount}`
    this.#clusters.set(name, cluster)
    return { name, cluster }
  }

  async stop(name: string): Promise<void> {
    const cluster = this.#clusters.get(name)
    if (cluster === undefined) throw new AppError('not-found', `${name} is not a throw-away cluster.`)
    this.#clusters.delete(name)
    await cluster.stop()
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#clusters.keys()].map((name) => this.stop(name)))
  }
}
