import type { IncomingMessage } from 'node:http'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import { rootCertificates } from 'node:tls'
import type { TlsIdentity } from '#broker/base/network'

/** As `fetch`, which cannot use a client certificate or a private authority. Does not follow redirects. */
export async function fetchWithCertificates(
  url: string,
  {
    body,
    ...request
  }: Pick<https.RequestOptions, 'method' | 'headers' | 'signal'> & { readonly body?: string },
  { pem, pkcs12, password, trusted }: TlsIdentity,
): Promise<Pick<Response, 'ok' | 'status' | 'text'>> {
  const certificates = {
    key: pem,
    cert: pem,
    pfx: pkcs12 === undefined ? undefined : Buffer.from(pkcs12),
    passphrase: password,
    // A registry often has a public certificate although its brokers have a private one.
    ca: trusted === undefined ? undefined : [trusted, ...rootCertificates],
  }
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    https
      .request(url, { ...request, ...certificates }, resolve)
      .on('error', reject)
      .end(body)
  })
  const status = response.statusCode ?? 0
  return { status, ok: status >= 200 && status < 300, text: () => text(response) }
}
