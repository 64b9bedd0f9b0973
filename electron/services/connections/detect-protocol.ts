/** Detects whether a port requires TLS or SASL, without sending credentials. */

import { fieldsOf } from '#broker/base'
import { NetworkError, UnknownCertificateError } from '#broker/base/runtime'
import { type ClientAccess, ClientConnection, createSecuredNetwork, parseAddress } from '#broker/client'
import { errorNameOf } from '#broker/protocol'
import { saslHandshake } from '#broker/protocol/generated/sasl-handshake'
import { openAndClose, STEP_TIMEOUT_MS, type StepContext } from './connection-steps.ts'

/** Node.js error codes that show that the server uses TLS. */
const TLS_ERROR_CODES = /CERT|HANDSHAKE_FAILURE/

/**
 * Returns advice for the user if the port's security protocol differs from the one in `access`. Otherwise returns null.
 */
export async function findProtocolMismatch(
  { runtime, signal }: StepContext,
  server: string,
  access: ClientAccess | null,
): Promise<string | null> {
  const { tls = null, sasl = null } = access ?? {}
  const contextWithTls = (options: ClientAccess['tls']) => ({
    signal,
    runtime: { ...runtime, network: createSecuredNetwork(runtime, { ...access, sasl: null, tls: options }) },
  })
  const mechanisms = await fetchSaslMechanisms(contextWithTls(tls), server).catch(() => null) // the caller reports the original connection error
  if (mechanisms === null) {
    const needsTls = tls === null && (await usesTls(contextWithTls({}), server))
    return needsTls
      ? `${server} uses TLS. Set “Security” to ${sasl === null ? 'SSL or ' : ''}SASL_SSL.`
      : null
  }
  const transport = tls === null ? 'PLAINTEXT' : 'SSL'
  if (sasl === null && mechanisms.length > 0)
    return `${server} requires a login (${mechanisms.join(', ')}). Set “Security” to SASL_${transport}.`
  return sasl !== null && mechanisms.length === 0
    ? `${server} does not use SASL. Set “Security” to ${transport}.`
    : null
}

function usesTls(context: StepContext, server: string): Promise<boolean> {
  return openAndClose(context, server).then(
    () => true,
    (error: unknown) =>
      error instanceof NetworkError &&
      (error.cause instanceof UnknownCertificateError ||
        TLS_ERROR_CODES.test(String(fieldsOf(error.cause)['code']))),
  )
}

/**
 * Sends a SaslHandshake request with an invalid mechanism, so that the broker responds with the mechanisms that it
 * supports. Returns an empty list if the port does not use SASL, and null if the response is inconclusive.
 */
async function fetchSaslMechanisms(
  { runtime }: StepContext,
  server: string,
): Promise<readonly string[] | null> {
  const connection = await ClientConnection.open(runtime, {
    ...parseAddress(server),
    clientId: 'loupe-test',
    connectTimeoutMs: STEP_TIMEOUT_MS,
  })
  try {
    const { errorCode, mechanisms } = await connection.send(
      saslHandshake,
      { mechanism: '' },
      { version: 1, timeoutMs: STEP_TIMEOUT_MS },
    )
    if (errorNameOf(errorCode) === 'ILLEGAL_SASL_STATE') return []
    return mechanisms.length === 0 ? null : mechanisms
  } finally {
    connection.close()
  }
}
