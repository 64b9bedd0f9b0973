/** The running applications of the company: two producers, and two members of a group that keeps up. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import type { CompanyCluster } from './company.ts'
import { drawFacts } from './facts.ts'
import { toShipment } from './large-topics.ts'
import { toTopicName } from './names.ts'

export const RUNNING_GROUP = 'prod.billing-service.payment-authorization-listener-0'
export const RUNNING_PRODUCER = 'prod-eu-west-1-billing-payment-authorization-gateway-producer'

const SEND_INTERVAL_MS = 1_000
const COMMIT_INTERVAL_MS = 2_000
const TOPICS = (['events.v1', 'commands.v1'] as const).map((kind) =>
  toTopicName('billing', 'payment-authorization', kind),
)

/** Resolves after `signal` has aborted, and rejects if an application fails before that. */
export async function runCompanyClients({ openClient }: CompanyCluster, signal: AbortSignal): Promise<void> {
  const run = async (clientId: string, work: (client: KafkaClient, signal: AbortSignal) => Promise<void>) => {
    const client = openClient(clientId)
    try {
      await work(client, signal)
    } catch (error) {
      if (!signal.aborted) throw error
    } finally {
      await client.close()
    }
  }
  await Promise.all([
    run(RUNNING_PRODUCER, produce),
    run('prod-eu-west-1-billing-payment-authorization-replayer-producer', produce),
    run(`consumer-${RUNNING_GROUP}-1`, consume),
    run(`consumer-${RUNNING_GROUP}-2`, consume),
  ])
}

async function produce(client: KafkaClient, signal: AbortSignal): Promise<void> {
  const producer = client.producer({ compression: 'lz4' })
  while (!signal.aborted) {
    const record = toShipment(drawFacts(Date.now(), Date.now()))
    await Promise.all(TOPICS.map((topic) => producer.send({ ...record, topic }, { signal })))
    await sleep(SEND_INTERVAL_MS, null, { signal })
  }
}

async function consume(client: KafkaClient, signal: AbortSignal): Promise<void> {
  const consumer = client.consumer({
    groupId: RUNNING_GROUP,
    autoOffsetReset: 'earliest',
    autoCommitIntervalMs: COMMIT_INTERVAL_MS,
    fetchMaxWaitMs: COMMIT_INTERVAL_MS,
  })
  await consumer.subscribe(TOPICS)
  while (!signal.aborted) await consumer.poll({ maxWaitMs: COMMIT_INTERVAL_MS, signal })
}
