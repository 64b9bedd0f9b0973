/** Trusts the certificates that the connection test shows, one by one. */

import { once } from 'node:events'
import https from 'node:https'
import net, { type AddressInfo } from 'node:net'
import { pipeline } from 'node:stream'
import tls from 'node:tls'
import { expect, it, onTestFinished } from 'vitest'
import { parseAddress } from '#broker/client/connection/parse-address'
import { createAuthority, createCertificate } from '#broker/security/certificates'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type ConnectionSecurity, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { TestStep } from '#contract/types/connection-checks'
import { ConnectionId } from '#contract/values'
import { createConnections } from '../../electron/testing/connections-fixture.ts'

const MAX_ROUNDS = 6
const dataDirectory = createTemporaryFolder()
const authority = createAuthority('Company CA', Date.now())
const context = () => ({ signal: new AbortController().signal })

function createIdentity() {
  const { key, certificate } = createCertificate(authority, {
    commonName: 'server',
    hosts: ['127.0.0.1'],
    nowMs: Date.now(),
  })
  return { key, cert: certificate }
}

async function listen(server: net.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return `127.0.0.1:${(server.address() as AddressInfo).port}` // a TCP server has no path
}

const serveJson = (toBody: (url: string) => unknown) =>
  listen(
    https.createServer(createIdentity(), (request, response) => {
      response.writeHead(200, { 'content-type': 'application/json', connection: 'close' })
      response.end(JSON.stringify(toBody(request.url ?? '')))
    }),
  )

it('offers the certificate of each broker and each service, and then connects', async () => {
  const cluster = await startTestCluster({ brokers: 3 })
  const connections = createConnections(dataDirectory)
  onTestFinished(() => connections.dispose().finally(() => cluster.stop()))
  // Each broker is behind a TLS gateway with its own certificate.
  const addresses: Record<string, string> = {}
  for (const address of cluster.bootstrap.split(','))
    addresses[address] = await listen(
      tls.createServer(createIdentity(), (socket) =>
        pipeline(socket, net.connect(parseAddress(address)), socket, () => {}),
      ),
    )
  const token = await serveJson(() => ({ access_token: 'token', expires_in: 600 }))
  const registry = await serveJson(() => [])
  const connect = await serveJson((url) =>
    url.includes('connectors') ? [] : { version: '4.2.0', commit: 'c' },
  )
  const settings = {
    bootstrapServers: Object.keys(addresses).at(-1) ?? '',
    schemaRegistry: `https://${registry}`,
    secrets: { registryPassword: 'secret' },
  }
  const pins = new Map<string, string>()
  const toSecurity = (): ConnectionSecurity => ({
    ...NO_CONNECTION_SECURITY,
    protocol: 'SSL',
    addresses,
    registryUsername: 'client',
    registryOauth: { source: 'client', tokenUrl: `https://${token}` },
    connectUrls: `https://${connect}`,
    pinnedCertificates: [...pins].map(([address, fingerprint]) => ({ address, fingerprint })),
  })
  let failures: TestStep[] = []
  for (let round = 0; round === 0 || (failures.length > 0 && round < MAX_ROUNDS); round += 1) {
    failures = []
    for await (const step of connections.service.test({ ...settings, security: toSecurity() }, context()))
      if (step.outcome === 'failed') failures.push(TestStep.parse(step))
    expect(failures.filter(({ certificate }) => certificate === undefined)).toEqual([])
    for (const { certificate } of failures)
      if (certificate) pins.set(certificate.address, certificate.fingerprint)
  }
  expect(failures).toEqual([])
  expect(pins.size).toBe(6)
  expect(new Set(pins.keys())).toEqual(new Set([...Object.values(addresses), token, registry, connect]))
  const { id } = await connections.service.save(
    { ...settings, name: 'Pinned', color: 1, environment: 'staging', guard: 'ask', security: toSecurity() },
    context(),
  )
  expect((await connections.client(ConnectionId.parse(id)).admin.listGroups()).failedBrokers).toEqual([])
})
