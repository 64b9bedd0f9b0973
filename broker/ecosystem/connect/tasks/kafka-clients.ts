/** Lends Kafka clients to a connector. */
import type { KafkaClient } from '../../../client/index.ts'
import type { KafkaClients } from '../plugin.ts'

/** Creates a client for another cluster. The host provides it, because it needs the network and its security. */
export type OpenClient = KafkaClients['open']

/** Closes the clients that `use` has opened. Equal properties share a client. */
export async function withKafkaClients<Result>(
  { client, openClient }: { readonly client: KafkaClient; readonly openClient: OpenClient },
  use: (kafka: KafkaClients) => Promise<Result>,
): Promise<Result> {
  const clients = new Map<string, KafkaClient>()
  const open: OpenClient = (properties) => {
    const key = JSON.stringify([properties.client, properties.access])
    const opened = clients.get(key) ?? openClient(properties)
    clients.set(key, opened)
    return opened
  }
  try {
    return await use({ own: client, open })
  } finally {
    await Promise.all([...clients.values()].map((opened) => opened.close()))
  }
}
