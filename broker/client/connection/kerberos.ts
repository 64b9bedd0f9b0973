/**
 * The client side of SASL/GSSAPI (RFC 4752) with the user's Kerberos ticket. It needs the native package `kerberos`.
 * That package is not a dependency of Loupe, because installing it requires a prebuilt binary download or a C++
 * compiler.
 */
import { createRequire } from 'node:module'
import { describeError } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'

/** The part of the `kerberos` package's API that Loupe uses. Tokens are in base64. */
interface KerberosPackage {
  readonly GSS_MECH_OID_KRB5: number
  initializeClient(
    service: string,
    options: { readonly mechOID: number },
  ): Promise<{
    readonly contextComplete: boolean
    step(token: string): Promise<string | null>
    unwrap(token: string): Promise<string>
    wrap(message: string, options: object): Promise<string>
  }>
}

/** Safety limit for the GSSAPI exchange, which normally takes two steps. */
const MAX_STEPS = 5

/** The client's last message. It declines the GSSAPI security layer, because Kafka encrypts only with TLS. */
const NO_SECURITY_LAYER = Buffer.from([1, 0, 0, 0])

/** Loads the `kerberos` package. Returns null if the package is not installed or cannot be loaded. */
export function loadKerberos(): KerberosPackage | null {
  try {
    return createRequire(import.meta.url)('kerberos')
  } catch {
    return null // the caller's error message explains how to install the package
  }
}

/** Authenticates to the service principal `serviceName/host`. @throws KafkaError SASL_AUTHENTICATION_FAILED. */
export async function* kerberosExchange({
  serviceName,
  host,
}: {
  readonly serviceName: string
  readonly host: string
}): AsyncGenerator<Buffer, void, Buffer> {
  const kerberos = loadKerberos()
  if (kerberos === null)
    throw new KafkaError(
      'SASL_AUTHENTICATION_FAILED',
      import.meta.url.includes('app.asar')
        ? 'The installed app has no Kerberos. Use another mechanism, or Loupe from npm with the package kerberos'
        : 'Kerberos needs a native package. Run “npm install --no-save kerberos” in the Loupe folder, and restart Loupe',
    )
  try {
    const service = [serviceName, host].join(process.platform === 'win32' ? '/' : '@')
    const client = await kerberos.initializeClient(service, { mechOID: kerberos.GSS_MECH_OID_KRB5 })
    let token = ''
    for (let step = 0; step < MAX_STEPS && !client.contextComplete; step += 1) {
      token = (yield Buffer.from((await client.step(token)) ?? '', 'base64')).toString('base64')
    }
    await client.unwrap(token)
    yield Buffer.from(await client.wrap(NO_SECURITY_LAYER.toString('base64'), {}), 'base64')
  } catch (error) {
    throw new KafkaError(
      'SASL_AUTHENTICATION_FAILED',
      `${describeError(error)}. Get a ticket with kinit, and check that the principal ${serviceName}/${host} exists`,
      { cause: error },
    )
  }
}
