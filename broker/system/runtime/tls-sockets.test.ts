import { describe, expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import type { TlsIdentity } from '../../base/runtime/network.ts'
import { createCertificateChain } from '../../testing/certificate-chain.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { HttpClient } from '../http/http-client.ts'
import { jsonReply } from '../http/http-reply.ts'
import { openHttpServer } from '../http/http-server.ts'
import { tcpNetwork } from './node-network.ts'
import { systemClock } from './system-clock.ts'
import { secureContextOptions } from './tls-sockets.ts'

const { root, issuer, leaf } = createCertificateChain(Date.now())
const pem = leaf.key + leaf.certificate + issuer.certificate

/** Its issuing CA has the same name, but another key. */
const otherChain = createCertificateChain(Date.now())

/** Connects with mutual TLS. Returns the client's name as the server sees it, or the error of either side. */
async function connect(serverIdentity: TlsIdentity, clientIdentity: TlsIdentity): Promise<string | null> {
  const outcome = Promise.withResolvers<string | null>()
  const listener = await tcpNetwork.listen({
    host: '127.0.0.1',
    port: 0,
    tls: { identity: serverIdentity, clientAuth: 'required', onRejected: () => outcome.resolve('rejected') },
    onConnection: (connection) => {
      outcome.resolve(connection.peerName)
      onTestFinished(() => connection.destroy())
    },
  })
  onTestFinished(() => listener.close())
  const address = { host: '127.0.0.1', port: listener.port, timeoutMs: WAIT_TIMEOUT_MS }
  const connection = await tcpNetwork.connect({ ...address, tls: clientIdentity })
  return outcome.promise.finally(() => connection.destroy())
}

describe('a trust store', () => {
  it.each([
    ['only the root CA', root.certificate],
    ['only the issuing CA', issuer.certificate],
    ['both CAs', root.certificate + issuer.certificate],
  ])('with %s works for clients and brokers', async (_name, trustedCertificates) => {
    const identity = { pem, trustedCertificates }
    expect(await connect(identity, identity)).toBe('CN=orders')
  })

  it('with only the certificate of the broker works for clients', async () => {
    const broker = { pem, trustedCertificates: root.certificate }
    expect(await connect(broker, { pem, trustedCertificates: leaf.certificate })).toBe('CN=orders')
  })

  it('with another issuing CA rejects the peer', async () => {
    const trusting = { pem, trustedCertificates: issuer.certificate }
    const distrusting = { pem, trustedCertificates: otherChain.issuer.certificate }
    await expect(connect(trusting, distrusting)).rejects.toThrow(/does not trust|signature/)
    expect(await connect(distrusting, trusting).catch(({ name }) => name)).toBeOneOf([
      'rejected',
      'NetworkError',
    ])
  })

  it('with only the issuing CA works for a schema registry', async () => {
    const certificates = secureContextOptions({ pem })
    const server = await openHttpServer({
      port: 0,
      routes: [{ method: 'GET', path: '/subjects', handle: async () => jsonReply([]) }],
      originPolicy: 'deny-all',
      logger: silentLogger,
      certificates: () => certificates,
    })
    onTestFinished(() => server.close())
    // For a host name, the client trusts the public CAs too.
    const client = new HttpClient(
      { network: tcpNetwork, clock: systemClock },
      {
        url: `https://localhost:${server.port}`,
        authorization: null,
        tls: { trustedCertificates: issuer.certificate },
      },
    )
    const signal = AbortSignal.timeout(WAIT_TIMEOUT_MS)
    expect(await client.send({ method: 'GET', path: 'subjects', signal })).toMatchObject({ status: 200 })
  })
})
