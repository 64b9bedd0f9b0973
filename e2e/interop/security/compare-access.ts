/**
 * Calls each API on Loupe and on Apache Kafka three times: without ACLs, with only the first of the required ACLs, and
 * with all of them. Compares every response field.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient, runtimeWith, type SaslLogin, systemRuntime } from '#broker'
import { describeError } from '#broker/base/logger'
import { brokerTable } from '#broker/handlers/table'
import { ClientConnection } from '#broker/net/client-connection'
import { parseAddress } from '#broker/net/parse-address'
import { aclOf, ROWS, type Row, TOPIC } from '#broker/testing/access-table'
import { PATIENCE_MS } from '#broker/testing/time-limits'
import { findCoordinator } from '#broker/wire/generated/find-coordinator'
import { errorCode } from '#broker/wire/kafka-error'
import { ZERO_UUID } from '#broker/wire/reader'
import { expectEqual } from '../checks.ts'
import { KNOWN_DIFFERENCES } from './known-differences.ts'

export const USER = { username: 'billing', password: 'billing-secret' } as const

/** The addresses for a super user, and for `USER`. */
interface Listeners {
  readonly plaintextBootstrap: string
  readonly sasl: string
}

/** The CA of both clusters, and the password of their user `admin`. */
interface Admin {
  readonly authority: string
  readonly password: string
}

type Request = Omit<Row, 'denied'>

const UNKNOWN_TOKEN = { hmac: Buffer.from('unknown'), renewPeriodMs: 1, expiryTimePeriodMs: 1 }

/** These APIs filter their response, or need no permission. */
const OTHER_REQUESTS: readonly Request[] = [
  { key: 16, request: () => ({ statesFilter: [], typesFilter: [] }), needs: [['DESCRIBE', 'GROUP', 'shop']] },
  {
    key: 38,
    request: () => ({
      ownerPrincipalType: 'User',
      ownerPrincipalName: 'other',
      renewers: [],
      maxLifetimeMs: -1,
    }),
    needs: [['CREATE_TOKENS', 'USER', 'User:other']],
  },
  { key: 39, request: () => UNKNOWN_TOKEN, needs: [] },
  { key: 40, request: () => UNKNOWN_TOKEN, needs: [] },
  { key: 41, request: () => ({ owners: null }), needs: [['DESCRIBE_TOKENS', 'USER', 'User:other']] },
  {
    key: 60,
    request: () => ({ includeClusterAuthorizedOperations: true }),
    needs: [['ALTER', 'CLUSTER', 'kafka-cluster']],
  },
  {
    key: 66,
    request: () => ({ stateFilters: [], producerIdFilters: [] }),
    needs: [['DESCRIBE', 'TRANSACTIONAL_ID', 'tx']],
  },
  { key: 18, request: () => ({ clientSoftwareName: 'interop', clientSoftwareVersion: '1' }), needs: [] },
  { key: 71, request: () => ({ clientInstanceId: ZERO_UUID }), needs: [] },
  {
    key: 72,
    request: (clientInstanceId) => ({
      clientInstanceId,
      subscriptionId: 1,
      terminating: false,
      compressionType: 0,
      metrics: Buffer.alloc(0),
    }),
    needs: [],
  },
  {
    key: 88,
    request: () => ({ groupId: 'shop', memberId: 'm', memberEpoch: 1, endpointInformationEpoch: 0 }),
    needs: [['READ', 'GROUP', 'shop']],
  },
  {
    key: 89,
    request: () => ({ groupIds: ['shop'], includeAuthorizedOperations: true }),
    needs: [['DESCRIBE', 'GROUP', 'shop']],
  },
]

const handshake = (mechanism: string): Request => ({ key: 17, request: () => ({ mechanism }), needs: [] })
const authenticate = (text: string): Request => ({
  key: 36,
  request: () => ({ authBytes: Buffer.from(text) }),
  needs: [],
})

/** Requests on a connection that is not authenticated. */
const loginsWith = (password: string) => ({
  'right password': [handshake('PLAIN'), authenticate(`\0admin\0${password}`)],
  'wrong password': [handshake('PLAIN'), authenticate('\0admin\0wrong')],
  'unknown user': [handshake('SCRAM-SHA-512'), authenticate('n,,n=unknown,r=nonce')],
  'unknown mechanism': [handshake('UNKNOWN')],
})

/** While a coordinator loads, or a transaction ends, Kafka returns these retriable errors. */
const TEMPORARY_ERRORS: ReadonlySet<string> = new Set(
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

/** DeleteTopics and DeleteGroups come last, because the other requests need the topic and the group. */
const deletionOrder = ({ key }: Request) => Number(key === 20 || key === 42)
const REQUESTS = [...ROWS, ...OTHER_REQUESTS, handshake('SCRAM-SHA-512'), authenticate('')].toSorted(
  (a, b) => deletionOrder(a) - deletionOrder(b),
)

const RESPONSE_TIMEOUT_MS = 15_000
const POLL_INTERVAL_MS = 20

/** Returns one line for each difference. */
export async function compareAccess(
  loupe: Listeners,
  kafka: Listeners,
  admin: Admin,
): Promise<readonly string[]> {
  const [ours, theirs] = await Promise.all([responsesOf(loupe, admin), responsesOf(kafka, admin)])
  const coveredKeys = new Set(REQUESTS.map(({ key }) => key))
  expectEqual(
    'APIs without a request',
    [...brokerTable.keys()].filter((key) => !coveredKeys.has(key)),
    [],
  )
  const fields = [...new Set([...ours.keys(), ...theirs.keys()])]
  const differentFields = fields.filter((field) => ours.get(field) !== theirs.get(field))
  process.stdout.write(
    `${REQUESTS.length} requests, ${fields.length} fields, ${differentFields.length} different\n`,
  )
  for (const [pattern, reason] of KNOWN_DIFFERENCES)
    process.stdout.write(`  ${differentFields.filter((field) => pattern.test(field)).length}: ${reason}\n`)
  return differentFields
    .filter((field) => !KNOWN_DIFFERENCES.some(([pattern]) => pattern.test(field)))
    .map((field) => `${field}: Loupe ${ours.get(field)}, Kafka ${theirs.get(field)}`)
}

/** Creates `USER` with both SCRAM mechanisms. */
export async function addUser({ admin }: KafkaClient): Promise<void> {
  for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)
    await admin.setScramPassword({ user: USER.username, password: USER.password, mechanism })
}

