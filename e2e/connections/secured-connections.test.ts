/** Tests connections to a secured remote cluster. */

import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import net, { type AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { pipeline } from 'node:stream'
import { UnsecuredJWT } from 'jose'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { describeError } from '#broker/base/logger'
import { parseAddress } from '#broker/client/connection/parse-address'
import type { RegistryClient } from '#broker/client/registry/registry-client'
import { type RunningCluster } from '#broker/launch/start-cluster'
import { createAuthority, createCertificate } from '#broker/security/certificates'
import { systemRuntime } from '#broker/system'
import type { ServiceRequest } from '#broker/system/http/service-client'
import { toAllowAcl } from '#broker/testing/access-table'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import {
  ConnectionInput,
  type ConnectionSecrets,
  type ConnectionSecurity,
  NO_CONNECTION_SECURITY,
} from '#contract/app/connections'
import type { ScanInput } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { TestStep } from '#contract/types/connection-checks'
import { ConnectionId } from '#contract/values'
import { formatKafkaCommand } from '../../electron/engines/cluster/view/cluster-access.ts'
import { openRegistry } from '../../electron/engines/decode/open-registry.ts'
import { buildRegistryEndpoint } from '../../electron/services/connections/client-access.ts'
import { findProtocolMismatch } from '../../electron/services/connections/detect-protocol.ts'
import { createRecordsService } from '../../electron/services/messages/records-service.ts'
import { createConnections } from '../../electron/testing/connections-fixture.ts'
import { REQUIRES_SSHD, setUpSshServer } from '../../electron/testing/ssh-server.ts'

const dataDirectory = createTemporaryFolder()
const connections = createConnections(dataDirectory)
const context = () => ({ signal: new AbortController().signal })
const dataFilePath = (name: string) => path.join(dataDirectory, name)

let cluster: RunningCluster
let clientCredentials: NonNullable<RunningCluster['client']>

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 1,
    security: 'sasl_ssl',
    listeners: [
      { name: 'CERTIFICATE', protocol: 'SSL' },
      { name: 'OPEN', protocol: 'PLAINTEXT' },
    ],
    configs: {
      'ssl.client.auth': 'requested',
      'audit.log.enable': 'true',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
    },
    schemaRegistry: true,
  })
  if (cluster.client === undefined) throw new TypeError('the cluster is secured')
  clientCredentials = cluster.client
  fs.writeFileSync(dataFilePath('ca.pem'), clientCredentials.authority)
})
afterAll(async () => {
  await connections.dispose()
  await cluster.stop()
})

const scramSecurity = (): ConnectionSecurity => ({
  ...NO_CONNECTION_SECURITY,
  protocol: 'SASL_SSL',
  mechanism: 'SCRAM-SHA-512',
  username: clientCredentials.username,
  trustStore: dataFilePath('ca.pem'),
})

async function saveConnection(
  name: string,
  overrides: {
    security: ConnectionSecurity
    secrets: ConnectionSecrets
    bootstrapServers?: string
    schemaRegistry?: string
  },
): Promise<ConnectionId> {
  const savedConnection = await connections.service.save(
    {
      name,
      bootstrapServers: cluster.bootstrap,
      color: 1,
      environment: 'production',
      guard: 'readOnly',
      schemaRegistry: null,
      ...overrides,
    },
    context(),
  )
  return ConnectionId.parse(savedConnection.id)
}

const describeClusterVia = (id: ConnectionId) =>
  connections.client(id).admin.describeCluster({ timeoutMs: 10_000 })

