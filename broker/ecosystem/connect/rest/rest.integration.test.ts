import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '../../../testing/requirements.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'
import { POSTGRES_BIN, POSTGRES_PASSWORD, startPostgres } from '../testing/postgres-server.ts'

const CASES = process.env['LOUPE_CONNECT_CASES']

interface Exchange {
  readonly name: string
  readonly method: string
  readonly path: string
  readonly request?: unknown
  readonly requestType?: string
  readonly status: number
  readonly location?: string
  readonly response: unknown
}

/** The exchanges in which Loupe answers with another status code on purpose. */
const OWN_STATUSES: Readonly<Record<string, number>> = {
  // The status exists as soon as the connector does.
  'status at once': 200,
  // A mistake in the request is no server error.
  'alter with a bad offset': 400,
  'flat body': 400,
  'wrapped body in put': 400,
  'broken json': 400,
  // The error is listed at its setting.
  'validate: missing secret file': 200,
  // Exactly-once needs no setting of the worker.
  'exactly once required but disabled': 201,
}

/** Fields whose values must be equal too. */
const EXACT_FIELDS = new Set(['state', 'error_code', 'position', 'kafka_offset', 'level', 'rejected'])

describe('the REST API', () => {
  let connect: ConnectFixture
  beforeAll(async () => void (connect = await openConnectFixture()))
  afterAll(() => connect.close())

  const createFailingSink = async (name: string, config: Readonly<Record<string, string>> = {}) => {
    await connect.produce(name, [{ value: 'not JSON' }])
    const file = path.join(connect.folder, `${name}.txt`)
    await connect.put(name, { 'connector.class': 'FileStreamSink', topics: name, file, ...config })
  }

  it(
    'answers the recorded requests with the status codes and shapes of Kafka Connect',
    skipUnless(CASES !== undefined && POSTGRES_BIN !== null, 'needs LOUPE_CONNECT_CASES and PostgreSQL'),
    async ({ onTestFinished }) => {
      const postgres = await startPostgres()
      onTestFinished(() => postgres.stop())
      await postgres.query('CREATE DATABASE shop')
      fs.writeFileSync(path.join(connect.folder, 'in.txt'), 'one\ntwo\nthree\n')
      fs.writeFileSync(path.join(connect.folder, 'db.properties'), `password=${POSTGRES_PASSWORD}`)
      const exchanges: Exchange[] = fs
        .readFileSync(path.join(CASES ?? '', 'rest.jsonl'), 'utf8')
        .replaceAll('/data/', `${connect.folder}/`)
        .replaceAll('"db.example"', '"127.0.0.1"')
        .replaceAll('"5432"', `"${postgres.port}"`)
        .replace('"lsn_events_processed":1,', '') // only in an offset inside a transaction
        // Debezium reports every failed connection at the host name. Loupe names the setting that is wrong.
        .replace(
          /"database.hostname"(?=,"value":null,"recommended_values":\[\],"errors":\["Error while)/,
          '"database.dbname"',
        )
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line))
      /** What happened before an exchange, but was not recorded. */
      const preparations: Readonly<Record<string, (exchange: Exchange) => Promise<unknown>>> = {
        'config with a secret reference': ({ response }) => connect.put('shop', Object(response)),
        'alter sink offsets': () => connect.call('PUT /connectors/out/stop'),
        'failed task: not JSON': () => createFailingSink('fails'),
        'failed task: JSON without schema': () => createFailingSink('fails2'),
        'failed task: dead letter topic with the default replication factor on one broker': () =>
          createFailingSink('dlq', { 'errors.deadletterqueue.topic.name': 'letters' }),
      }
      for (const exchange of exchanges) {
        await preparations[exchange.name]?.(exchange)
        const compare = () => findDifferences(connect.cluster.connect ?? '', exchange)
        if (exchange.method === 'GET')
          await expect.poll(compare, { ...SOON, message: exchange.name }).toEqual([])
        else expect.soft(await compare(), exchange.name).toEqual([])
      }
    },
  )

  it('leaves lines out of the log of a task below the level of its package', async () => {
    const setLevel = (logger: string, level: string) =>
      connect.call(`PUT /admin/loggers/${logger}`, { level })
    const failOnce = async (name: string) => {
      await createFailingSink(name)
      await expect.poll(async () => (await connect.task(name))?.state, SOON).toBe('FAILED')
      const tasks: { connector: string; log: unknown[] }[] = (await connect.call('GET /loupe/tasks')).body
      return tasks.find(({ connector }) => connector === name)?.log
    }
    expect((await setLevel('org.apache', 'LOUD')).status).toBe(400)
    await setLevel('org.apache.kafka', 'off')
    expect(await failOnce('quiet')).toEqual([])
    expect((await setLevel('org', 'ERROR')).body).toEqual(['org', 'org.apache.kafka'])
    expect(await failOnce('logged')).toHaveLength(1)
  })
})

async function findDifferences(url: string, exchange: Exchange): Promise<string[]> {
  const { name, method, request, requestType = 'application/json' } = exchange
  const response = await fetch(url + exchange.path, {
    method,
    headers: { 'content-type': requestType },
    ...(request === undefined
      ? {}
      : { body: typeof request === 'string' ? request : JSON.stringify(request) }),
  })
  const text = await response.text()
  const status = OWN_STATUSES[name] ?? exchange.status
  if (response.status !== status) return [`status ${response.status}, not ${status}: ${text.slice(0, 300)}`]
  if (status !== exchange.status) return []
  const location = exchange.location === undefined ? null : url + new URL(exchange.location).pathname
  if (response.headers.get('location') !== location) return [`location ${response.headers.get('location')}`]
  const actual = JSON.parse(text || 'null')
  // The recording has more connectors.
  const expected = exchange.path.includes('expand=')
    ? Object.fromEntries(Object.entries(Object(exchange.response)).filter(([key]) => key in actual))
    : exchange.response
  return [
    ...compareShapes(expected, actual, ''),
    ...compareShapes(
      { rejected: listRejectedSettings(expected) },
      { rejected: listRejectedSettings(actual) },
      '',
    ),
  ]
}

/** Returns the settings that have errors in the answer to a validation. */
function listRejectedSettings(answer: unknown): string {
  const settings: { value: { name: string; errors: string[] } }[] = Object(answer).configs ?? []
  return settings
    .flatMap(({ value }) => (value.errors.length > 0 ? value.name : []))
    .toSorted()
    .join()
}

/** Each field of Java must exist with the same type. Each item of a list must have the shape of one of Java's items. */
function compareShapes(expected: unknown, actual: unknown, place: string): string[] {
  const describeValues = () => [`${place}: ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`]
  if (EXACT_FIELDS.has(place.split('/').at(-1) ?? '')) return actual === expected ? [] : describeValues()
  if (actual === undefined) return describeValues()
  if (expected === null || (actual === null && typeof expected === 'string')) return []
  if (typeof actual !== typeof expected || Array.isArray(actual) !== Array.isArray(expected))
    return describeValues()
  if (Array.isArray(expected) && Array.isArray(actual)) {
    if (expected.length === 0) return []
    // The recording omits the settings without errors.
    if (actual.length === 0) return place.startsWith('/configs/') ? [] : describeValues()
    return actual.flatMap((item, index) => {
      const results = expected.map((other) => compareShapes(other, item, `${place}/${index}`))
      return results.toSorted((left, right) => left.length - right.length)[0] ?? []
    })
  }
  if (typeof expected !== 'object') return []
  return Object.entries(expected).flatMap(([key, value]) =>
    compareShapes(value, Object(actual)[key], `${place}/${key}`),
  )
}
