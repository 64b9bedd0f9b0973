import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from '../testing/command-fixture.ts'

const GUIDE = fs.readFileSync(path.join(import.meta.dirname, '../../docs/guides/config-as-code.md'), 'utf8')
const EXAMPLE = /```yaml\r?\n(.*?)```/s.exec(GUIDE)?.[1] ?? ''

const loupe = createCommandFixture()
let cluster: ReturnType<typeof loupe.start>
const run = (line: string, input?: string) => loupe.call(line.split(' '), input)
const resource = (kind: string, name: string, spec: object) =>
  `---\n${JSON.stringify({ apiVersion: kind === 'Schema' ? 'loupe/v1' : 'kafka.strimzi.io/v1beta2', kind, metadata: { name }, spec })}\n`

async function listActions(line: string, input: string): Promise<string[]> {
  const { status, stdout, stderr } = await run(`${line} --format json`, input)
  expect(status, stderr + stdout).toBe(0)
  return JSON.parse(stdout).map(({ action, object }: Record<string, string>) => `${action} ${object}`)
}

beforeAll(async () => {
  cluster = loupe.start([
    'cluster',
    '--brokers=1',
    '--port=0',
    '--security=sasl_plaintext',
    '--no-rest-proxy',
  ])
  await vi.waitFor(() => expect(cluster.output.stdout).toContain('bootstrap'), 60_000)
})
afterAll(async () => {
  cluster.child.kill()
  await cluster.result
  loupe.remove()
})

it('applies the example of the guide, after which neither it nor an export shows a change', async () => {
  expect(await run('plan - --exit-code', EXAMPLE)).toMatchObject({ status: 4 })
  expect(await run('apply - --yes', EXAMPLE)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Set LOUPE_SECRET_BILLING_PASSWORD'),
  })
  expect(await listActions('apply - --yes --new-passwords new.env', EXAMPLE)).toEqual([
    'Create topic orders',
    'Change compatibility orders-value',
    'Register schema orders-value',
    'Add user billing',
    'Create ACL User:billing',
    'Create ACL User:billing',
    'Set quota user billing',
    'Create connector heartbeats',
  ])
  expect(fs.readFileSync(path.join(loupe.dataDirectory, 'new.env'), 'utf8')).toMatch(
    /BILLING_PASSWORD=\S{32}/,
  )
  expect(await listActions('plan - --exit-code', EXAMPLE)).toEqual([])
  const { stdout } = await run('export-config')
  expect(stdout.match(/^kind: /gm)?.length).toBeGreaterThanOrEqual(4)
  const scopes = '--prune topic:* --prune user:* --prune schema:* --prune connector:*'
  expect(await listActions(`plan - --exit-code ${scopes}`, stdout)).toEqual([])
})

it('never exports the password of a connector, and keeps it when another setting changes', async () => {
  const text = EXAMPLE.replace('alias: west', 'alias: west\n    source.cluster.ssl.key.password: hunter22')
  const applied = await run('apply - --yes', text)
  expect(applied).toMatchObject({ status: 0, stderr: expect.stringContaining('in plain text') })
  const { stdout } = await run('export-config --only connector:*')
  expect(applied.stdout + applied.stderr + stdout).not.toContain('hunter22')
  expect(await listActions('apply - --yes', stdout.replace('east', 'north'))).toEqual([
    'Change connector heartbeats',
  ])
  expect(await listActions('plan -', text.replace('east', 'north'))).toEqual([])
})

it('registers referenced schemas first, also when both subjects change', async () => {
  const schemas = (extraFields: readonly object[]) =>
    resource('Schema', 'price', {
      references: [{ name: 'Money', subject: 'money' }],
      schema: JSON.stringify({ type: 'record', name: 'Price', fields: [{ name: 'net', type: 'Money' }] }),
    }) +
    resource('Schema', 'money', {
      schema: JSON.stringify({ type: 'record', name: 'Money', fields: extraFields }),
    })
  const second = schemas([{ name: 'cents', type: 'long', default: 0 }])
  for (const text of [schemas([]), second])
    expect(await listActions('apply - --yes', text)).toEqual([
      'Register schema money',
      'Register schema price',
    ])
  expect(await listActions('plan -', second)).toEqual([])
  // The change of `money` alone is compatible.
  const { status, stderr } = await run(
    'plan -',
    schemas([{ name: 'units', type: 'long', default: 0 }]).replace('net', 'gross'),
  )
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/violates the subject's compatibility level.*gross/),
  ])
})