describe('a connection to a secured cluster', () => {
  it.each(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)('works with %s', async (mechanism) => {
    const security = { ...scramSecurity(), mechanism }
    const id = await saveConnection(mechanism, {
      security,
      secrets: { password: clientCredentials.password },
    })
    await expect(describeClusterVia(id)).resolves.toMatchObject({ brokers: [{ brokerId: 1 }] })
  })

  it.each([
    ['as it is, like Java', 'raw', '5µs²'],
    ['in normalised form, like earlier versions', 'normalised', '5µs²'.normalize('NFKC')],
  ])('works with a SCRAM password that was stored %s', async (_name, user, storedPassword) => {
    const adminId = await saveConnection(`admin for ${user}`, {
      security: scramSecurity(),
      secrets: { password: clientCredentials.password },
    })
    const { admin } = connections.client(adminId)
    await admin.setScramPassword({ user, mechanism: 'SCRAM-SHA-512', password: storedPassword })
    await expect.poll(async () => (await admin.listScramUsers()).map(({ name }) => name)).toContain(user)
    const logIn = async (password: string) => {
      const id = await saveConnection(`${user} ${password}`, {
        security: { ...scramSecurity(), username: user },
        secrets: { password },
      })
      return connections.client(id).metadata({})
    }
    await expect(logIn('5µs²')).resolves.toMatchObject({ brokers: [{ brokerId: 1 }] })
    await expect(logIn('6µs²')).rejects.toMatchObject({ errorName: 'SASL_AUTHENTICATION_FAILED' })
  })

  it('works with a client certificate, which is stored as a secret', async () => {
    const id = await saveConnection('certificate', {
      bootstrapServers: cluster.listeners['CERTIFICATE'] ?? '',
      security: { ...NO_CONNECTION_SECURITY, protocol: 'SSL', trustStore: clientCredentials.authority },
      secrets: { clientKey: clientCredentials.key + clientCredentials.certificate },
    })
    await expect(describeClusterVia(id)).resolves.toMatchObject({ brokers: [{ brokerId: 1 }] })
  })

  it('keeps its password on disk only in encrypted form, and never returns it', async () => {
    const id = await saveConnection('secret', {
      security: { ...scramSecurity(), proxy: `http://me:${clientCredentials.password}@proxy:1` },
      schemaRegistry: `https://me:${clientCredentials.password}@registry`,
      secrets: { password: clientCredentials.password },
    })
    const profiles = await connections.service.list({}, context())
    expect(profiles.find((profile) => profile.id === id)?.savedSecrets?.toSorted()).toEqual([
      'password',
      'proxyPassword',
      'registryPassword',
    ])
    expect(JSON.stringify(profiles)).not.toContain(clientCredentials.password)
    for (const name of fs.readdirSync(dataDirectory)) {
      expect(fs.readFileSync(dataFilePath(name), 'utf8'), name).not.toContain(clientCredentials.password)
    }
  })

  it.each([
    ['a wrong password', {}, 'wrong', /did not accept the credentials/],
    [
      'an unknown certificate authority',
      { trustStore: '' },
      null,
      /does not trust.*ssl\.truststore\.location/,
    ],
    ['a missing trust store', { trustStore: '/no/ca.pem' }, null, /\/no\/ca\.pem does not exist/],
    ['a protocol without TLS', { protocol: 'SASL_PLAINTEXT' }, null, /require TLS/],
    ['a missing user name', { username: '' }, null, /Fill in “User name”/],
    ['a device as the trust store', { trustStore: os.devNull }, null, /is not a PEM/],
  ] as const)('reports %s', async (name, overrides, password, expected) => {
    const security = { ...scramSecurity(), ...overrides }
    const secrets = { password: password ?? clientCredentials.password }
    const id = await saveConnection(name, { security, secrets })
    await expect((async () => describeClusterVia(id))()).rejects.toThrow(expected)
  })

  it('does not retry a wrong password, because retries could lock the account', async () => {
    const id = await saveConnection('rejected', { security: scramSecurity(), secrets: { password: 'wrong' } })
    const state = await connections.service.retry({ connectionId: id }, context())
    expect(state).toMatchObject({ state: 'failed', nextCheckMs: null })
    expect(() => connections.client(id)).toThrow(
      expect.objectContaining({ code: 'not-connected', message: expect.stringContaining('credentials') }),
    )
  })

  it('overrides an advertised address', async () => {
    const advertisedAddress = 'broker.internal.example:9093'
    const security = { ...scramSecurity(), addresses: { [advertisedAddress]: cluster.bootstrap } }
    const secrets = { password: clientCredentials.password }
    const id = await saveConnection('tunnel', { security, secrets, bootstrapServers: advertisedAddress })
    await expect(describeClusterVia(id)).resolves.toMatchObject({ brokers: [{ brokerId: 1 }] })
  })
})

