/**
 * Calls each API on Loupe and on Apache Kafka up to three times: without ACLs, with only the first of the required
 * ACLs, and with all of them. Compares every response field.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { describeError } from '#broker/base/logger'
import { createClientRuntime, KafkaClient, type SaslLogin } from '#broker/client'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { parseAddress } from '#broker/client/connection/parse-address'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { errorCode } from '#broker/protocol/kafka-error'
import { ZERO_UUID } from '#broker/protocol/reader'
import { brokerHandlerTable } from '#broker/server/handlers/table'
import { systemRuntime } from '#broker/system'
import { ACCESS_CASES, type AccessCase, TOPIC, toAllowAcl } from '#broker/testing/access-table'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { expectEqual } from '../checks.ts'
import { KNOWN_DIFFERENCES } from './known-differences.ts'

export const USER = { username: 'billing', password: 'billing-secret' } as const

/** The listener addresses of a cluster. PLAINTEXT clients are super users; `USER` logs in on the SASL listener. */
interface Listeners {
  readonly plaintextBootstrap: string
  readonly saslBootstrap: string
}

/** The CA certificate and the password of the user `admin`. Both clusters use the same values. */
interface AdminCredentials {
  readonly authority: string
  readonly password: string
}

type ApiCase = Omit<AccessCase, 'deniedError'>

const UNKNOWN_TOKEN = { hmac: Buffer.from('unknown'), renewPeriodMs: 1, expiryTimePeriodMs: 1 }

/**
 * Requests for the APIs that `ACCESS_CASES` does not cover, such as those that filter their response by permission or
 * need no permission.
 */
const OTHER_REQUESTS: readonly ApiCase[] = [
  {
    key: 16,
    request: () => ({ statesFilter: [], typesFilter: [] }),
    requiredPermissions: [['DESCRIBE', 'GROUP', 'shop']],
  },
  {
    key: 38,
    request: () => ({
      ownerPrincipalType: 'User',
      ownerPrincipalName: 'other',
      renewers: [],
      maxLifetimeMs: -1,
    }),
    requiredPermissions: [['CREATE_TOKENS', 'USER', 'User:other']],
  },
  { key: 39, request: () => UNKNOWN_TOKEN, requiredPermissions: [] },
  { key: 40, request: () => UNKNOWN_TOKEN, requiredPermissions: [] },
  {
    key: 41,
    request: () => ({ owners: null }),
    requiredPermissions: [['DESCRIBE_TOKENS', 'USER', 'User:other']],
  },
  {
    key: 60,
    request: () => ({ includeClusterAuthorizedOperations: true }),
    requiredPermissions: [['ALTER', 'CLUSTER', 'kafka-cluster']],
  },
  {
    key: 66,
    request: () => ({ stateFilters: [], producerIdFilters: [] }),
    requiredPermissions: [['DESCRIBE', 'TRANSACTIONAL_ID', 'tx']],
  },
  {
    key: 18,
    request: () => ({ clientSoftwareName: 'interop', clientSoftwareVersion: '1' }),
    requiredPermissions: [],
  },
  { key: 71, request: () => ({ clientInstanceId: ZERO_UUID }), requiredPermissions: [] },
  {
    key: 72,
    request: (clientInstanceId) => ({
      clientInstanceId,
      subscriptionId: 1,
      terminating: false,
      compressionType: 0,
      metrics: Buffer.alloc(0),
    }),
    requiredPermissions: [],
  },
]

const saslHandshakeCase = (mechanism: string): ApiCase => ({
  key: 17,
  request: () => ({ mechanism }),
  requiredPermissions: [],
})
const saslAuthenticateCase = (text: string): ApiCase => ({
  key: 36,
  request: () => ({ authBytes: Buffer.from(text) }),
  requiredPermissions: [],
})

/** Login scenarios. Each is a sequence of requests to send on a new, unauthenticated connection. */
const createLoginScenarios = (password: string) => ({
  'right password': [saslHandshakeCase('PLAIN'), saslAuthenticateCase(`\0admin\0${password}`)],
  'wrong password': [saslHandshakeCase('PLAIN'), saslAuthenticateCase('\0admin\0wrong')],
  'unknown user': [saslHandshakeCase('SCRAM-SHA-512'), saslAuthenticateCase('n,,n=unknown,r=nonce')],
  'unknown mechanism': [saslHandshakeCase('UNKNOWN')],
})

