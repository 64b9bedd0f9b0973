import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type TlsClientOptions, UnknownCertificateError } from '../../base/runtime/network.ts'
import { DAY_MS } from '../../base/units.ts'
import { type CertificateWithKey, createAuthority, createCertificate } from '../../security/certificates.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { HttpClient } from '../http/http-client.ts'
import { launchThread } from '../threads/launch.ts'
import { tcpNetwork } from './node-network.ts'
import { readSystemCertificates } from './system-certificates.ts'
import { systemClock } from './system-clock.ts'

const folder = createTemporaryFolder()
const authority = createAuthority('Company CA', Date.now())
const issue = (hosts = ['127.0.0.1', 'localhost'], nowMs = Date.now()) =>
  createCertificate(authority, { commonName: 'registry', hosts, nowMs })
const leaf = issue()
const fingerprintOf = ({ certificate }: CertificateWithKey) => new X509Certificate(certificate).fingerprint256

function writeFile(name: string, text: string): string {
  fs.writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}

async function serve({ key, certificate }: CertificateWithKey) {
  let receivedBytes = 0
  const server = https.createServer({ key, cert: certificate }, (_, response) => response.end('[]'))
  server.on('secureConnection', (socket) => socket.on('data', (chunk) => (receivedBytes += chunk.length)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const { port } = server.address() as AddressInfo // a TCP server has no path
  return { port, address: `127.0.0.1:${port}`, countBytes: () => receivedBytes }
}

async function request(address: string, tls: TlsClientOptions): Promise<number> {
  const endpoint = { url: `https://${address}`, authorization: 'Bearer secret', tls }
  const client = new HttpClient({ network: tcpNetwork, clock: systemClock }, endpoint)
  return (await client.send({ method: 'GET', signal: AbortSignal.timeout(WAIT_TIMEOUT_MS) })).status
}

describe('a certificate of an unknown CA', () => {
  it('is shown, and gets no byte until it is pinned', async () => {
    const { address, countBytes } = await serve(leaf)
    const error = await request(address, {}).catch((cause: unknown) => cause)
    const pin = { address, fingerprint: fingerprintOf(leaf) }
    expect(error).toBeInstanceOf(UnknownCertificateError)
    expect(error).toMatchObject({
      certificate: { ...pin, subject: 'registry', issuer: 'Company CA', hasChanged: false },
    })
    expect(countBytes()).toBe(0)
    expect(await request(address, { pinnedCertificates: [pin] })).toBe(200)
    expect(countBytes()).toBeGreaterThan(0)
  })

  it('is refused after a change, also if the pinned one has signed it', async () => {
    const { address, countBytes } = await serve({
      ...leaf,
      certificate: leaf.certificate + authority.certificate,
    })
    const pinnedCertificates = [{ address, fingerprint: fingerprintOf(authority) }]
    await expect(request(address, { pinnedCertificates })).rejects.toMatchObject({
      message: expect.stringContaining('shows another certificate'),
      certificate: { hasChanged: true },
    })
    expect(countBytes()).toBe(0)
  })

  it('is valid at another address only if it names that host', async () => {
    const stranger = issue(['other.example'])
    const [named, unnamed] = [await serve(leaf), await serve(stranger)]
    const pinAt = (address: string) => ({
      pinnedCertificates: [leaf, stranger].map((each) => ({ address, fingerprint: fingerprintOf(each) })),
    })
    expect(await request(named.address, pinAt('elsewhere:1'))).toBe(200)
    await expect(request(unnamed.address, pinAt('elsewhere:1'))).rejects.toThrow('does not trust')
    expect(await request(unnamed.address, pinAt(unnamed.address))).toBe(200)
    await expect(
      request(unnamed.address, { trustedCertificates: authority.certificate }),
    ).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    })
  })

  it('passes with NODE_TLS_REJECT_UNAUTHORIZED=0, unless another one is pinned', async () => {
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0')
    onTestFinished(() => void vi.unstubAllEnvs())
    const { address, port } = await serve(issue(['other.example']))
    expect(await request(address, {})).toBe(200)
    const connection = await tcpNetwork.connect({
      host: '127.0.0.1',
      port,
      tls: {},
      timeoutMs: WAIT_TIMEOUT_MS,
    })
    connection.destroy()
    expect(connection.certificate?.isCheckOff).toBe(true)
    const pinnedCertificates = [{ address, fingerprint: fingerprintOf(leaf) }]
    await expect(request(address, { pinnedCertificates })).rejects.toThrow('shows another certificate')
  })

  it('is refused after its expiry, although it is pinned', async () => {
    const expired = issue(undefined, Date.now() - 1_000 * DAY_MS)
    const { address } = await serve(expired)
    const pinnedCertificates = [{ address, fingerprint: fingerprintOf(expired) }]
    await expect(request(address, { pinnedCertificates })).rejects.toThrow('CERT_HAS_EXPIRED')
  })
})

describe('the certificates of the system', () => {
  // Each thread reads the store once, so each case has its own.
  const program = writeFile(
    'connect.mjs',
    `import { parentPort, workerData } from 'node:worker_threads'
    import { tcpNetwork } from ${JSON.stringify(new URL('node-network.ts', import.meta.url).href)}
    const connect = (tls) => tcpNetwork.connect({ host: '127.0.0.1', ...workerData, tls }).then(
      (connection) => (connection.destroy(), 'trusted'), (error) => error.message)
    const own = { trustedCertificates: workerData.ownStore }
    parentPort.postMessage([await connect({}), await connect(own), await connect({ ...own, trustsSystem: true })])`,
  )
  const ownStore = createAuthority('Other CA', Date.now()).certificate
  const store = writeFile('0123abcd.0', `\uFEFFCompany CA\n${authority.certificate}`)
  const redHatStore = writeFile('trust.crt', authority.certificate.replaceAll(' CERT', ' TRUSTED CERT'))
  const untrusted = expect.stringContaining('does not trust')
  const unread = expect.stringMatching(/does not trust.*cannot read NODE_EXTRA_CA_CERTS: ENOENT/)

  it.each([
    ['SSL_CERT_FILE', store, ['trusted', untrusted, 'trusted']],
    ['SSL_CERT_FILE', redHatStore, ['trusted', untrusted, 'trusted']],
    ['SSL_CERT_DIR', folder, ['trusted', untrusted, 'trusted']],
    ['NODE_EXTRA_CA_CERTS', store, ['trusted', untrusted, 'trusted']],
    ['NODE_EXTRA_CA_CERTS', `${store}.gone`, [unread, untrusted, unread]],
  ])('reach a thread through %s, unless a trust store replaces them', async (name, value, outcomes) => {
    const { port } = await serve(leaf)
    const earlierValue = process.env[name]
    process.env[name] = value
    const workerData = { port, ownStore, timeoutMs: WAIT_TIMEOUT_MS }
    const thread = launchThread(pathToFileURL(program), {
      name: 'certificates',
      workerData,
      transferList: [],
    })
    if (earlierValue === undefined) delete process.env[name]
    else process.env[name] = earlierValue
    const [message] = await once(thread, 'message').finally(() => thread.terminate())
    expect(message).toEqual(outcomes)
  })

  it('keep the public CAs, and name a file without a certificate', async () => {
    const { certificates, problems } = await readSystemCertificates({
      SSL_CERT_FILE: store,
      NODE_EXTRA_CA_CERTS: writeFile('key.pem', leaf.key),
    })
    expect(certificates.length).toBeGreaterThan(100)
    expect(problems).toEqual([expect.stringContaining('key.pem has no certificate in PEM format')])
  })
})