describe('the connection test', () => {
  const runConnectionTest = async (
    security: ConnectionSecurity,
    password: string,
    bootstrapServers = cluster.bootstrap,
  ) => {
    const steps: z.input<typeof TestStep>[] = []
    const settings = { bootstrapServers, schemaRegistry: cluster.schemaRegistry ?? null }
    const stepStream = connections.service.test(
      {
        ...settings,
        security: { ...security, registryUsername: clientCredentials.username },
        secrets: { password, registryPassword: clientCredentials.password },
      },
      context(),
    )
    for await (const step of stepStream) steps.push(step)
    return steps
  }

  it('reports a result for each step', async () => {
    await createTopicWithRecord(await saveAdminConnection('tested'), 'tested', 'x')
    const steps = await runConnectionTest(scramSecurity(), clientCredentials.password)
    expect(steps.map(({ step, outcome }) => `${step} ${outcome}`)).toEqual([
      'resolve ok',
      'connect ok',
      'tls ok',
      'sasl ok',
      'apiVersions ok',
      'metadata ok',
      'advertised ok',
      'permissions ok',
      'clock ok',
      'registry ok',
    ])
    expect(steps[2]?.detail).toMatch(/^Signed by .+, valid for \d+ days$/)
    expect(steps[4]?.detail).toMatch(/^Kafka 4\.\d/)
    const partitionCount = steps[6]?.broker?.partitionCount
    expect(steps[6]?.broker).toEqual({ id: 1, leaderCount: partitionCount, partitionCount })
    expect(partitionCount).toBeGreaterThan(0)
    expect(steps[8]?.detail).toMatch(/^At most \d+ ms apart$/)
  })

  it('looks up the override address in DNS if a bootstrap server has an address override', async () => {
    const server = 'broker.invalid:9093'
    expect(
      (await runConnectionTest(scramSecurity(), clientCredentials.password, server))[0]?.detail,
    ).toContain('broker.invalid cannot be resolved')
    const security = { ...scramSecurity(), addresses: { [server]: cluster.bootstrap } }
    const [firstStep] = await runConnectionTest(security, clientCredentials.password, server)
    expect(firstStep).toMatchObject({ step: 'resolve', outcome: 'ok' })
  })

  it('detects which security protocol the port expects', async () => {
    const failedStepDetail = async (server?: string) =>
      (await runConnectionTest({ ...scramSecurity(), protocol: 'SASL_PLAINTEXT' }, 'unused', server)).find(
        ({ outcome }) => outcome === 'failed',
      )?.detail
    expect(await failedStepDetail()).toContain('uses TLS. Set “Security” to SASL_SSL')
    expect(await failedStepDetail(cluster.listeners['OPEN'])).toContain('Set “Security” to PLAINTEXT')
    const tlsWithoutSasl = { sasl: null, tls: { trustedCertificates: clientCredentials.authority } }
    expect(
      await findProtocolMismatch({ ...context(), runtime: systemRuntime }, cluster.bootstrap, tlsWithoutSasl),
    ).toContain('requires a login (PLAIN, ')
  })

  it('lists the SASL mechanisms of the broker if the selected mechanism is not supported', async () => {
    const steps = await runConnectionTest({ ...scramSecurity(), mechanism: 'GSSAPI' }, '')
    expect(steps[3]?.detail).toMatch(
      /does not support the SASL mechanism GSSAPI.*supports PLAIN, SCRAM-SHA-256.*Change “SASL mechanism”/,
    )
  })

  it('skips the broker steps after a failed authentication, but still tests the registry', async () => {
    const steps = await runConnectionTest(
      scramSecurity(),
      'wrong',
      `${cluster.bootstrap},${cluster.bootstrap}`,
    )
    expect(steps[3]?.detail).toMatch(/Check “User name” and “Password”\./)
    expect(steps.map(({ step, outcome }) => `${step} ${outcome}`)).toEqual([
      'resolve ok',
      'connect ok',
      'tls ok',
      'sasl failed',
      'registry ok',
    ])
  })
})

const saveAdminConnection = (name: string, overrides: Partial<ConnectionSecurity> = {}) =>
  saveConnection(name, {
    security: { ...scramSecurity(), ...overrides },
    secrets: { password: clientCredentials.password },
  })

