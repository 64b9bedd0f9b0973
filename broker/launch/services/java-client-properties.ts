/** Gives the Java worker the login of Loupe's own client. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { ConnectError } from '../../data/serde/index.ts'
import { type InternalAccess } from '../internal-access.ts'

const MODULES = 'org.apache.kafka.common.security'

/** @throws ConnectError for a connection that Java's client cannot make. */
export function toJavaClientProperties({
  bootstrapServers,
  credentials,
}: InternalAccess): Record<string, string> {
  const { sasl = null, tls = null, proxy, addressOverrides = {} } = credentials ?? {}
  const refuse = (what: string) =>
    new ConnectError(`The Java worker cannot reach a cluster with ${what}. Built-in connectors can.`)
  if (proxy || Object.keys(addressOverrides).length > 0)
    throw refuse('a proxy, a tunnel or replaced addresses')
  if (tls?.pkcs12 !== undefined) throw refuse('this key store; use its key in PEM format')
  const properties: Record<string, string> = {
    'bootstrap.servers': bootstrapServers.join(),
    'security.protocol': `${sasl === null ? '' : 'SASL_'}${tls === null ? 'PLAINTEXT' : 'SSL'}`,
  }
  if (sasl !== null) {
    if (!('password' in sasl)) throw refuse(`the login ${sasl.mechanism}`)
    const module = sasl.mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule'
    const token = sasl.mechanism !== 'PLAIN' && sasl.isDelegationToken ? ' tokenauth="true"' : ''
    properties['sasl.mechanism'] = sasl.mechanism
    properties['sasl.jaas.config'] =
      `${MODULES}.${module} required username=${JSON.stringify(sasl.username)} password=${JSON.stringify(sasl.password)}${token};`
  }
  if (tls?.checksHostName === false) properties['ssl.endpoint.identification.algorithm'] = ''
  if (tls?.trustedCertificates !== undefined) {
    properties['ssl.truststore.type'] = 'PEM'
    properties['ssl.truststore.certificates'] = readCertificates(tls.trustedCertificates)
  }
  if (tls?.pem !== undefined) {
    properties['ssl.keystore.type'] = 'PEM'
    properties['ssl.keystore.certificate.chain'] = readCertificates(tls.pem)
    properties['ssl.keystore.key'] = String(
      createPrivateKey({ key: tls.pem, passphrase: tls.password }).export({ type: 'pkcs8', format: 'pem' }),
    )
  }
  return properties
}

/** Java does not know OpenSSL's `TRUSTED CERTIFICATE`. */
function readCertificates(pem: string): string {
  const blocks = pem.match(/-----BEGIN [A-Z ]*CERTIFICATE-----[^-]+-----END [A-Z ]+-----/g) ?? []
  return blocks.map((block) => new X509Certificate(block).toString()).join('')
}
