import { type CertificateWithKey, createAuthority, createCertificate } from '../security/certificates.ts'
import { loadForge } from '../security/forge.ts'

/** Creates a root CA, an issuing CA below it, and a certificate for this machine from the issuing CA. */
export function createCertificateChain(
  nowMs: number,
): Readonly<Record<'root' | 'issuer' | 'leaf', CertificateWithKey>> {
  const { pki, md } = loadForge()
  const root = createAuthority('Root CA', nowMs)
  const { key, certificate: selfSigned } = createAuthority('Issuing CA', nowMs)
  const certificate = pki.certificateFromPem(selfSigned)
  certificate.setIssuer(pki.certificateFromPem(root.certificate).subject.attributes)
  certificate.setExtensions([{ name: 'basicConstraints', cA: true }, { name: 'subjectKeyIdentifier' }])
  certificate.sign(pki.privateKeyFromPem(root.key), md.sha256.create())
  const issuer = { key, certificate: pki.certificateToPem(certificate) }
  return {
    root,
    issuer,
    leaf: createCertificate(issuer, { commonName: 'orders', hosts: ['127.0.0.1', 'localhost'], nowMs }),
  }
}
