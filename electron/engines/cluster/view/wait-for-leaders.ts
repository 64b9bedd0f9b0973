import { type Clock, waitUntil } from '#broker/base'
import type { KafkaClient } from '#broker/client'

/** How long to wait until the partitions of a new topic have leaders, and how often to poll the metadata. */
const LEADERS_TIMEOUT_MS = 10_000
const POLL_INTERVAL_MS = 50

/**
 * Resolves when every partition of the topics has a leader, or when the timeout expires. A timeout is not an error,
 * because the topics exist, and the next request reports a missing leader.
 */
export async function waitForLeaders(
  client: KafkaClient,
  topicNames: string | readonly string[],
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  const names = [topicNames].flat()
  const haveLeaders = async () => {
    const { topics } = await client.metadata({ topics: names, fresh: true, signal })
    return names
      .map((name) => topics.get(name))
      .every((topic) => topic?.error === null && topic.partitions.every(({ leaderId }) => leaderId >= 0))
  }
  await waitUntil(haveLeaders, { clock, timeoutMs: LEADERS_TIMEOUT_MS, intervalMs: POLL_INTERVAL_MS, signal })
}
