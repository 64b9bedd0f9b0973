import type { KafkaClient } from '#broker'
import { type Clock, delay } from '#broker/base/clock'

/** Timeout and check interval for the leaders of a new topic. */
const LEADERS_TIMEOUT_MS = 10_000
const LEADERS_CHECK_MS = 50

/**
 * Resolves when every partition has a leader, or after the timeout. After the timeout, some partitions might still have
 * no leader.
 */
export async function waitForLeaders(
  client: KafkaClient,
  name: string,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + LEADERS_TIMEOUT_MS
  while (clock.monotonicMs() < deadlineMs) {
    const { topics } = await client.metadata({ topics: [name], fresh: true, signal })
    const topic = topics.get(name)
    if (topic?.error === null && topic.partitions.every(({ leaderId }) => leaderId >= 0)) return
    await delay(clock, LEADERS_CHECK_MS, signal)
  }
}