/** Retriable errors that Kafka returns while a coordinator is loading or a transaction is completing. */
const RETRIABLE_ERRORS: ReadonlySet<string> = new Set(
  (
    [
      'COORDINATOR_LOAD_IN_PROGRESS',
      'COORDINATOR_NOT_AVAILABLE',
      'NOT_COORDINATOR',
      'CONCURRENT_TRANSACTIONS',
    ] as const
  ).map((name) => String(errorCode(name))),
)
const MAX_ATTEMPTS = 100

/** Sorts DeleteTopics and DeleteGroups to the end, because the other requests need the topic and the group. */
const sortRank = ({ key }: ApiCase) => Number(key === 20 || key === 42)
const REQUESTS = [
  ...ACCESS_CASES,
  ...OTHER_REQUESTS,
  saslHandshakeCase('SCRAM-SHA-512'),
  saslAuthenticateCase(''),
].toSorted((a, b) => sortRank(a) - sortRank(b))

const RESPONSE_TIMEOUT_MS = 15_000
const POLL_INTERVAL_MS = 20

/** Compares the responses of both clusters, and returns one line for each unexpected difference. */
export async function compareAccess(
  loupe: Listeners,
  kafka: Listeners,
  admin: AdminCredentials,
): Promise<readonly string[]> {
  const [loupeFields, kafkaFields] = await Promise.all([
    collectResponseFields(loupe, admin),
    collectResponseFields(kafka, admin),
  ])
  const coveredApiKeys = new Set(REQUESTS.map(({ key }) => key))
  expectEqual(
    'APIs without a request',
    [...brokerHandlerTable.keys()].filter((key) => !coveredApiKeys.has(key)),
    [],
  )
  const fields = [...new Set([...loupeFields.keys(), ...kafkaFields.keys()])]
  const differentFields = fields.filter((field) => loupeFields.get(field) !== kafkaFields.get(field))
  process.stdout.write(
    `${REQUESTS.length} requests, ${fields.length} fields, ${differentFields.length} different\n`,
  )
  for (const [pattern, reason] of KNOWN_DIFFERENCES)
    process.stdout.write(`  ${differentFields.filter((field) => pattern.test(field)).length}: ${reason}\n`)
  return differentFields
    .filter((field) => !KNOWN_DIFFERENCES.some(([pattern]) => pattern.test(field)))
    .map((field) => `${field}: Loupe ${loupeFields.get(field)}, Kafka ${kafkaFields.get(field)}`)
}

/** Creates `USER` with both SCRAM mechanisms. */
export async function addUser({ admin }: KafkaClient): Promise<void> {
  for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)
    await admin.setScramPassword({ user: USER.username, password: USER.password, mechanism })
}

