import type { KafkaClient } from '#broker/client'
import { metadata } from '#broker/protocol/generated/metadata'

/** A topic of a larger cluster is on few of its brokers, so most logins would be wasted. */
const MAX_EARLY_LOGINS = 12

/** Opens the connections to the brokers, so that the first page does not wait four round trips for each login. */
export async function logIn(client: KafkaClient, signal: AbortSignal): Promise<void> {
  const { brokers } = await client.metadata({ topics: [], signal })
  await Promise.all(
    brokers
      .slice(0, MAX_EARLY_LOGINS)
      .map(({ brokerId }) => client.send(metadata, { topics: [] }, { broker: brokerId, signal })),
  )
}
