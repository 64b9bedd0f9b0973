/** Checks how a broker throttles clients that open a new connection for each request. */
import { KafkaClient, readRecord, systemRuntime } from '#broker'
import { ClientConnection } from '#broker/net/client-connection'
import { parseAddress } from '#broker/net/parse-address'
import { PATIENCE_MS } from '#broker/testing/time-limits'
import { fetch } from '#broker/wire/generated/fetch'
import { produce } from '#broker/wire/generated/produce'
import { encodeBatch } from '#broker/wire/record-batch-records'
import { expectEqual } from '../checks.ts'

const TOPIC = 'throttled'
const CLIENT_ID = 'reconnecting'
/** The size of each record. The quota allows one such record per second. */
const SIZE_BYTES = 100_000
/** Well above the burst of about 10 records that the quota window allows. */
const REQUEST_COUNT = 30
const OPTIONS = { version: 12, timeoutMs: PATIENCE_MS }

/** A throttled producer can still write. A throttled consumer gets empty responses, and Loupe's reader waits. */
export async function checkThrottling(name: string, bootstrap: string): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: [bootstrap],
    clientId: CLIENT_ID,
    runtime: systemRuntime,
  })
  const record = { key: null, value: Buffer.alloc(SIZE_BYTES), timestampMs: Date.now(), headers: [] }
  try {
    const entity = [{ entityType: 'client-id', entityName: CLIENT_ID }] as const
    for (const key of ['producer_byte_rate', 'consumer_byte_rate'])
      await client.admin.alterQuota({ entity, key, value: SIZE_BYTES })
    // The topic is created after the quotas, so a broker that has the topic has also applied the quotas.
    await client.admin.createTopics([{ name: TOPIC, partitionCount: 1, replicationFactor: 1 }])
    await client.producer().send({ topic: TOPIC, ...record })
    const topicData = [
      { name: TOPIC, partitionData: [{ index: 0, records: encodeBatch({ records: [record] }) }] },
    ]
    const produced = await repeat(bootstrap, (connection) =>
      connection.send(
        produce,
        { transactionalId: null, acks: 1, timeoutMs: PATIENCE_MS, topicData },
        OPTIONS,
      ),
    )
    const topics = [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] }]
    const fetched = await repeat(bootstrap, (connection) =>
      connection.send(fetch, { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics }, OPTIONS),
    )
    const writtenCount = produced.filter(
      ({ responses }) => responses[0]?.partitionResponses[0]?.errorCode === 0,
    ).length
    const readCount = fetched.filter(({ responses }) => responses.length > 0).length
    process.stdout.write(`${name}: ${writtenCount} of ${REQUEST_COUNT} records written, ${readCount} read\n`)
    expectEqual(
      `${name} throttles the producer`,
      produced.some(({ throttleTimeMs }) => throttleTimeMs > 0),
      true,
    )
    expectEqual(`records that ${name} has written`, writtenCount, REQUEST_COUNT)
    expectEqual(`${name} limits the consumer`, readCount < REQUEST_COUNT / 2, true)
    const found = await readRecord(
      client,
      { topic: TOPIC, topicId: null, partition: 0, offset: REQUEST_COUNT },
      { runtime: systemRuntime },
    )
    expectEqual(`the last record in ${name}`, found?.record.offset, REQUEST_COUNT)
  } finally {
    await client.close()
  }
}

async function repeat<Response>(
  bootstrap: string,
  send: (connection: ClientConnection) => Promise<Response>,
) {
  const responses: Response[] = []
  while (responses.length < REQUEST_COUNT) {
    const connection = await ClientConnection.open(systemRuntime, {
      ...parseAddress(bootstrap),
      clientId: CLIENT_ID,
      connectTimeoutMs: PATIENCE_MS,
    })
    responses.push(await send(connection).finally(() => connection.close()))
  }
  return responses
}