it('exports connections, and requires the passphrase to import their passwords', async () => {
  const copyOf = await saveAdminConnection('moved')
  const original = (await connections.service.list({}, context())).find(({ id }) => id === copyOf)
  const copy = ConnectionInput.parse({ ...original, id: undefined, name: 'moved (2)' })
  await connections.service.save({ ...copy, copyOf }, context())
  const exportConnections = async (passphrase: string) =>
    fs.readFileSync(
      (await connections.service.export({ folder: dataDirectory, passphrase }, context())).filePath,
      'utf8',
    )
  const exportWithoutPassphrase = await exportConnections('')
  const text = await exportConnections('open')
  expect(exportWithoutPassphrase + text).not.toContain(clientCredentials.password)
  const otherConnections = createConnections(fs.mkdtempSync(dataFilePath('other-')))
  onTestFinished(() => otherConnections.dispose())
  const importConnections = (content: string, passphrase = '') =>
    otherConnections.service.import({ text: content, passphrase, isPreview: false }, context())
  await expect(importConnections(text, 'wrong')).rejects.toThrow('passphrase is wrong')
  await expect(importConnections('{}')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('exported'),
  })
  await importConnections(text, 'open')
  const connectionId = ConnectionId.parse(
    otherConnections.profiles().find(({ name }) => name === 'moved (2)')?.id,
  )
  expect((await otherConnections.client(connectionId).admin.describeCluster()).brokers).toHaveLength(1)
  expect(new Set((await importConnections(exportWithoutPassphrase)).map(({ outcome }) => outcome))).toEqual(
    new Set(['skipped']),
  )
  await importConnections(exportWithoutPassphrase.replaceAll(cluster.bootstrap, 'other.example:9092'))
  expect(
    otherConnections
      .profiles()
      .filter(({ bootstrapServers }) => bootstrapServers === 'other.example:9092')
      .flatMap(({ savedSecrets }) => savedSecrets),
  ).toEqual([])
})

it('adds the client settings to the displayed CLI commands', async () => {
  const address = connections.address(await saveAdminConnection('commands'))
  expect(formatKafkaCommand(address, ['kafka-acls.sh', '--list'])).toContain(
    '--command-config ./client.properties --list',
  )
})

const createToken = (user: string, expiry = '1h') =>
  new UnsecuredJWT().setSubject(user).setExpirationTime(expiry).encode()

const createRegistryClient = (security: Partial<ConnectionSecurity>, secrets: ConnectionSecrets) =>
  openRegistry(
    buildRegistryEndpoint(cluster.schemaRegistry ?? '', { ...scramSecurity(), ...security }, secrets),
    {
      timeoutMs: WAIT_TIMEOUT_MS,
    },
  )

/** Sends a request to the registry. Returns `ok` on success, or the error message. */
const tryRegistryRequest = (registry: RegistryClient, request: ServiceRequest = { path: 'subjects' }) =>
  registry.request(z.unknown(), request).then(() => 'ok', describeError)

describe('the schema registry of a secured cluster', () => {
  it('accepts only passwords, tokens and certificates that are valid for the cluster', async () => {
    fs.writeFileSync(dataFilePath('service.cert'), clientCredentials.certificate)
    fs.writeFileSync(dataFilePath('service.key'), clientCredentials.key)
    const untrustedAuthority = createAuthority('admin', Date.now())
    for (const [security, secrets, outcome] of [
      [{ registryUsername: 'admin' }, { registryPassword: clientCredentials.password }, /^ok$/],
      [{}, { registryPassword: createToken('admin') }, /^ok$/],
      [{ keyStore: dataFilePath('service.cert'), keyFile: dataFilePath('service.key') }, {}, /^ok$/],
      [{}, {}, /requires a password.*Registry user name/],
      [{ registryUsername: 'admin' }, { registryPassword: 'wrong' }, /does not accept/],
      [{}, { registryPassword: createToken('admin', '-1h') }, /does not accept/],
      [
        {},
        { clientKey: untrustedAuthority.key + untrustedAuthority.certificate },
        /trusted client certificate/,
      ],
      [{ trustStore: '' }, {}, /Trusted certificates/],
    ] as const)
      expect(await tryRegistryRequest(createRegistryClient(security, secrets))).toMatch(outcome)
  })

  it('authorizes requests with the ACLs of the `_schemas` topic', async () => {
    const { admin } = connections.client(await saveAdminConnection('registry'))
    await admin.setScramPassword({ user: 'reader', password: 'a:b', mechanism: 'SCRAM-SHA-256' })
    const registry = createRegistryClient({ registryUsername: 'reader' }, { registryPassword: 'a:b' })
    const postSchema = (target: string) =>
      tryRegistryRequest(registry, { method: 'POST', path: target, body: { schema: '"int"' } })
    await expect.poll(() => tryRegistryRequest(registry)).toContain('User:reader needs the Read permission')
    await admin.createAcls([toAllowAcl('User:reader', ['READ', 'TOPIC', '_schemas'])])
    await expect.poll(() => postSchema('subjects/a')).toContain('not found')
    expect(await postSchema('contexts/.x/subjects/compatibility/versions')).toContain('Write permission')
    expect(await tryRegistryRequest(registry, { method: 'DELETE', path: 'subjects/a' })).toContain(
      'Write permission',
    )
    await admin.createAcls([toAllowAcl('User:reader', ['WRITE', 'TOPIC', '_schemas'])])
    await expect
      .poll(() => tryRegistryRequest(registry, { method: 'DELETE', path: 'subjects/a' }))
      .toContain('not found')
    expect(await postSchema('subjects/a/versions')).toBe('ok')
  })
})

