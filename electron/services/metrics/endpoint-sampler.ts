/** Reads the endpoints of one cluster. A slow exporter keeps its own pace, and does not hold up the other samples. */
import { type Clock, describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import type { UntimedEvent } from './admin-samples.ts'
import type { Endpoint } from './endpoint-reader.ts'
import type { Sample } from './sample.ts'
import { computeSamples, createEndpointReader, mbeanSourcesFor, type Scrape, toScrape } from './scrape.ts'

/** How long a round waits for a read. The read continues, and a later round gets its samples. */
const MAX_WAIT_MS = 8_500

export interface EndpointSources {
  readonly clock: Clock
  readonly endpoints: () => Promise<readonly Endpoint[]>
  /** False if an endpoint fails only with its node, so that a sum without it is still right. */
  readonly marksEndpointFailures: boolean
  /** Returns the ids of the pinned dashboard charts and the ids of the metrics that have alert rules. */
  readonly watchedMetricIds: () => readonly string[]
  readonly signal: AbortSignal
}

interface EndpointState {
  scrape?: Scrape | undefined
  samples: Sample[]
  /** True if the last read has outlasted its round. Its samples then stand until the next read ends. */
  isSlow: boolean
  pendingRead: Promise<void> | null
}

export class EndpointSampler {
  /** The current error message of each failing endpoint, keyed by node. */
  readonly problems = new Map<string, string>()
  readonly #sources: EndpointSources
  #states = new Map<string, EndpointState>()
  #events: UntimedEvent[] = []

  constructor(sources: EndpointSources) {
    this.#sources = sources
  }

  /** The metrics that no working endpoint has. Empty without such an endpoint. */
  get missingMetrics(): string[] {
    const readings = [...this.#states.values()].flatMap(({ scrape }) => [
      ...(scrape?.readings.values() ?? []),
    ])
    const metrics = new Set(readings.map(({ metric }) => metric))
    const ids = metrics.size === 0 ? [] : [...mbeanSourcesFor(this.#sources.watchedMetricIds()).keys()]
    return ids.filter((id) => !metrics.has(id))
  }

  /** Forgets the earlier reads, so that no rate spans a pause. */
  reset(): void {
    this.#states = new Map()
  }

  /** Returns the latest samples, and adds the failures and recoveries since the last call to `events`. */
  async sample(events: UntimedEvent[]): Promise<Sample[]> {
    const { clock, endpoints } = this.#sources
    const previousStates = this.#states
    const states = new Map<string, EndpointState>()
    const reads = (await endpoints()).map((endpoint) => {
      const key = `${endpoint.node}\n${endpoint.url}`
      const state = previousStates.get(key) ?? { samples: [], isSlow: false, pendingRead: null }
      states.set(key, state)
      if (state.pendingRead !== null) return undefined
      if (!state.isSlow) state.samples = []
      state.pendingRead = this.#read(endpoint, state)
      return state.isSlow ? undefined : state.pendingRead
    })
    this.#states = states
    await new Promise<void>(
      (resolve) =>
        void Promise.all(reads.flatMap((read) => read ?? []))
          .then(clock.after(MAX_WAIT_MS, resolve))
          .then(resolve),
    ) // at most 100 endpoints
    events.push(...this.#events.splice(0))
    return [...states.values()].flatMap(({ samples }) => samples)
  }

  async #read(endpoint: Endpoint, state: EndpointState): Promise<void> {
    const { clock, signal, watchedMetricIds, marksEndpointFailures } = this.#sources
    const mark = (text: string) => marksEndpointFailures && this.#events.push({ tone: 'neutral', text })
    const startedAtMs = clock.monotonicMs()
    try {
      const readings = await createEndpointReader(endpoint, signal).read(mbeanSourcesFor(watchedMetricIds()))
      const scrape = toScrape(readings, clock.monotonicMs())
      // Jolokia reports a refusal with the HTTP status 200, and an exporter can outlive its broker.
      if (scrape.readings.size === 0)
        throw new AppError('broker-error', `${new URL(endpoint.url).host} responded without Kafka metrics.`)
      if (this.problems.delete(endpoint.node)) mark(`Metrics of node ${endpoint.node} are back`)
      const isSlow = scrape.atMs - startedAtMs >= MAX_WAIT_MS
      Object.assign(state, {
        samples: computeSamples(state.scrape, scrape),
        scrape,
        isSlow,
        pendingRead: null,
      })
    } catch (error) {
      if (!this.problems.has(endpoint.node)) mark(`No metrics from node ${endpoint.node}`)
      this.problems.set(endpoint.node, error instanceof Error ? error.message : describeError(error))
      Object.assign(state, { samples: [], scrape: undefined, isSlow: false, pendingRead: null })
    }
  }
}