async function responsesOf(
  { plaintextBootstrap, sasl }: Listeners,
  { authority: trusted, password }: Admin,
): Promise<ReadonlyMap<string, string>> {
  const client = new KafkaClient({
    bootstrapServers: [plaintextBootstrap],
    clientId: 'interop',
    runtime: systemRuntime,
  })
  const { admin } = client
  const allow = async (permissions: Row['needs']) => {
    await admin.deleteAcls(await admin.describeAcls())
    while ((await admin.describeAcls()).length > 0) await sleep(POLL_INTERVAL_MS) // the program has a time limit
    await admin.createAcls(permissions.map((permission) => aclOf(`User:${USER.username}`, permission)))
    while ((await admin.describeAcls()).length < permissions.length) await sleep(POLL_INTERVAL_MS)
  }
  try {
    await addUser(client)
    await admin.createTopics([
      { name: TOPIC, partitionCount: 1, replicationFactor: 1, configs: new Map([['retention.ms', '-1']]) },
    ])
    await admin.alterGroupOffsets('shop', [{ topic: TOPIC, partition: 0, offset: 0 }]) // waits for the coordinator
    const topicId = (await client.metadata({ fresh: true })).topics.get(TOPIC)?.topicId ?? ''
    // These requests create the topics of the transaction coordinator and the share coordinator.
    for (const [keyType, key] of [
      [1, 'tx'],
      [2, `shop:${topicId}:0`],
    ] as const)
      await client.send(findCoordinator, { keyType, coordinatorKeys: [key] }, { broker: 'any' })
    const connect = (login: SaslLogin | null) =>
      ClientConnection.open(runtimeWith({ sasl: login, tls: { trusted } }), {
        ...parseAddress(sasl),
        clientId: 'interop',
        connectTimeoutMs: PATIENCE_MS,
      })
    const fields = new Map<string, string>()
    for (const [login, rows] of Object.entries(loginsWith(password))) {
      const connection = await connect(null)
      for (const { name, send } of rows.map((row) => callOf(row, connection, topicId)))
        for (const [field, value] of fieldsOf(await send(), `${name}, ${login}: `)) fields.set(field, value)
      connection.close()
    }
    for (const row of REQUESTS) {
      const connection = await connect({ mechanism: 'SCRAM-SHA-512', ...USER })
      const { name, send } = callOf(row, connection, topicId)
      for (const count of new Set([0, Math.min(1, row.needs.length), row.needs.length])) {
        await allow(row.needs.slice(0, count))
        for (const [field, value] of await finalFieldsOf(send, `${name}, ${count} ACLs: `))
          fields.set(field, value === topicId ? 'the topic id' : value)
      }
      connection.close()
    }
    return fields
  } finally {
    await client.close()
  }
}

function callOf(row: Request, connection: ClientConnection, topicId: string) {
  const handler = brokerTable.get(row.key)
  const version = row.version ?? handler?.versions.max ?? -1
  return {
    name: `${handler?.api.name} v${version}`,
    // The casts are safe, because each row pairs an API with a request of that API.
    send: () =>
      connection
        .send(handler?.api as never, row.request(topicId) as never, {
          version,
          timeoutMs: RESPONSE_TIMEOUT_MS,
        })
        .catch((error: unknown) => ({ failure: describeError(error) })),
  }
}

async function finalFieldsOf(send: () => Promise<unknown>, name: string) {
  for (let attempt = 1; ; attempt += 1) {
    const fields = fieldsOf(await send(), name)
    const isTemporary = fields.some(
      ([field, value]) => /errorCode$/i.test(field) && TEMPORARY_ERRORS.has(value),
    )
    if (!isTemporary || attempt === MAX_ATTEMPTS) return fields
    await sleep(POLL_INTERVAL_MS)
  }
}

/**
 * Flattens a response. List items are keyed by name instead of position, because the protocol does not define their
 * order.
 */
function fieldsOf(value: unknown, name: string): readonly (readonly [string, string])[] {
  if (typeof value !== 'object' || value === null) return [[name, String(value)]]
  if (Buffer.isBuffer(value)) return [[name, value.toString('hex')]]
  if (Array.isArray(value) && value.length === 0) return [[name, 'empty']]
  // Ignore GSSAPI in the list of mechanisms, because Loupe's brokers do not support Kerberos.
  if (Array.isArray(value) && typeof value[0] === 'string')
    return [
      [
        name,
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
    return fieldsOf(
      child,
      `${name}.${itemName || key}${child?.resourceType === undefined ? '' : `:${child.resourceType}`}`,
    )
  })
}
