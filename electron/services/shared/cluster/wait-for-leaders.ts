import type { KafkaClient } from '#broker'
import { type Clock, delay } from '#broker/base/clock'

/** How long to wait until the partitions of a new topic have leaders, and how often to poll the metadata. */
const LEADERS_TIMEOUT_MS = 10_000
const POLL_INTERVAL_MS = 50

/**
 * Resolves when every partition of the topics has a leader, or when the timeout expires. A timeout is not an error.
 */
export async function waitForLeaders(
  client: KafkaClient,
  topicNames: string | readonly string[],
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  const names = [topicNames].flat()
  const deadlineMs = clock.monotonicMs() + LEADERS_TIMEOUT_MS
  while (clock.monotonicMs() < deadlineMs) {
    const { topics } = await client.metadata({ topics: names, fresh: true, signal })
    const isReady = names
      .map((name) => topics.get(name))
      .every((topic) => topic?.error === null && topic.partitions.every(({ leaderId }) => leaderId >= 0))
    if (isReady) return
    await delay(clock, POLL_INTERVAL_MS, signal)
  }
}
