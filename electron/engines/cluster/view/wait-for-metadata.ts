import { waitUntil } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { metadata } from '#broker/protocol/generated/metadata'
import type { LocalCluster } from '#broker/server'
import { systemClock } from '#broker/system'
import { AppError } from '#contract/errors'

const TIMEOUT_MS = 30_000
const LIMITS = { clock: systemClock, timeoutMs: TIMEOUT_MS, intervalMs: 2, maxIntervalMs: 500 }

/** Waits until every running broker knows the new topics and none of the deleted ones. @throws AppError `timeout`. */
export async function waitForMetadata(
  { cluster, kafka }: { readonly cluster: LocalCluster; readonly kafka: KafkaClient },
  newNames: readonly string[],
  deletedIds: ReadonlySet<string | null> = new Set(),
): Promise<void> {
  for (const { nodeId } of cluster.brokers.filter(({ state }) => state === 'running')) {
    const isCurrent = async () => {
      const { topics } = await kafka.send(metadata, { topics: null }, { broker: nodeId })
      const names = new Set(topics.map(({ name }) => name))
      return (
        topics.every(({ topicId }) => !deletedIds.has(topicId)) && newNames.every((name) => names.has(name))
      )
    }
    if (!(await waitUntil(isCurrent, LIMITS)))
      throw new AppError(
        'timeout',
        `Waited ${TIMEOUT_MS} ms for the metadata of broker ${nodeId}. It is behind the controller.`,
      )
  }
}