it('names the line of what the cluster refuses, and the command for other replicas', async () => {
  const text = EXAMPLE.replace('partitions: 3', 'partitions: 2\n  replicas: 2').replace(
    'retention.ms',
    'retension.ms',
  )
  const { status, stderr } = await run('apply - --yes', text.replace('"long"', '"lung"'))
  expect(status).toBe(1)
  expect(stderr).toMatch(/stdin:6: orders has 3 partitions/)
  expect(stderr).toMatch(/stdin:7: .*loupe balancer replication-factor 2 orders/)
  expect(stderr).toMatch(/stdin:9: .*Did you mean retention\.ms\?/)
  expect(stderr).toMatch(/stdin:17: .*orders-value.* not valid/)
})

it('deletes only what is in a scope', async () => {
  await listActions(
    'apply - --yes',
    resource('KafkaTopic', 'orders.old', {}) + resource('KafkaTopic', 'other', {}),
  )
  const text = resource('KafkaTopic', 'orders', {})
  expect(await run('apply - --prune orders', text)).toMatchObject({ status: 2 })
  expect(await run('apply - --yes --prune topic:*', '# empty')).toMatchObject({ status: 1 })
  const scopes = '--prune topic:orders* --prune user:bill* --prune schema:* --prune connector:heart*'
  expect(await listActions(`apply - --yes ${scopes}`, text)).toEqual([
    'Reset config orders',
    'Delete connector heartbeats',
    ...Array.from({ length: 3 }, () => expect.stringMatching(/^Delete (subject|schema)/)),
    'Delete ACL User:billing',
    'Delete ACL User:billing',
    'Remove quota user billing',
    'Delete user billing',
    'Delete topic orders.old',
  ])
})

it('takes back all that a partly failed apply has changed', async () => {
  const before = (await run('export-config')).stdout
  const text = EXAMPLE + resource('KafkaTopic', 'a', {}) + resource('KafkaTopic', 'b', {})
  const broken = resource('KafkaConnector', 'broken', { class: 'Missing' })
  const { stderr } = await run('apply - --yes --new-passwords more.env', text + broken)
  expect(stderr).toContain('loupe undo --last 10')
  expect(await listActions('undo --last 10 --yes', '')).toHaveLength(10)
  expect((await run('export-config')).stdout).toBe(before)
  // An undo would hit an earlier change.
  expect((await run('apply - --yes', broken)).stderr).toContain('Apply again to continue.')
})

it('undoes a change that happens to restore an earlier value', async () => {
  const withConfig = resource('KafkaTopic', 'other', { config: { 'retention.ms': 7_000_000 } })
  await listActions('apply - --yes', withConfig)
  await listActions('apply - --yes', resource('KafkaTopic', 'other', {}))
  expect(await listActions('undo --yes', '')).toEqual(['Change config other'])
  expect(await listActions('undo --yes', '')).toEqual(['Reset config other'])
})

it('saves a connection with the login of a secured Connect cluster', async () => {
  const { clientProperties, connect } = JSON.parse(cluster.output.stdout)
  const password = /password="(.*?)"/.exec(fs.readFileSync(clientProperties, 'utf8'))?.[1]
  Object.assign(loupe.env, { LOUPE_CONNECT_USERNAME: 'admin', LOUPE_CONNECT_PASSWORD: password })
  await loupe.call([
    'connections',
    'add',
    'ci',
    '--command-config',
    clientProperties,
    '--connect-url',
    connect,
  ])
  expect(await run('export-config --only connector:* -c ci')).toMatchObject({ status: 0 })
})

