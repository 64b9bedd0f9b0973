/**
 * Puts a canary into each place for a secret and into masked fields, calls everything that reads, and looks for the
 * canaries. Then it tries every change on a read-only connection. The lists come from the definitions of the methods,
 * commands and tools, and a call that fails is named here, so that it cannot pass by returning nothing.
 */

import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { text as readBody } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { describeError, type Logger, silentLogger } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import { createTopic, readContents } from '#broker/ecosystem/connect/testing/mirror-fixture'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { NO_CONNECTION_SECURITY, SecretName } from '#contract/app/connections'
import { TopicSource } from '#contract/kafka/copy'
import { ScanInput } from '#contract/kafka/messages'
import { MirrorSpec } from '#contract/kafka/mirror'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { TOOLS } from '../../electron/cli/mcp/server.ts'
import {
  AUDIT,
  createSampleValues,
  PLUGIN,
  RENAME,
  SCHEMA,
  SELECT,
  SINK,
  toSecretConfig,
  YAML,
} from '../../electron/testing/canary-inputs.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import {
  JAVA_STATUS,
  listFailingConnectors,
  TALKATIVE_PLUGIN,
} from '../../electron/testing/failing-connectors.ts'
import { ALL_COMMANDS, METHODS } from '../../electron/testing/list-outputs.ts'
import plainSamples from '../../electron/testing/plain-samples/samples.json' with { type: 'json' }
import { sampleInput } from '../../electron/testing/sample-input.ts'
import type { App } from '../../electron/wiring/create-app.ts'

vi.setConfig({ testTimeout: 10 * WAIT_TIMEOUT_MS, hookTimeout: 4 * WAIT_TIMEOUT_MS })

/** `stored` is in the secret store, `plain` in the config of a worker, and `masked` in a record. Also in Base64. */
const CANARY = /canary_[a-z]+_\w+|Y2FuYXJ5|NhbmFyeV|jYW5hcnl/gi
const STORED_CANARY = /canary_stored_\w+/g

const fixture = createCommandFixture()
const inFolder = (...names: string[]) => path.join(fixture.dataDirectory, ...names)
const lifetime = new AbortController()
const logLines: string[] = []
const webServer = http.createServer(async (request, response) =>
  request.url === '/echo'
    ? response.writeHead(400).end(`Bad: ${(await readBody(request)).replaceAll('"', '')}`)
    : response.end('kafka_server_replicamanager_leadercount 1\n'),
)
const script = (text: string) => ({ text, start: 0, end: text.length, startAt: 'earliest' })
const readField = (result: string, name: string) => new RegExp(`"${name}":"([^"]+)`).exec(result)?.[1] ?? ''

const values = createSampleValues()
let app: App
let client: KafkaClient
let frozenId: string
let failingNames: string[]

/** Returns the result as JSON. A stream stays open, and is read until it ends or its items match `until`. */
async function call(name: string, input: object = {}, until?: RegExp): Promise<string> {
  const { area = '', method = '', definition } = METHODS.find((each) => each.name === name) ?? {}
  const parsed = definition?.input.safeParse({ ...sampleInput(definition.input, values), ...input })
  if (parsed?.success !== true) return `INVALID ${parsed?.error.message}`
  const items: unknown[] = []
  try {
    const result = await Reflect.get(app.services, area)[method](parsed.data, { signal: lifetime.signal })
    if (definition?.kind !== 'stream') return JSON.stringify(result)
    const iterator: AsyncIterator<unknown> = result[Symbol.asyncIterator]()
    for (let next = await iterator.next(); !next.done; next = await iterator.next())
      if (items.push(next.value) && until?.test(JSON.stringify(next.value))) break
    return JSON.stringify(items)
  } catch (error) {
    return `FAILED ${describeError(error)} ${JSON.stringify(items)}`
  }
}

