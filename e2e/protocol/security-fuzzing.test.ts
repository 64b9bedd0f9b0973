/**
 * Sends malformed requests to a secured broker before, during and after SASL authentication. The authenticated user has
 * no permissions. Set LOUPE_FUZZ_SECONDS to run the test for longer.
 */

import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { UnsecuredJWT } from 'jose'
import { expect, it, onTestFinished } from 'vitest'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { internalAccessOf, openLocalCluster } from '#broker/launch'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { saslAuthenticate } from '#broker/protocol/generated/sasl-authenticate'
import { saslHandshake } from '#broker/protocol/generated/sasl-handshake'
import { brokerHandlerTable } from '#broker/server/handlers/table'
import { ACCESS_CASES, TOPIC } from '#broker/testing/access-table'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { TEST_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionClosedError, encodeRequest, RawClient } from '../clients/raw-client.ts'

const DURATION_MS = Number(process.env['LOUPE_FUZZ_SECONDS'] ?? 2) * 1_000
const CLIENT_COUNT = 4
const PAUSE_MS = 5
const SECRET = 'confidential'
const CORRELATION_ID = 77
/**
 * The number of leading bytes that are never corrupted. They hold the API key, the version and the correlation id, so
 * the request reaches its handler.
 */
const INTACT_HEADER_BYTES = 8
/**
 * How long to wait for a response. A corrupted request can turn into a long poll, or into a request that gets no
 * response.
 */
const RESPONSE_WAIT_MS = 300

it('survives malformed requests without leaking or changing data', {
  timeout: DURATION_MS + TEST_TIMEOUT_MS,
}, async () => {
  const cluster = openLocalCluster({
    brokers: 1,
    port: 0,
    isPortStrict: false,
    dataDir: createTemporaryFolder(),
    ephemeral: true,
    profile: 'fast',
    security: 'sasl_plaintext',
    logLevel: 'error',
    configs: {
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512,OAUTHBEARER',
      'connection.failed.authentication.delay.ms': '0',
    },
  })
  onTestFinished(() => cluster.dispose())
  await cluster.start()
  const { bootstrapServers, credentials } = internalAccessOf(cluster)
  const client = new KafkaClient({
    bootstrapServers,
    clientId: 'owner',
    runtime: createClientRuntime(credentials),
  })
  onTestFinished(() => client.close())
  await client.admin.createTopics(
    [SECRET, TOPIC].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  const produce = () => client.producer().send({ topic: TOPIC, key: null, value: Buffer.from(SECRET) })
  await produce()
  const fetchTopics = async () => (await client.metadata({ fresh: true })).topics
  const topicId = (await fetchTopics()).get(TOPIC)?.topicId ?? ''
  const requests = ACCESS_CASES.map(({ key, request, version }) => {
    const handler = brokerHandlerTable.get(key)
    // The casts are safe, because each entry of `ACCESS_CASES` pairs an API with a request of that API.
    return encodeRequest(handler?.api as never, request(topicId) as never, {
      version: version ?? handler?.versions.max ?? -1,
      correlationId: CORRELATION_ID,
    })
  })

  const endMs = performance.now() + DURATION_MS
  let requestCount = 0
  await Promise.all(
    Array.from({ length: CLIENT_COUNT }, async () => {
      while (performance.now() < endMs || requestCount < requests.length) {
        requestCount += 1
        await sendCorruptedRequest(cluster.bootstrapServers, requests, requestCount)
        await sleep(PAUSE_MS)
      }
    }),
  )

  expect(cluster.recentLogs(10).map(({ record }) => record)).toEqual([])
  expect(cluster.state).toBe('running')
  expect((await produce()).offset).toBe(1)
  expect([...(await fetchTopics()).keys()].filter((name) => !name.startsWith('__')).sort()).toEqual([
    SECRET,
    TOPIC,
  ])
  expect(await client.admin.describeAcls()).toEqual([])
  const metrics = () => cluster.brokers[0]?.metrics
  await expect.poll(() => metrics()?.connectionCount).toBeLessThan(10)
  process.stdout.write(`${requestCount} corrupted requests; broker heap: ${metrics()?.heapBytes} bytes\n`)
})

const FIRST_SASL_MESSAGES = { PLAIN: '\0admin\0guess', 'SCRAM-SHA-512': 'n,,n=admin,r=nonce' } as const

/**
 * Opens a connection, performs some or all of the SASL login, and sends one corrupted request. The seed determines the
 * login stage and the corruption.
 */
async function sendCorruptedRequest(
  bootstrap: string,
  requests: readonly Buffer[],
  seed: number,
): Promise<void> {
  const randomBytes = createHash('sha256').update(String(seed)).digest()
  const loginStage = (['none', 'PLAIN', 'SCRAM-SHA-512'] as const)[seed % 8] ?? 'OAUTHBEARER'
  const client = await RawClient.connect(bootstrap)
  try {
    if (loginStage === 'none') await client.call(apiVersions, {}, 0)
    else await client.call(saslHandshake, { mechanism: loginStage }, 1)
    if (loginStage === 'OAUTHBEARER') {
      const token = new UnsecuredJWT().setSubject('guest').setExpirationTime('1h').encode()
      const response = await client.call(
        saslAuthenticate,
        { authBytes: Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`) },
        1,
      )
      expect(response).toMatchObject({ errorCode: 0, authBytes: Buffer.alloc(0) })
    } else if (loginStage !== 'none')
      await client.call(
        saslAuthenticate,
        { authBytes: corruptBytes(Buffer.from(FIRST_SASL_MESSAGES[loginStage]), randomBytes, 0) },
        1,
      )
    client.writeFrame(
      corruptBytes(
        requests[randomBytes.readUInt16BE(30) % requests.length] ?? randomBytes,
        randomBytes,
        INTACT_HEADER_BYTES,
      ),
    )
    const response = await client.waitForFrame(CORRELATION_ID, RESPONSE_WAIT_MS).catch(() => null) // null if the broker disconnects or does not respond
    if (loginStage === 'OAUTHBEARER') expect(String(response), `seed ${seed}`).not.toContain(SECRET)
    else expect(response, `seed ${seed}`).toBeNull()
  } catch (error) {
    if (loginStage === 'OAUTHBEARER' || !(error instanceof ConnectionClosedError)) throw error
  } finally {
    client.close()
  }
}

/**
 * Returns a copy with up to three bytes replaced, often by a boundary value. The first `intactPrefixBytes` bytes stay
 * unchanged.
 */
function corruptBytes(original: Buffer, randomBytes: Buffer, intactPrefixBytes: number): Buffer {
  const bytes = Buffer.from(original)
  for (let index = 0; index <= randomBytes.readUInt8(29) % 3; index += 1) {
    const position =
      intactPrefixBytes + (randomBytes.readUInt16BE(index * 4) % (bytes.length - intactPrefixBytes))
    bytes[position] =
      [0, 1, 0x7f, 0xff][randomBytes.readUInt8(index * 4 + 2) % 8] ?? randomBytes.readUInt8(index * 4 + 3)
  }
  return bytes
}
