import { asSentence } from '#broker/data'
import { AppError } from '#contract/errors'
import { METRICS, type MetricId } from '#contract/types/metric-catalog'
import type { ConnectionId } from '#contract/values'
import type { Collector } from './collector.ts'
import { matchesQuery } from './sample.ts'
import { createEndpointReader } from './scrape.ts'

/** Describes the remote tier of a topic from the last samples. Calls a broker only to ask why it fails. */
export async function describeRemoteTier(
  collector: Collector,
  { connectionId, topic }: { readonly connectionId: ConnectionId; readonly topic: string },
  signal: AbortSignal,
): Promise<{ sizeBytes: number | null; problem: string | null }> {
  const { currentSamples } = collector.getOrCreateSampler(connectionId)
  const samplesOf = (metric: MetricId) =>
    currentSamples.filter((sample) => matchesQuery({ metric, item: topic }, sample))
  const sizes = samplesOf('remote_size')
  const sizeBytes = sizes.length === 0 ? null : sizes.reduce((sum, { value }) => sum + value, 0)
  const failing = samplesOf('remote_failing_replicas').find(({ value }) => value > 0)
  const endpoint =
    failing && (await collector.endpointsOf(connectionId)).find(({ node }) => node === failing.node)
  if (endpoint === undefined) return { sizeBytes, problem: null }
  const attributes = await createEndpointReader(endpoint, signal)
    .readAttributes(METRICS.remote_failing_replicas.source?.mbean.replace('*', topic) ?? '')
    .catch((error: unknown) => (error instanceof AppError ? [] : Promise.reject(error))) // the failure is known anyway
  const reason = new Map(attributes).get('Reason')
  if (reason === '') return { sizeBytes, problem: null } // it has recovered since the sample
  const cause = typeof reason === 'string' ? asSentence(reason) : 'Its log names the cause.'
  return { sizeBytes, problem: `Tiered storage has a problem on broker ${endpoint.node}. ${cause}` }
}