it('reaches the token endpoint and the registry through the proxy', async () => {
  const proxiedAddresses: string[] = []
  const server = http.createServer((_, response) =>
    response.end(JSON.stringify({ access_token: createToken('admin') })),
  )
  server.on('connect', ({ url = '' }, socket) => {
    proxiedAddresses.push(url)
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(socket, net.connect(parseAddress(url === 'login.invalid:80' ? address : url)), socket, () => {})
  })
  const address = await listen(server)
  const proxy = `http://${address}`
  const registry = createRegistryClient({ proxy }, { registryPassword: createToken('admin') })
  expect(await tryRegistryRequest(registry)).toBe('ok')
  expect(proxiedAddresses.map((target) => `https://${target}`)).toEqual([cluster.schemaRegistry])
  const id = await saveAdminConnection('proxy', {
    proxy,
    mechanism: 'OAUTHBEARER',
    tokenUrl: 'http://login.invalid',
  })
  expect((await describeClusterVia(id)).brokers).toHaveLength(1)
})

function createRecordReader(connectionId: ConnectionId, topic: string) {
  const recordsService = createRecordsService({
    ...systemRuntime,
    clientFor: () => connections.client(connectionId),
    schemasFor: () => null,
  })
  const input: ScanInput = {
    connectionId,
    topic,
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'oldest',
    partitions: [],
    limit: 1_000,
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
  }
  const callOptions = {
    ...connections.address(connectionId),
    masking: { fields: ['pin'], patterns: ['\\w+@shop'] },
  }
  return {
    getFirstRecord: () =>
      recordsService.get(
        {
          ...callOptions,
          address: { topic, topicId: null, partition: 0, offset: 0 },
          formats: AUTOMATIC_FORMATS,
        },
        context(),
      ),
    scanRecords: async () => {
      const lines: string[] = []
      for await (const event of recordsService.scan({ ...callOptions, input }, context()))
        if (event.type === 'records')
          lines.push(...event.records.map(({ key, value }) => `${key.text} ${value.text}`))
      return lines.join('\n')
    },
  }
}

async function createTopicWithRecord(id: ConnectionId, topic: string, value: string): Promise<void> {
  const client = connections.client(id)
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  await client.producer().send({
    topic,
    key: Buffer.from('hidden@shop'),
    value: Buffer.from(value),
    headers: [{ key: 'PIN', value: Buffer.from('hidden') }],
  })
}

it('masks keys, values, headers and raw bytes, both in record details and in scans', async () => {
  const id = await saveAdminConnection('masked')
  await createTopicWithRecord(id, 'cards', '{"pin":"hidden","kind":"debit"}')
  const record = await createRecordReader(id, 'cards').getFirstRecord()
  const payloads = [record.key, record.value, ...record.headers.map(({ value }) => value)]
  const rawPayloadText = payloads.map(({ base64 }) => Buffer.from(base64 ?? '', 'base64').toString()).join()
  for (const text of [
    JSON.stringify(record),
    rawPayloadText,
    await createRecordReader(id, 'cards').scanRecords(),
  ]) {
    expect(text).toContain('debit')
    expect(text).not.toContain('hidden')
  }
})