async function prepare(...args: Parameters<typeof call>): Promise<string> {
  const result = await call(...args)
  expect(result).not.toMatch(/^(FAILED|INVALID)|"(error|problem)":["{]/)
  return result
}

async function callTool(name: string, input: object = {}): Promise<string> {
  const tool = TOOLS.find((each) => each.name === name)
  const backend = await openBackend(fixture.dataDirectory, 'read')
  try {
    const context = { backend, clusters: new ScratchClusters(), signal: lifetime.signal }
    return JSON.stringify(
      await tool?.run(
        tool.input.parse({
          ...sampleInput(tool.input, { ...values, schema: '"string"', to: 'earliest' }),
          ...input,
        }),
        context,
      ),
    )
  } catch (error) {
    return `FAILED ${describeError(error)}`
  } finally {
    await backend.close()
  }
}

/** `lines` has the arguments of the commands whose placeholders are not in `values`. */
async function runCommands(
  commands: typeof ALL_COMMANDS,
  lines: Readonly<Record<string, readonly string[]>>,
  connection: string,
) {
  const results: Record<string, string> = {}
  for (const { name, usage, flags } of commands) {
    const args =
      lines[name] ??
      [...usage.matchAll(/<(\w+)/g)].map(([, key = '']) => (key in values ? String(values[key]) : '1'))
    const options = [
      ...('connection' in flags ? ['-c', connection] : []),
      ...('yes' in flags ? ['--yes'] : []),
    ]
    const { status, stdout, stderr } = await fixture.call([...name.split(' '), ...args, ...options], 'a line')
    results[name] = `${status === 0 ? '' : 'FAILED '}${stderr}${stdout}`
  }
  return results
}

function expectNoCanary(results: Readonly<Record<string, string>>, pattern = CANARY): void {
  expect
    .soft(
      Object.entries(results).flatMap(([name, text]) =>
        [...new Set(text.match(pattern))].map((found) => `${name}: ${found}`),
      ),
    )
    .toEqual([])
}

/** Expects that only the named results pass the test, each for the given reason. */
function expectOnly(
  results: Readonly<Record<string, string>>,
  pattern: RegExp,
  reasons: Readonly<Record<string, string>>,
): void {
  const found = Object.entries(results).flatMap(([name, text]) =>
    pattern.test(text) ? [[name, text.replaceAll(/\s+/g, ' ').slice(0, 300)]] : [],
  )
  expect
    .soft(Object.fromEntries(found))
    .toEqual(
      Object.fromEntries(
        Object.entries(reasons).map(([name, reason]) => [name, expect.stringContaining(reason)]),
      ),
    )
}

beforeAll(async () => {
  const log = (...parts: unknown[]) => void logLines.push(JSON.stringify(parts))
  const logger: Logger = {
    ...silentLogger,
    debug: log,
    info: log,
    warn: log,
    error: log,
    child: () => logger,
  }
  fs.mkdirSync(inFolder('connect', 'plugins'), { recursive: true })
  fs.mkdirSync(inFolder('exports'))
  const files = {
    'connect/plugins/vault.mjs': PLUGIN,
    'connect/plugins/talker.mjs': TALKATIVE_PLUGIN,
    'bad.csv': 'timestamp,value\ncanary_masked_cell,1\n',
    'sink.json': JSON.stringify(SINK),
    'a.avsc': '"string"',
    'a.yaml': YAML,
    'a.csv': 'a,b\n1,2\n',
  }
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(inFolder(name), text)
  app = await fixture.startApp(logger)
  await app.startLocalCluster()
  const profiles = await prepare('connections.list')
  const bootstrapServers = readField(profiles, 'bootstrapServers')
  client = new KafkaClient({ bootstrapServers: [bootstrapServers], clientId: 'test', runtime: systemRuntime })
  await createTopic(client, 'cards')
  await client.producer().send({
    topic: 'cards',
    key: Buffer.from('k'),
    value: Buffer.from(
      '{"id":"visible","iban":"canary_masked_field","payer":{"iban":"canary_masked_nested"}}',
    ),
    headers: [{ key: 'authorization', value: Buffer.from('canary_masked_header') }],
  })
  await client.admin.alterGroupOffsets('readers', [{ topic: 'cards', partition: 0, offset: 0 }])
  const connectUrls = readField(await prepare('connect.list'), 'url')
  const secrets = Object.fromEntries(SecretName.options.map((name) => [name, `canary_stored_${name}`]))
  const security = { ...NO_CONNECTION_SECURITY, connectUrls, connectUsername: 'u', registryUsername: 'u' }
  const profile = {
    name: 'Frozen',
    guard: 'readOnly',
    bootstrapServers,
    schemaRegistry: readField(profiles, 'schemaRegistry'),
    security,
    secrets,
  }
  frozenId = readField(await prepare('connections.save', profile), 'id')
  await prepare('settings.update', {
    isMasking: true,
    assistantAccess: { local: 'read', [frozenId]: 'change' },
  })
  await fetch(`${connectUrls}/connectors/plain/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(toSecretConfig('plain')),
  })
  const changes = [
    { type: 'saveConnector', connector: 'stored', config: toSecretConfig('stored') },
    { type: 'setPassword', user: 'reader', mechanism: 'SCRAM-SHA-512', password: 'canary_stored_scram' },
    { type: 'registerSchema', subject: 'notes', schema: SCHEMA },
  ]
  await prepare('changes.apply', { changes: changes.map((change) => ({ change })) })
  await call('changes.stage', {
    changes: [...changes, { type: 'saveConnector', connector: 'plain', config: SINK }],
  })
  await once(webServer.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${z.object({ port: z.number() }).parse(webServer.address()).port}`
  const failing = Object.entries(listFailingConnectors(`${url}/echo`))
  failingNames = failing.map(([name]) => name)
  await prepare('changes.apply', {
    changes: failing.map(([connector, config]) => ({ change: { type: 'saveConnector', connector, config } })),
  })
  await createTopic(client, 'java-status')
  await client.producer().send({ topic: 'java-status', key: null, value: Buffer.from(JAVA_STATUS) })
  await prepare('metrics.setWebhook', { url: `${url}/canary_stored_webhook` })
  await prepare(
    'ksql.execute',
    script(`
    CREATE STREAM cards (k STRING KEY, id STRING, iban STRING, payer STRUCT<iban STRING>, h ARRAY<STRUCT<key STRING, value BYTES>> HEADERS)
      WITH (KAFKA_TOPIC='cards', VALUE_FORMAT='JSON');
    CREATE STREAM moved AS SELECT k, LCASE(iban) AS account, CAST(iban AS INT) AS n FROM cards;
    CREATE TABLE totals AS SELECT account AS who, COUNT(*) AS total FROM moved GROUP BY account;`),
  )
  await vi.waitUntil(async () => (await readContents(client, 'TOTALS')).length > 0, WAIT_TIMEOUT_MS)
  await vi.waitUntil(async () => (await call('connect.describe')).includes('Refused: '), WAIT_TIMEOUT_MS)
  for (const connector of failingNames)
    await vi.waitUntil(
      async () => /"FAILED"|Skipped\./.test(await call('connect.describe', { connector })),
      WAIT_TIMEOUT_MS,
    )
  Object.assign(values, {
    bootstrapServers,
    changes,
    queryId: /CTAS_\w+/.exec(await call('ksql.catalog'))?.[0],
  })
})

afterAll(async () => {
  lifetime.abort()
  webServer.close()
  await client.close()
  await app.dispose()
  fixture.remove()
})

it('shows no canary in any query or stream', async () => {
  const dryRun = { text: `${SELECT};`, recordCount: 10 }
  const runId = readField(await call('streamDebug.dryRun', dryRun, /"ready"/), 'runId')
  Object.assign(values, { runId: readField(await prepare('sql.run'), 'id'), schemaKey: 1 })
  const copy = {
    source: sampleInput(TopicSource, values),
    rules: [{ action: 'script', source: 'value.moved = value.iban' }],
  }
  const exported = await prepare('copy.export', {
    ...copy,
    target: { type: 'file', format: 'ndjson', path: inFolder('exports') },
  })
  await prepare('copy.watch', {}, /"state":"(done|failed)"/)
  await prepare('messages.export', {
    scan: { ...sampleInput(ScanInput, values), topics: [{ topic: 'cards' }] },
    folder: inFolder('exports'),
  })
  await prepare('sql.export', { format: 'csv', file: inFolder('exports', 'result.csv') })
  await prepare('connections.export', { folder: inFolder('exports'), passphrase: 'a long passphrase' })
  const range = { record: { topic: 'cards', partition: 0, offset: 0 } }
  const planCopy = async () => ({ planId: readField(await prepare('exactCopy.plan', range), 'id') })
  const file = { path: inFolder('exports', 'cards.loupe'), overwrites: false }
  const jobId = readField(await prepare('exactCopy.start', { ...(await planCopy()), file }), 'jobId')
  await vi.waitFor(() => prepare('exactCopy.result', { jobId }), WAIT_TIMEOUT_MS)
  const store = /"stores":\[\{"name":"([^"]+)/.exec(await call('streamDebug.query'))?.[1]
  const select = script(`${SELECT} LIMIT 1;`)
  const source = await startTestCluster({ brokers: 1, profile: 'fast' })
  onTestFinished(() => source.stop())
  const sourceId = readField(
    await prepare('connections.save', { name: 'Source', bootstrapServers: source.bootstrap }),
    'id',
  )
  const settings = 'source.cluster.basic.auth.user.info=u:canary_stored_mirror'
  const spec = {
    ...sampleInput(MirrorSpec, values),
    name: 'm',
    sourceId,
    sourceAlias: 'a',
    topics: '',
    readsSourceOnly: true,
    settings,
  }
  const mirror = { connector: readField(await call('mirror.create', spec), 'connector') }
  onTestFinished(async () => {
    await prepare('connections.remove', { connectionId: sourceId })
  })
  const inputs: Record<string, object> = {
    'access.hidden': { subjects: ['topics'] },
    'mirror.plan': { spec },
    ...Object.fromEntries(
      ['describe', 'status', 'verify', 'drill'].map((name) => [`mirror.${name}`, mirror]),
    ),
    'connections.test': { id: frozenId },
    'connections.discover': { kubeconfig: inFolder('no-kubeconfig'), context: '', namespace: '' },
    'copy.plan': {
      ...copy,
      allow: ['unmasked'],
      target: { type: 'topic', connectionId: 'local', topic: 'fresh' },
    },
    'copy.get': { id: readField(exported, 'id') },
    'metrics.names': { metric: 'event_loop_delay' },
    'schemas.subjectOf': { part: 'value' },
    'schemas.compare': { from: 1, to: 1 },
    'copy.schema': { id: 1 },
    'exactCopy.plan': range,
    'exactCopy.preview': await planCopy(),
    'exactCopy.result': { jobId },
    'exactCopy.describe': file,
    'flow.trace': { value: 'k' },
    'audit.run': AUDIT,
    'audit.learn': { ...AUDIT, graceMs: 0 },
    'ksql.read': select,
    'ksql.check': select,
    'ksql.translate': select,
    'streamDebug.dryRun': dryRun,
    'streamDebug.state': { subject: { queryId: values['queryId'] }, store },
    'streamDebug.item': { runId, index: 1 },
    'streamDebug.test': { runId, index: 1 },
    'configFiles.compare': { sourceId: frozenId },
    'configFiles.open': { path: inFolder('a.yaml') },
    'configFiles.plan': {
      files: [{ name: 'a.yaml', text: YAML }],
      prune: [{ kind: 'connector', pattern: '*' }],
    },
    'producing.readDescriptorSet': { base64: plainSamples.descriptorSet },
    'connect.readConfig': { text: JSON.stringify(SINK) },
  }
  const results: Record<string, string> = {}
  for (const { name } of METHODS.filter(({ definition }) => definition.kind !== 'mutation')) {
    const isEndless = /\.(watch\w*|logs|map|events|waiting|plan|traffic)$/.test(name)
    results[name] = await call(name, inputs[name], isEndless ? /./ : /"type":"ready"/)
  }
  const failures: Record<string, string> = {}
  for (const { name } of METHODS.filter(
    ({ area, definition }) => area === 'connect' && definition.kind === 'query',
  ))
    for (const connector of failingNames) failures[`${name} ${connector}`] = await call(name, { connector })
  const rules = [{ action: 'script', source: 'throw new RangeError(value.iban)' }]
  const target = { type: 'file', format: 'ndjson', path: inFolder() }
  const ruleId = readField(await prepare('copy.export', { ...copy, rules, target }), 'id')
  await vi.waitFor(async () => {
    failures['rule'] = await call('copy.get', { id: ruleId })
    expect(failures['rule']).toContain('The function failed')
  }, WAIT_TIMEOUT_MS)
  expectNoCanary({ ...results, ...failures })
  expect(failures['connect.describe cast']).toContain('[hidden by masking] in iban cannot be cast to int32')
  expectOnly(results, /^(FAILED|INVALID)/, {
    'localCluster.adminPassword': 'not secured',
    'groups.assignments': 'not a member',
    'producing.describeSchema': 'not found',
    'metrics.searchMBeans': 'no metrics endpoint',
    'metrics.readMBean': 'no metrics endpoint',
    'ksql.jobs': 'no ksqlDB server',
    'streamDebug.miss': 'no longer kept',
    'sql.planProduce': 'masked values',
    'acls.matrix': 'no authorizer',
    'acls.checkAccess': 'no authorizer',
  })
  for (const name of [
    'messages.scan',
    'messages.get',
    'sql.rows',
    'ksql.read',
    'streamDebug.item',
    'connect.preview',
    'copy.plan',
  ])
    expect.soft(results[name], name).toContain('visible')
})

it('shows no canary to an assistant, and lets no filter find one', async () => {
  await prepare('settings.update', { isMasking: false })
  onTestFinished(async () => {
    await prepare('settings.update', { isMasking: true })
  })
  expect(await call('messages.get')).toContain('canary_masked_field')
  const results: Record<string, string> = {}
  const inputs: Record<string, object> = {
    preview_connector: { settings: RENAME },
    audit_topics: AUDIT,
    explain_group_lag: { seconds: 1 },
    trace_key: { value: 'visible', topics: ['cards'] },
  }
  for (const { name } of TOOLS.filter(({ effect }) => effect === 'read'))
    results[name] = await callTool(name, inputs[name])
  for (const connector of failingNames)
    results[connector] = await callTool('explain_connector', { connector })
  for (const topic of ['cards.dlq', 'connect-status', 'java-status'])
    results[topic] = await callTool('search_records', { topic })
  expect(await call('connect.describe', { connector: 'web' })).toContain('canary_masked_field')
  expect(results['java-status']).toMatch(/Tolerance exceeded.*PSQLException: \[hidden by masking/)
  expect(results['cards.dlq']).toContain('cannot be cast to int8')
  expect(results['trace_key']).toContain('cards')
  expectNoCanary(results)
  expectOnly(results, /^FAILED/, { list_acls: 'no authorizer' })
  const search = (filter: string) => callTool('search_records', { filters: [filter] })
  expect(await search('id = visible')).toContain('visible')
  for (const filter of ['canary', 'iban ~ ^can', 'header authorization ~ ^can'])
    expect(await search(filter)).toContain('"records":[]')
  // Where an assistant may write, it could compare the placeholder of a guess.
  const { assistantAccess } = JSON.parse(await prepare('settings.get'))
  await prepare('settings.update', { assistantAccess: { ...assistantAccess, local: 'change' } })
  const queries = ['SELECT iban FROM cards', 'SELECT count(DISTINCT iban) FROM cards']
  const answers = await Promise.all(queries.map((query) => callTool('run_sql', { query })))
  await prepare('settings.update', { assistantAccess })
  expect(answers).toEqual([expect.stringContaining('["••••"]'), expect.stringMatching(/^FAILED.*a guess/)])
  // A record does not tell the types of its plugin.
  expect(
    new Set((await callTool('search_records', { topic: 'connect-configs', limit: 100 })).match(CANARY)),
  ).toEqual(new Set(['canary_plain_type']))
})

it('shows no canary in any reading command', async () => {
  const others = [
    'app',
    'cluster',
    'run',
    'local-clusters create',
    'mcp',
    'completion',
    'ksql test',
    'ksql serve',
    'connections add',
    'connectors add-plugin',
    'connectors remove-plugin',
  ]
  const commands = ALL_COMMANDS.filter(
    ({ name, flags }) =>
      ['ksql run', 'import', 'consume'].includes(name) || !('confirm' in flags || others.includes(name)),
  )
  const results = await runCommands(
    commands,
    {
      consume: ['cards'],
      'export-records': ['cards', 'exports/cards.csv'],
      'schemas check': ['notes', 'a.avsc'],
      'connectors describe': ['plain', '--trace'],
      'connectors preview': ['sink.json'],
      'acls check': ['--principal', 'User:reader', '--operation', 'read', '--topic', 'cards'],
      'ksql run': ['SELECT * FROM totals;'],
      'connections test': ['Frozen'],
      audit: '--from cards --to cards.dlq --match iban --grace 0'.split(' '),
      plan: ['a.yaml'],
      import: ['bad.csv', 'cards', '--dry-run'],
      'faults remove': ['all'],
      'clients assign': ['one', '--to', 'other'],
      compare: ['Frozen', 'local'],
    },
    'local',
  )
  expectNoCanary(results)
  expectOnly(results, /^FAILED/, {
    'acls list': 'no authorizer',
    'connections discover': 'Pass --kube-context',
    'balancer check-stop': 'not safe',
    audit: 'had no id',
    health: 'broken',
  })
})

it('writes no canary to the log or an export, and no stored secret to a file or a topic', async () => {
  const readFiles = (folder: string) =>
    Object.fromEntries(
      fs
        .readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && !/(\.tmp|index)$/.test(entry.name))
        .map((entry) => path.join(entry.parentPath, entry.name))
        .map((file) => [file, fs.readFileSync(file, 'latin1')]),
    )
  expectNoCanary({ ...readFiles(inFolder('exports')), log: logLines.join() })
  const contents = readFiles(inFolder())
  for (const topic of (await client.metadata({ fresh: true })).topics.keys())
    contents[topic] = (await readContents(client, topic)).join()
  expectNoCanary(contents, STORED_CANARY)
})

it('changes nothing through a read-only connection', async () => {
  const readCluster = async () => [
    await prepare('configFiles.export'),
    [...(await client.metadata({ fresh: true })).topics.keys()].sort(),
    await readContents(client, 'cards'),
    await client.admin.listGroupOffsets(['readers']),
  ]
  await prepare('changes.apply', {
    changes: [{ change: { type: 'connectorState', connector: 'plain', state: 'STOPPED' } }],
  })
  const before = await readCluster()
  const results: Record<string, string> = {}
  const inputs: Record<string, object> = {
    'mirror.create': { topics: 'cards' },
    'changes.apply': { changes: [{ change: { type: 'deleteTopic', topic: 'cards' } }] },
  }
  for (const { name, definition } of METHODS) {
    // A method with a label changes a cluster, whatever effect it declares.
    const isChange =
      definition.kind === 'mutation' &&
      (definition.effect !== 'local-setting' || definition.label !== undefined)
    if (isChange)
      results[name] = await call(name, { ...inputs[name], connectionId: frozenId, confirmation: 'Frozen' })
  }
  results['ksql.read'] = await call('ksql.read', {
    connectionId: frozenId,
    ...script("CREATE STREAM s (a INT) WITH (KAFKA_TOPIC='fresh', PARTITIONS=1, VALUE_FORMAT='JSON');"),
  })
  for (const { name } of TOOLS.filter(({ effect, name }) => effect !== 'read' && name !== 'start_cluster'))
    results[name] = await callTool(name, { connection: 'Frozen' })
  // The commands that run a service are in `unattended-work.integration.test.ts`. The others that are left out have no
  // plan on this cluster; the mutations that they send are tried above.
  const commands = ALL_COMMANDS.filter(
    ({ name, flags }) =>
      'confirm' in flags &&
      ('connection' in flags || name === 'promote') &&
      !/^(acls|roles|balancer|transactions|local-clusters|snapshots) |^users delete/.test(name),
  )
  Object.assign(
    results,
    await runCommands(
      commands,
      {
        'topics create': ['fresh'],
        'brokers alter': ['1', '--config', 'message.max.bytes=5000000'],
        'users set-password': ['fresh', '--password-file', '-'],
        'quotas alter': ['--user', 'fresh', '--set', 'producer_byte_rate=1'],
        'dead-letters send-back': ['cards', '--to', 'cards'],
        'topics alter': ['cards', '--partitions', '2'],
        consume: ['cards', '--group', 'fresh'],
        copy: ['cards', 'fresh', '--masking-rules'],
        import: ['a.csv', 'cards'],
        'groups reset': ['readers', '--to', 'latest'],
        'schemas register': ['fresh', 'a.avsc'],
        'schemas compatibility': ['notes', 'NONE'],
        'connectors create': ['sink.json'],
        'connectors apply': ['sink.json'],
        'connectors set-offset': ['plain', '{}', '{}'],
        'ksql run': [
          "CREATE STREAM s (a INT) WITH (KAFKA_TOPIC='cards', VALUE_FORMAT='JSON'); DROP STREAM s DELETE TOPIC;",
        ],
        apply: ['a.yaml'],
        'faults add': ['--disconnect'],
        promote: ['local', 'Frozen'],
      },
      'Frozen',
    ),
  )
  expectNoCanary(results)
  expectOnly(results, /^(?!.*(read-only|may only read))/s, {
    stop_cluster: 'not a throw-away cluster',
    promote: 'nothing to promote',
    undo: 'no change to undo',
  })
  expect(await readCluster()).toEqual(before)
})
