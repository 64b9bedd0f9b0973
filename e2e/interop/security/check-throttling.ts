/** Checks how a broker throttles clients that open a new connection for each request. */
import { KafkaClient, readRecord } from '#broker/client'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { parseAddress } from '#broker/client/connection/parse-address'
import { fetch } from '#broker/protocol/generated/fetch'
import { produce } from '#broker/protocol/generated/produce'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { expectEqual } from '../checks.ts'

const TOPIC = 'throttled'
const CLIENT_ID = 'reconnecting'
/** The size of each record. The quota allows one such record per second. */
const RECORD_SIZE_BYTES = 100_000
/** Must be well above 10, because the quota window allows a burst of about 10 records. */
const REQUEST_COUNT = 30
const REQUEST_OPTIONS = { version: 12, timeoutMs: WAIT_TIMEOUT_MS }

/**
 * Checks that a throttled producer can still write, that a throttled consumer receives empty responses, and that
 * Loupe's record reader waits until the throttling ends.
 */
export async function checkThrottling(brokerName: string, bootstrap: string): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: [bootstrap],
    clientId: CLIENT_ID,
    runtime: systemRuntime,
  })
  const record = { key: null, value: Buffer.alloc(RECORD_SIZE_BYTES), timestampMs: Date.now(), headers: [] }
  try {
    const entity = [{ entityType: 'client-id', entityName: CLIENT_ID }] as const
    for (const key of ['producer_byte_rate', 'consumer_byte_rate'])
      await client.admin.alterQuota({ entity, key, value: RECORD_SIZE_BYTES })
    // Create the topic after the quotas. Brokers apply metadata records in order, so when the topic exists on a broker,
    // that broker also enforces the quotas.
    await client.admin.createTopics([{ name: TOPIC, partitionCount: 1, replicationFactor: 1 }])
    await client.producer().send({ topic: TOPIC, ...record })
    const topicData = [
      { name: TOPIC, partitionData: [{ index: 0, records: encodeBatch({ records: [record] }) }] },
    ]
    const produceResponses = await sendOnNewConnections(bootstrap, (connection) =>
      connection.send(
        produce,
        { transactionalId: null, acks: 1, timeoutMs: WAIT_TIMEOUT_MS, topicData },
        REQUEST_OPTIONS,
      ),
    )
    const topics = [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] }]
    const fetchResponses = await sendOnNewConnections(bootstrap, (connection) =>
      connection.send(fetch, { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics }, REQUEST_OPTIONS),
    )
    const writtenCount = produceResponses.filter(
      ({ responses }) => responses[0]?.partitionResponses[0]?.errorCode === 0,
    ).length
    const readCount = fetchResponses.filter(({ responses }) => responses.length > 0).length
    process.stdout.write(
      `${brokerName}: ${writtenCount} of ${REQUEST_COUNT} records written, ${readCount} read\n`,
    )
    expectEqual(
      `${brokerName} throttles the producer`,
      produceResponses.some(({ throttleTimeMs }) => throttleTimeMs > 0),
      true,
    )
    expectEqual(`records that ${brokerName} has written`, writtenCount, REQUEST_COUNT)
    expectEqual(`${brokerName} throttles the consumer`, readCount < REQUEST_COUNT / 2, true)
    const lastRecord = await readRecord(
      client,
      { topic: TOPIC, topicId: null, partition: 0, offset: REQUEST_COUNT },
      { runtime: systemRuntime },
    )
    expectEqual(`the last record in ${brokerName}`, lastRecord?.record.offset, REQUEST_COUNT)
  } finally {
    await client.close()
  }
}

async function sendOnNewConnections<Response>(
  bootstrap: string,
  send: (connection: ClientConnection) => Promise<Response>,
) {
  const responses: Response[] = []
  while (responses.length < REQUEST_COUNT) {
    const connection = await ClientConnection.open(systemRuntime, {
      ...parseAddress(bootstrap),
      clientId: CLIENT_ID,
      connectTimeoutMs: WAIT_TIMEOUT_MS,
    })
    responses.push(await send(connection).finally(() => connection.close()))
  }
  return responses
}