async function collectResponseFields(
  { plaintextBootstrap, saslBootstrap }: Listeners,
  { authority: trustedCertificates, password }: AdminCredentials,
): Promise<ReadonlyMap<string, string>> {
  const client = new KafkaClient({
    bootstrapServers: [plaintextBootstrap],
    clientId: 'interop',
    runtime: systemRuntime,
  })
  const { admin } = client
  const replaceAcls = async (permissions: AccessCase['requiredPermissions']) => {
    await admin.deleteAcls(await admin.describeAcls())
    while ((await admin.describeAcls()).length > 0) await sleep(POLL_INTERVAL_MS) // the test's timeout ends this loop
    await admin.createAcls(permissions.map((permission) => toAllowAcl(`User:${USER.username}`, permission)))
    while ((await admin.describeAcls()).length < permissions.length) await sleep(POLL_INTERVAL_MS)
  }
  try {
    await addUser(client)
    await admin.createTopics([
      { name: TOPIC, partitionCount: 1, replicationFactor: 1, configs: new Map([['retention.ms', '-1']]) },
    ])
    await admin.alterGroupOffsets('shop', [{ topic: TOPIC, partition: 0, offset: 0 }]) // waits for the coordinator
    const topicId = (await client.metadata({ fresh: true })).topics.get(TOPIC)?.topicId ?? ''
    // FindCoordinator creates the internal topics of the transaction coordinator and the share coordinator.
    for (const [keyType, key] of [
      [1, 'tx'],
      [2, `shop:${topicId}:0`],
    ] as const)
      await client.send(findCoordinator, { keyType, coordinatorKeys: [key] }, { broker: 'any' })
    const connect = (login: SaslLogin | null) =>
      ClientConnection.open(createClientRuntime({ sasl: login, tls: { trustedCertificates } }), {
        ...parseAddress(saslBootstrap),
        clientId: 'interop',
        connectTimeoutMs: WAIT_TIMEOUT_MS,
      })
    const fields = new Map<string, string>()
    for (const [scenario, steps] of Object.entries(createLoginScenarios(password))) {
      const connection = await connect(null)
      for (const { name, send } of steps.map((apiCase) => createCall(apiCase, connection, topicId)))
        for (const [field, value] of flattenResponse(await send(), `${name}, ${scenario}: `))
          fields.set(field, value)
      connection.close()
    }
    for (const apiCase of REQUESTS) {
      const connection = await connect({ mechanism: 'SCRAM-SHA-512', ...USER })
      const { name, send } = createCall(apiCase, connection, topicId)
      for (const aclCount of new Set([
        0,
        Math.min(1, apiCase.requiredPermissions.length),
        apiCase.requiredPermissions.length,
      ])) {
        await replaceAcls(apiCase.requiredPermissions.slice(0, aclCount))
        for (const [field, value] of await fetchFieldsWithRetries(send, `${name}, ${aclCount} ACLs: `))
          fields.set(field, value === topicId ? 'the topic id' : value)
      }
      connection.close()
    }
    return fields
  } finally {
    await client.close()
  }
}

function createCall(apiCase: ApiCase, connection: ClientConnection, topicId: string) {
  const handler = brokerHandlerTable.get(apiCase.key)
  const version = apiCase.version ?? handler?.versions.max ?? -1
  return {
    name: `${handler?.api.name} v${version}`,
    // The casts are safe, because each case pairs an API key with a request for that API.
    send: () =>
      connection
        .send(handler?.api as never, apiCase.request(topicId) as never, {
          version,
          timeoutMs: RESPONSE_TIMEOUT_MS,
        })
        .catch((error: unknown) => ({ failure: describeError(error) })),
  }
}

async function fetchFieldsWithRetries(send: () => Promise<unknown>, fieldPrefix: string) {
  for (let attempt = 1; ; attempt += 1) {
    const fields = flattenResponse(await send(), fieldPrefix)
    const isRetriable = fields.some(
      ([field, value]) => /errorCode$/i.test(field) && RETRIABLE_ERRORS.has(value),
    )
    if (!isRetriable || attempt === MAX_ATTEMPTS) return fields
    await sleep(POLL_INTERVAL_MS)
  }
}

/**
 * Flattens a response into pairs of field path and value. List items are keyed by name instead of position, because the
 * protocol does not define their order.
 */
function flattenResponse(value: unknown, fieldPath: string): readonly (readonly [string, string])[] {
  if (typeof value !== 'object' || value === null) return [[fieldPath, String(value)]]
  if (Buffer.isBuffer(value)) return [[fieldPath, value.toString('hex')]]
  if (Array.isArray(value) && value.length === 0) return [[fieldPath, 'empty']]
  // Ignore GSSAPI in the list of mechanisms, because only Apache Kafka gets a keytab here.
  if (Array.isArray(value) && typeof value[0] === 'string')
    return [
      [
        fieldPath,
        value
          .map(String)
          .filter((item) => item !== 'GSSAPI')
          .sort()
          .join(),
      ],
    ]
  return Object.entries(value).flatMap(([key, child]) => {
    const itemName = Array.isArray(value)
      ? (child?.name ?? child?.user ?? child?.resourceName ?? child?.mechanism ?? child?.apiKey?.toString())
      : null
    return flattenResponse(
      child,
      `${fieldPath}.${itemName || key}${child?.resourceType === undefined ? '' : `:${child.resourceType}`}`,
    )
  })
}