it('writes allowed and denied requests to the audit log', async () => {
  const id = await saveAdminConnection('auditor')
  await createTopicWithRecord(id, 'audited', 'x')
  const anonymousConnectionId = await saveConnection('anonymous', {
    bootstrapServers: cluster.listeners['CERTIFICATE'] ?? '',
    security: { ...scramSecurity(), protocol: 'SSL' },
    secrets: {},
  })
  await connections.client(anonymousConnectionId).admin.deleteTopics(['audited'])
  const { scanRecords } = createRecordReader(id, '_audit_log')
  await expect.poll(scanRecords).toMatch(/User:ANONYMOUS.*DELETE.*audited.*false/)
  expect(await scanRecords()).toMatch(/User:admin.*WRITE.*audited.*super-user/)
  expect(await scanRecords()).not.toContain('loupe-internal')
})

it('reaches the brokers through an SSH server, and explains SSH failures', REQUIRES_SSHD, async () => {
  const restoreEnvironment = setUpSshServer(fs.mkdtempSync(dataFilePath('ssh-')))
  onTestFinished(restoreEnvironment)
  const id = await saveAdminConnection('ssh', { proxy: 'ssh://bastion' })
  await createTopicWithRecord(id, 'tunnelled', 'x'.repeat(400_000))
  expect((await createRecordReader(id, 'tunnelled').getFirstRecord()).value.sizeBytes).toBe(400_000)
  const plain = await saveConnection('ssh without TLS', {
    bootstrapServers: cluster.listeners['OPEN'] ?? '',
    security: { ...NO_CONNECTION_SECURITY, proxy: 'ssh://bastion' },
    secrets: {},
  })
  expect((await describeClusterVia(plain)).brokers).toHaveLength(1)
  for (const [proxy, reason] of [
    ['ssh://unknown', 'host key is unknown'],
    ['ssh://missing@bastion', 'none of your keys'],
    ['ssh://bastion', 'Connection refused'],
  ] as const) {
    const steps = connections.service.test(
      {
        bootstrapServers: '127.0.0.1:1',
        schemaRegistry: null,
        security: { ...NO_CONNECTION_SECURITY, proxy },
        secrets: {},
      },
      context(),
    )
    const details: string[] = []
    for await (const { detail } of steps) details.push(detail)
    expect(details).toEqual(['The SSH server resolves 127.0.0.1', expect.stringContaining(reason)])
  }
  const registry = createRegistryClient(
    { proxy: 'ssh://bastion' },
    { registryPassword: createToken('admin') },
  )
  restoreEnvironment() // from here on, `ssh` must take its environment from the connection settings, as it does in a worker thread
  expect(await tryRegistryRequest(registry)).toBe('ok')
})

it.each([
  ['an expired certificate', { nowMs: Date.UTC(2000, 0) }, /expired/],
  ['a certificate for another host', { hosts: ['other.example'] }, /another host name.*other\.example/],
  ['a CA certificate that is used as a server certificate', null, /not for servers/],
])('explains %s in the connection test', async (_, overrides, reason) => {
  const issuer = {
    certificate: clientCredentials.authority,
    key: fs.readFileSync(path.join(path.dirname(clientCredentials.propertiesFile), 'ca.key'), 'utf8'),
  }
  const validCertificateOptions = { commonName: 'broker', hosts: ['127.0.0.1'], nowMs: Date.now() }
  const { key, certificate } =
    overrides === null
      ? createAuthority('broker', validCertificateOptions.nowMs)
      : createCertificate(issuer, { ...validCertificateOptions, ...overrides })
  const input = {
    bootstrapServers: await listen(https.createServer({ key, cert: certificate })),
    schemaRegistry: null,
    security: scramSecurity(),
    secrets: { password: 'unused' },
  }
  const steps: unknown[] = []
  for await (const step of connections.service.test(input, context())) steps.push(step)
  expect(steps.at(-1)).toMatchObject({
    step: 'tls',
    outcome: 'failed',
    detail: expect.stringMatching(reason),
  })
})

/** Starts the server on a free port and returns its address. The server stops at the end of the test. */
async function listen(server: net.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return `127.0.0.1:${(server.address() as AddressInfo).port}` // the cast is safe for a TCP server
}
