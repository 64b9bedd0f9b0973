/** Reaches Loupe's brokers as a Strimzi cluster, with a real kubectl and a real API server. */
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId } from '#contract/values'
import { toListenerSettings } from '#logic/connections/listener-settings'
import { discoverClusters } from '../../electron/services/connections/kubernetes/discover-clusters.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { createConnections } from '../../electron/testing/connections-fixture.ts'
import { startKubernetes } from '../../electron/testing/kubernetes-server.ts'

const BIN = process.env['LOUPE_KUBERNETES_BIN'] ?? ''
const POD = 'shop-pool-0'
const BOOTSTRAP = 'shop-kafka-bootstrap.kafka.svc'
const STRIMZI = 'kafka.strimzi.io/v1'
const CALL = { signal: new AbortController().signal }
const WAIT = { timeout: WAIT_TIMEOUT_MS, interval: 500 }
const labels = { 'strimzi.io/cluster': 'shop' }

describe('Kubernetes', skipUnless(BIN !== '', 'set LOUPE_KUBERNETES_BIN'), () => {
  let command: ReturnType<typeof createCommandFixture>
  let connections: ReturnType<typeof createConnections>
  let kubernetes: Awaited<ReturnType<typeof startKubernetes>>
  let cluster: RunningCluster
  const connect = http.createServer(({ url }, response) =>
    response.end(url === '/connectors' ? '[]' : '{"version":"4.3.0","commit":"a","kafka_cluster_id":"b"}'),
  )
  const portOf = (listener: string) => Number(cluster.listeners?.[listener]?.split(':').at(-1))
  const scopeOf = (context: string, namespace = '') => ({
    context,
    namespace,
    kubeconfig: kubernetes.kubeconfig,
  })
  const setPassword = (password = cluster.client?.password) =>
    kubernetes.put('v1', 'Secret', { name: 'of-admin', stringData: { password } })

  beforeAll(async () => {
    command = createCommandFixture()
    const folder = fs.mkdtempSync(path.join(command.dataDirectory, 'kubernetes'))
    connections = createConnections(folder)
    kubernetes = await startKubernetes(BIN, folder)
    const variables = {
      PATH: `${BIN}${path.delimiter}${process.env['PATH']}`,
      KUBECONFIG: kubernetes.kubeconfig,
      KUBECACHEDIR: folder,
    }
    Object.assign(command.env, variables)
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
    cluster = await startTestCluster({
      brokers: 2,
      combined: true,
      security: 'sasl_ssl',
      configs: { 'ssl.client.auth': 'required' },
      listeners: [
        { name: 'SCRAM', protocol: 'SASL_SSL', advertisedHost: `${POD}.shop-kafka-brokers.kafka.svc` },
        { name: 'TLS', protocol: 'SSL', advertisedHost: BOOTSTRAP },
        { name: 'BYIP', protocol: 'PLAINTEXT', advertisedHost: '127.0.0.9' },
        { name: 'LOCAL', protocol: 'PLAINTEXT', advertisedHost: 'localhost' },
      ],
    })
    await once(connect.listen(0, '127.0.0.1'), 'listening')
    const connectPort = (connect.address() as AddressInfo).port // it is a TCP server
    const { put } = kubernetes
    const { authority, propertiesFile = '' } = cluster.client ?? {}
    await put('v1', 'Pod', {
      name: POD,
      labels,
      spec: { nodeName: 'node', containers: [{ name: 'kafka', image: 'none' }] },
    })
    await kubernetes.setPodStatus(POD, { phase: 'Running', podIP: '127.0.0.9' })
    const ports = Object.values(cluster.listeners ?? {})
      .flatMap((servers) => servers.match(/(?<=:)\d+/g) ?? [])
      .map((port) => ({ name: `p${port}`, port: Number(port) }))
    await put('v1', 'Service', { name: 'shop-kafka-bootstrap', labels, spec: { selector: labels, ports } })
    await put('v1', 'Service', {
      name: 'other',
      spec: {
        selector: labels,
        ports: [
          { name: 'a', port: 9_092, targetPort: portOf('BYIP') },
          { name: 'b', port: 8_083, targetPort: connectPort },
        ],
      },
    })
    await put(STRIMZI, 'Kafka', {
      name: 'shop',
      spec: {
        kafka: {
          listeners: [
            ['scram', 'scram-sha-512'],
            ['tls', 'tls'],
          ].map(([name, type]) => ({ name, type: 'internal', tls: true, authentication: { type } })),
        },
      },
      status: {
        listeners: [
          { name: 'scram', bootstrapServers: `${BOOTSTRAP}:${portOf('SCRAM')}`, certificates: [authority] },
          { name: 'tls', bootstrapServers: `${BOOTSTRAP}:${portOf('TLS')}` },
        ],
      },
    })
    for (const [name, type] of [
      ['admin', 'scram-sha-512'],
      ['robot', 'tls'],
    ] as const)
      await put(STRIMZI, 'KafkaUser', {
        name,
        labels,
        spec: { authentication: { type } },
        status: { username: name, secret: `of-${name}` },
      })
    for (const name of ['shop', 'foreign'])
      await put(STRIMZI, 'KafkaConnect', {
        name,
        spec: { bootstrapServers: `${name}-kafka-bootstrap:9093` },
        status: { url: 'http://other.kafka.svc:8083' },
      })
    const pem = fs.readFileSync(path.join(propertiesFile, '..', 'admin.pem'), 'utf8')
    const blockOf = (type: string) =>
      new RegExp(`-----BEGIN [A-Z ]*${type}-----[^-]+-----[A-Z ]+-----`).exec(pem)?.[0]
    await put('v1', 'Secret', {
      name: 'of-robot',
      stringData: { 'user.key': blockOf('KEY'), 'user.crt': blockOf('CERTIFICATE') },
    })
    await put('v1', 'Secret', {
      name: 'shop-cluster-ca-cert',
      stringData: { 'ca.crt': authority, 'ca.password': 'unused' },
    })
    await setPassword()
    await put('rbac.authorization.k8s.io/v1', 'Role', {
      name: 'view',
      rules: [{ apiGroups: ['kafka.strimzi.io'], resources: ['*'], verbs: ['get', 'list'] }],
    })
    await put('rbac.authorization.k8s.io/v1', 'RoleBinding', {
      name: 'view',
      roleRef: { kind: 'Role', name: 'view' },
      subjects: [{ kind: 'User', name: 'limited' }],
    })
  }, scaleTimeout(120_000))

  afterAll(async () => {
    vi.unstubAllEnvs()
    kubernetes?.stop()
    connect.close()
    await connections.dispose()
    await cluster?.stop()
    command.remove()
  })

  async function choose(listenerName: string, change: object = {}): Promise<ConnectionInput> {
    const { clusters } = await discoverClusters(scopeOf('admin'))
    const [settings] = clusters.flatMap((each) =>
      each.listeners
        .filter(({ name }) => name === listenerName)
        .map((listener) => toListenerSettings(scopeOf('admin'), each, listener)),
    )
    return ConnectionInput.parse({
      ...settings,
      name: listenerName,
      color: 1,
      environment: 'staging',
      guard: 'ask',
      security: {
        ...NO_CONNECTION_SECURITY,
        ...settings?.security,
        kubernetes: { ...settings?.security.kubernetes, ...change },
      },
    })
  }

  async function test(settings: ConnectionInput): Promise<string> {
    let text = ''
    for await (const { step, outcome, detail } of connections.service.test(settings, CALL))
      text += `${step} ${outcome}: ${detail}\n`
    return text
  }

  it('writes and reads with the command, and leaves no forwarding behind, also after a kill', async () => {
    const flags = ['--kube-context', 'admin', '--strimzi', 'shop', '--strimzi-user', 'admin']
    expect(await command.run(['connections', 'add', 'Shop', ...flags])).toMatchObject({ status: 0 })
    expect(await command.run(['topics', 'create', 'orders', '--yes', ...flags])).toMatchObject({ status: 0 })
    expect(await command.run(['produce', 'orders', '--yes', '-c', 'Shop'], 'hello\n')).toMatchObject({
      status: 0,
    })
    const reader = command.start(['consume', 'orders', '--from', 'earliest', '--follow', '-c', 'Shop'])
    try {
      await expect.poll(() => reader.output.stdout + reader.output.stderr, WAIT).toContain('hello')
      expect(kubernetes.kubelet.sessions.size).toBeGreaterThan(0)
    } finally {
      reader.child.kill('SIGKILL')
    }
    await expect.poll(() => kubernetes.kubelet.sessions.size, WAIT).toBe(0)
  })

  it('lists clusters with their users and Connect, and other services', async () => {
    const { stdout } = await command.run(['connections', 'discover', '--kube-context', 'admin'])
    expect(stdout).toMatch(
      /shop +scram .* admin +http:\/\/other.kafka.svc:8083\n.*shop +tls .* robot .*\n.*other.kafka.svc:9092/,
    )
  })

  it.each([
    ['scram', 'admin'],
    ['tls', 'robot'],
    ['9092', ''],
  ])('passes the test on the listener %s', async (listener, user) => {
    const steps = await test(await choose(listener, { user }))
    expect(steps).not.toContain('failed')
    expect(steps.match(/(advertised|connectCluster) ok/g)).toHaveLength(user ? 3 : 2)
  })

  it('does not take an advertised localhost for this machine', async () => {
    expect(
      await test({ ...(await choose('9092')), bootstrapServers: `localhost:${portOf('LOCAL')}` }),
    ).toMatch(/connect failed: .* no service or pod/)
  })

  it('reads a renewed password on a retry, and forwards again after a restart of the pod', async () => {
    await setPassword('outdated')
    const profile = await connections.service.save(await choose('scram', { user: 'admin' }), CALL)
    expect(JSON.stringify(profile)).not.toContain('outdated')
    const connectionId = ConnectionId.parse(profile.id)
    const retry = async () => (await connections.service.retry({ connectionId }, CALL)).error
    await expect.poll(retry, WAIT).toMatch(/credentials/)
    await setPassword()
    await expect.poll(retry, WAIT).toBe(null)
    const { admin } = connections.client(connectionId)
    const ask = () => admin.describeCluster({ timeoutMs: 2_000 }).then(() => 'ok', String)
    await kubernetes.setPodStatus(POD, { phase: 'Pending' })
    kubernetes.kubelet.dropSessions()
    await expect.poll(ask, WAIT).toMatch(/pod is not running/)
    await kubernetes.setPodStatus(POD, { phase: 'Running' })
    await expect.poll(ask, WAIT).toBe('ok')
  })

  it('names what the user may not list', async () => {
    expect(await discoverClusters(scopeOf('limited'))).toMatchObject({
      clusters: [{ name: 'shop' }],
      problems: [
        expect.stringContaining('looked in kafka'),
        expect.stringMatching(/permission.* services .* kafka\b/),
      ],
    })
    expect((await discoverClusters(scopeOf('limited', 'default'))).problems).toContainEqual(
      expect.stringMatching(/permission.* kafkas .* default\b/),
    )
  })

  it.each([
    [{ context: 'expired' }, /^kubernetes failed: .*Log in to expired again/],
    [{ context: 'missing' }, /^kubernetes failed: .*context.*missing/],
    [{ context: 'limited', user: 'robot' }, /^kubernetes failed: .*secrets .* is forbidden/],
  ])('names the step and the cause for %j', async (change, pattern) => {
    expect(await test(await choose('tls', change))).toMatch(pattern)
  })

  it('says that kubectl is missing', async () => {
    vi.stubEnv('PATH', '')
    expect((await discoverClusters(scopeOf('admin'))).problems).toEqual([
      expect.stringContaining('kubectl was not found'),
    ])
  })
})