it('names the groups that have not read what a shorter retention deletes', async () => {
  await run('topics create clicks --partitions 1 --yes')
  await run('produce clicks --yes', 'a\nb\n')
  await run('groups reset behind --topic clicks --to earliest --yes')
  await run('groups reset done --topic clicks --to latest --yes')
  const { stderr } = await run('topics alter clicks --config retention.ms=1 --dry-run')
  expect(stderr).toMatch(/2 of 2 records.* read by behind\./)
})

it('names a group without a commit in a partition that a shorter retention empties', async () => {
  await run('topics create views --partitions 2 --yes')
  await run('produce views --partition 1 --yes', 'a\n')
  await run('groups reset stuck --topic views:0 --to latest --yes')
  await run('groups reset finished --topic views --to latest --yes')
  const { stderr } = await run('topics alter views --config retention.ms=1 --dry-run')
  expect(stderr).toContain('no committed offset for stuck.')
  expect(stderr).not.toContain('read by')
})

it('says that a port which closes the connection can require a login', async () => {
  const secured = await startTestCluster({ brokers: 1, security: 'sasl_plaintext' })
  onTestFinished(() => secured.stop())
  expect((await run(`topics list --bootstrap ${secured.bootstrap}`)).stderr).toContain('requires a login')
})

it('warns that an exported connector has a setting which Java ignores', async () => {
  const config = { 'kafka.topic': 'made-up', quickstart: 'users', 'key.converter.schemas.enable': false }
  await run('apply - --yes', resource('KafkaConnector', 'made-up', { class: 'DatagenConnector', config }))
  expect((await run('export-config --only connector:made-up')).stderr).toContain('made-up: On Java')
})

it('completes new connectors from the objects of the same files, and keeps their settings', async () => {
  const server = http
    .createServer((_, reply) => reply.end('{"version":{"number":"3.5.0"}}'))
    .listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo // it listens on TCP
  const sink = (name: string, topics: string) =>
    resource('KafkaConnector', name, {
      class: 'io.aiven.kafka.connect.opensearch.OpensearchSinkConnector',
      state: 'stopped',
      config: { topics, 'connection.url': `http://127.0.0.1:${port}` },
    })
  const text =
    resource('KafkaTopic', 'prices', { config: { 'cleanup.policy': 'compact' } }) + sink('prices', 'prices')
  expect(await listActions('apply - --yes', text)).toEqual(['Create topic prices', 'Create connector prices'])
  expect((await run('export-config --only connector:prices')).stdout).toContain(
    'behavior.on.null.values: delete',
  )
  expect(await listActions('plan - --exit-code', text)).toEqual([])
  expect(await listActions('apply - --yes', sink('prices', 'prices,other'))).toEqual([
    'Change connector prices',
  ])
  expect((await run('export-config --only connector:prices')).stdout).toContain(
    'behavior.on.null.values: delete',
  )
})

it('asks about the offsets of a deleted connector, and starts over', async () => {
  const config = { 'kafka.topic': 'thrice', quickstart: 'users', iterations: 3, 'max.interval': 1 }
  const text = resource('KafkaConnector', 'thrice', { class: 'DatagenConnector', config })
  const countRecords = async () =>
    (await run('consume thrice --format json')).stdout.trim().split('\n').length
  await listActions('apply - --yes', text)
  await expect.poll(countRecords, { timeout: WAIT_TIMEOUT_MS }).toBe(3)
  await run('connectors delete thrice --yes')
  const refused = await run('apply - --yes', text)
  expect(refused.status).toBe(3)
  expect(refused.stderr).toMatch(/thrice.*--offsets continue.*--offsets start-over/s)
  expect((await run('plan - --offsets start-over', text)).stdout).toMatch(/offsets .* discarded/)
  expect(await listActions('apply - --yes --offsets start-over', text)).toEqual(['Create connector thrice'])
  await expect.poll(countRecords, { timeout: WAIT_TIMEOUT_MS }).toBe(6)
  expect(await listActions('apply - --yes --offsets start-over', text)).toEqual([])
})
