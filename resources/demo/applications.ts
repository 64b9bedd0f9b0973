/** The applications of the demo shop. Each has its own client, so that the brokers see them apart. */
import { KafkaClient, type KafkaClientOptions, type Producer } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { DEMO_CLIENT_IDS } from '#logic/demo-shop'

/** Creates and deletes things. The prefix makes it a part of Loupe on the page Clients. */
export const ADMIN_CLIENT_ID = 'loupe-demo'

/** If a record is not acknowledged within this time, as after its topic was deleted, the demo restarts. */
const DELIVERY_TIMEOUT_MS = 10_000

export interface ClusterAddress {
  readonly bootstrap: string
  /** The runtime of the Kafka client. The default runtime does not authenticate. */
  readonly runtime?: KafkaClientOptions['runtime']
}

export type Applications = Readonly<Record<keyof typeof DEMO_CLIENT_IDS, KafkaClient>>
export type ShopProducer = Pick<Producer, 'send' | 'close'>

export function openClient(
  { bootstrap, runtime = systemRuntime }: ClusterAddress,
  clientId: string,
): KafkaClient {
  return new KafkaClient({ bootstrapServers: bootstrap.split(','), clientId, runtime })
}

export function openApplications(address: ClusterAddress): Applications {
  return {
    storefront: openClient(address, DEMO_CLIENT_IDS.storefront),
    payments: openClient(address, DEMO_CLIENT_IDS.payments),
    fulfilment: openClient(address, DEMO_CLIENT_IDS.fulfilment),
    analytics: openClient(address, DEMO_CLIENT_IDS.analytics),
  }
}

/** Sends each record through the application that writes its topic. */
export function openShopProducer(applications: Applications): ShopProducer {
  const options = { compression: 'lz4', lingerMs: 0, deliveryTimeoutMs: DELIVERY_TIMEOUT_MS } as const
  const storefront = applications.storefront.producer(options)
  const fulfilment = applications.fulfilment.producer(options)
  const payments = applications.payments.producer({ ...options, acks: 1, isIdempotent: false }) // careless on purpose
  const writers: Record<string, Producer> = {
    payments,
    shipments: fulfilment,
    'orders.dead-letters': fulfilment,
  }
  return {
    send: (record) => (writers[record.topic] ?? storefront).send(record),
    close: async () => {
      await Promise.all([storefront, fulfilment, payments].map((each) => each.close()))
    },
  }
}
