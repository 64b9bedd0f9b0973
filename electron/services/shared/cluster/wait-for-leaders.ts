import type { KafkaClient } from '#broker'
import { type Clock, delay } from '#broker/base/clock'

/** How long to wait until the partitions of a new topic have leaders, and how often to poll the metadata. */
const LEADERS_TIMEOUT_MS = 10_000
const POLL_INTERVAL_MS = 50

/**
 * Resolves when every partition of the topic has a leader, or when the timeout expires. A timeout is not an error.
 */
export async function waitForLeaders(
  client: KafkaClient,
  topicName: string,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + LEADERS_TIMEOUT_MS
  while (clock.monotonicMs() < deadlineMs) {
    const { topics } = await client.metadata({ topics: [topicName], fresh: true, signal })
    const topic = topics.get(topicName)
    if (topic?.error === null && topic.partitions.every(({ leaderId }) => leaderId >= 0)) return
    await delay(clock, POLL_INTERVAL_MS, signal)
  }
}
