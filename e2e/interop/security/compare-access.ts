/**
 * Sends the requests of the access table to two clusters. Compares every field of the denied responses, and the
 * authorization errors with the first ACL and with all ACLs of a request.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient, runtimeWith, systemRuntime } from '#broker'
import { describeError } from '#broker/base/logger'
import { brokerTable } from '#broker/handlers/table'
import { ClientConnection } from '#broker/net/client-connection'
import { parseAddress } from '#broker/net/parse-address'
import { aclOf, denialsIn, ROWS, type Row, TOPIC } from '#broker/testing/access-table'
import { PATIENCE_MS } from '#broker/testing/time-limits'
import { expectEqual } from '../checks.ts'

export const USER = { username: 'billing', password: 'billing-secret' } as const

/** The addresses for a super user, and for `USER`. */
interface Listeners {
  readonly open: string
  readonly sasl: string
}

/**
 * Fields that may differ: Loupe has its own error messages, and each cluster has its own id and ports. For a failed
 * partition of a Fetch, `abortedTransactions` is null in Loupe and empty in Kafka. Both mean that there are none.
 */
const OWN_VALUES = /(errorMessage|clusterId|brokers\.0\.port|abortedTransactions)$/

const DELETE_TOPICS = 20
const RESPONSE_TIMEOUT_MS = 15_000
const POLL_INTERVAL_MS = 20

/** Returns one line for each difference. */
export async function compareAccess(
  loupe: Listeners,
  kafka: Listeners,
  authority: string,
): Promise<readonly string[]> {
  const [ours, theirs] = await Promise.all([responsesOf(loupe, authority), responsesOf(kafka, authority)])
  return [...new Set([...ours.keys(), ...theirs.keys()])]
    .filter((field) => ours.get(field) !== theirs.get(field) && !OWN_VALUES.test(field))
    .map((field) => `${field}: Loupe ${ours.get(field)}, Kafka ${theirs.get(field)}`)
}

async function responsesOf({ open, sasl }: Listeners, trusted: string): Promise<ReadonlyMap<string, string>> {
  const client = new KafkaClient({ bootstrapServers: [open], clientId: 'interop', runtime: systemRuntime })
  const { admin } = client
  const allow = async (permissions: Row['needs']) => {
    await admin.deleteAcls(await admin.describeAcls())
    while ((await admin.describeAcls()).length > 0) await sleep(POLL_INTERVAL_MS) // the program has a time limit
    await admin.createAcls(permissions.map((permission) => aclOf(`User:${USER.username}`, permission)))
    while ((await admin.describeAcls()).length < permissions.length) await sleep(POLL_INTERVAL_MS)
  }
  try {
    for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)
      await admin.setScramPassword({ user: USER.username, password: USER.password, mechanism })
    await admin.createTopics([{ name: TOPIC, partitionCount: 1, replicationFactor: 1 }])
    await admin.alterGroupOffsets('shop', [{ topic: TOPIC, partition: 0, offset: 0 }]) // waits for the coordinator
    const topicId = (await client.metadata({ fresh: true })).topics.get(TOPIC)?.topicId ?? ''
    const connect = () =>
      ClientConnection.open(
        runtimeWith({ sasl: { mechanism: 'SCRAM-SHA-512', ...USER }, tls: { trusted } }),
        { ...parseAddress(sasl), clientId: 'interop', connectTimeoutMs: PATIENCE_MS },
      )
    const fields = new Map<string, string>()
    for (const row of ROWS.toSorted(
      (a, b) => Number(a.key === DELETE_TOPICS) - Number(b.key === DELETE_TOPICS),
    )) {
      const handler = brokerTable.get(row.key)
      const version = row.version ?? handler?.versions.max ?? -1
      const name = `${handler?.api.name} v${version}`
      const connection = await connect()
      // Each row has the request of its API.
      const send = () =>
        connection
          .send(handler?.api as never, row.request(topicId) as never, {
            version,
            timeoutMs: RESPONSE_TIMEOUT_MS,
          })
          .catch((error: unknown) => {
            fields.set(`${name} failure`, describeError(error))
          })
      await allow([])
      for (const [field, value] of fieldsOf(await send(), name))
        fields.set(field, value === topicId ? 'the topic id' : value)
      for (const count of new Set([1, row.needs.length])) {
        await allow(row.needs.slice(0, count))
        fields.set(`${name} with ${count} ACLs`, [...denialsIn(await send())].join() || 'allowed')
      }
      connection.close()
    }
    expectEqual(
      'the list of users',
      (await admin.listScramUsers()).some(({ name }) => name === USER.username),
      true,
    )
    return fields
  } finally {
    await client.close()
  }
}

function fieldsOf(value: unknown, name: string): readonly (readonly [string, string])[] {
  if (typeof value !== 'object' || value === null) return [[name, String(value)]]
  return Object.entries(value).flatMap(([key, child]) => fieldsOf(child, `${name}.${key}`))
}
