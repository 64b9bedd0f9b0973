import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '#broker'
import type { KafkaClient } from '#broker/client/index'
import { metadata } from '#broker/wire/generated/metadata'
import { AppError } from '#contract/errors'

const TIMEOUT_MS = 30_000
const PAUSE_MS = 2

/** Waits until every running broker knows the new topics and none of the deleted ones. @throws AppError `timeout`. */
export async function waitForMetadata(
  { cluster, kafka }: { readonly cluster: LocalCluster; readonly kafka: KafkaClient },
  newNames: readonly string[],
  deletedIds: ReadonlySet<string | null> = new Set(),
): Promise<void> {
  const startedAtMs = performance.now()
  for (const { nodeId } of cluster.brokers.filter(({ state }) => state === 'running'))
    for (;;) {
      const { topics } = await kafka.send(metadata, { topics: null }, { broker: nodeId })
      const names = new Set(topics.map(({ name }) => name))
      if (
        topics.every(({ topicId }) => !deletedIds.has(topicId)) &&
        newNames.every((name) => names.has(name))
      )
        break
      const elapsedMs = performance.now() - startedAtMs
      if (elapsedMs > TIMEOUT_MS)
        throw new AppError(
          'timeout',
          `Waited ${TIMEOUT_MS} ms for the metadata of broker ${nodeId}. It is behind the controller.`,
        )
      await sleep(PAUSE_MS + elapsedMs / 20)
    }
}
