/**
 * The client side of SASL: PLAIN (RFC 4616), SCRAM (RFC 5802), OAUTHBEARER (RFC 7628), Kerberos, and AWS MSK IAM, which uses
 * OAUTHBEARER with a signed token.
 */
import { createHash, createHmac, pbkdf2, randomBytes, timingSafeEqual } from 'node:crypto'
import { promisify } from 'node:util'
import { KafkaError } from '../../protocol/index.ts'
import { type AwsCredentialSource, resolveAwsCredentials } from './aws-credentials.ts'
import { type AwsCredentials, signAwsToken } from './aws-token.ts'
import { kerberosExchange } from './kerberos.ts'
import { type OauthLogin, requestOauthToken, type TokenEndpointAccess } from './oauth-token.ts'

/** The hash functions of the SCRAM mechanisms. */
const SCRAM_HASHES = { 'SCRAM-SHA-256': 'sha256', 'SCRAM-SHA-512': 'sha512' } as const

/**
 * The largest number of SCRAM iterations that the client accepts. A higher number would block the thread pool for
 * seconds.
 */
const MAX_SCRAM_ITERATIONS = 1_000_000

const NONCE_BYTES = 24

/** How a client authenticates. Plain data, so it can be sent to a worker thread. */
export type SaslLogin =
  | { readonly mechanism: 'PLAIN'; readonly username: string; readonly password: string }
  | {
      readonly mechanism: keyof typeof SCRAM_HASHES
      readonly username: string
      readonly password: string
      /**
       * True if `username` is the id of a delegation token, and `password` is the HMAC of the token. Default: false.
       */
      readonly isDelegationToken?: boolean
    }
  | { readonly mechanism: 'GSSAPI'; readonly serviceName: string }
  | (OauthLogin & {
      readonly mechanism: 'OAUTHBEARER'
      /** SASL extensions as `name=value` (KIP-342). */
      readonly extensions?: readonly string[]
    })
  | { readonly mechanism: 'AWS_MSK_IAM'; readonly credentials: AwsCredentials | AwsCredentialSource }

/**
 * One SASL exchange. It yields client messages and receives the broker's responses. It returns once the client has
 * accepted the final response.
 */
export type SaslExchange = AsyncGenerator<Buffer, void, Buffer>

/** Returns the mechanism name to send in the SaslHandshake request. */
export function mechanismName({ mechanism }: SaslLogin): string {
  return mechanism === 'AWS_MSK_IAM' ? 'OAUTHBEARER' : mechanism
}

/**
 * Returns a second login to try if the broker rejects `login`, or null. Earlier versions of Loupe, like other clients
 * that follow RFC 5802, created SCRAM credentials from the NFKC form of the password.
 */
export function normalizedScramLogin(login: SaslLogin): SaslLogin | null {
  if (login.mechanism !== 'SCRAM-SHA-256' && login.mechanism !== 'SCRAM-SHA-512') return null
  const password = login.password.normalize('NFKC')
  return password === login.password ? null : { ...login, password }
}

/** Starts a SASL exchange. If authentication fails, the generator throws KafkaError SASL_AUTHENTICATION_FAILED. */
export function startExchange(
  login: SaslLogin,
  context: { readonly nowMs: number; readonly host: string; readonly route: TokenEndpointAccess },
): SaslExchange {
  switch (login.mechanism) {
    case 'PLAIN':
      return plainExchange(login)
    case 'SCRAM-SHA-256':
    case 'SCRAM-SHA-512':
      return scramExchange(login)
    case 'GSSAPI':
      return kerberosExchange({ ...login, host: context.host })
    case 'OAUTHBEARER':
      return oauthBearerExchange(() => requestOauthToken(login, context), login.extensions)
    case 'AWS_MSK_IAM':
      return oauthBearerExchange(async () => {
        const { credentials } = login
        return signAwsToken(
          'identity' in credentials ? await resolveAwsCredentials(credentials, context) : credentials,
          context,
        )
      })
  }
}

async function* plainExchange({
  username,
  password,
}: {
  readonly username: string
  readonly password: string
}) {
  yield Buffer.from(`\0${username}\0${password}`)
}

async function* oauthBearerExchange(
  getToken: () => Promise<string>,
  extensions: readonly string[] = [],
): SaslExchange {
  const errorResponse = yield Buffer.from(
    ['n,,', `auth=Bearer ${await getToken()}`, ...extensions, '\x01'].join('\x01'),
  )
  // If the broker rejects the token, it sends a JSON error. The client must acknowledge this error before the broker
  // fails the authentication.
  if (errorResponse.length > 0) yield Buffer.from('\x01')
}

async function* scramExchange(login: Extract<SaslLogin, { readonly username: string }>): SaslExchange {
  if (login.mechanism === 'PLAIN') return
  const hashAlgorithm = SCRAM_HASHES[login.mechanism]
  const clientNonce = randomBytes(NONCE_BYTES).toString('base64url')
  const saslName = login.username.replaceAll('=', '=3D').replaceAll(',', '=2C')
  const clientFirst = `n=${saslName},r=${clientNonce}${login.isDelegationToken === true ? ',tokenauth=true' : ''}`
  const serverFirst = (yield Buffer.from(`n,,${clientFirst}`)).toString('utf8')
  const [, nonce = '', salt = '', iterations = ''] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(serverFirst) ?? []
  const iterationCount = Number(iterations)
  if (!nonce.startsWith(clientNonce) || iterationCount < 1 || iterationCount > MAX_SCRAM_ITERATIONS) {
    throw authenticationError('The broker sent an invalid SCRAM message')
  }
  const saltedPassword = await promisify(pbkdf2)(
    login.password, // RFC 5802 normalises the password, but Kafka uses its UTF-8 bytes
    Buffer.from(salt, 'base64'),
    iterationCount,
    createHash(hashAlgorithm).digest().length,
    hashAlgorithm,
  )
  const clientFinalWithoutProof = `c=${Buffer.from('n,,').toString('base64')},r=${nonce}`
  const authMessage = `${clientFirst},${serverFirst},${clientFinalWithoutProof}`
  const clientKey = hmac(hashAlgorithm, saltedPassword, 'Client Key')
  const clientSignature = hmac(
    hashAlgorithm,
    createHash(hashAlgorithm).update(clientKey).digest(),
    authMessage,
  )
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (clientSignature[index] ?? 0)))
  const serverFinal = yield Buffer.from(`${clientFinalWithoutProof},p=${proof.toString('base64')}`)
  const expectedSignature = hmac(
    hashAlgorithm,
    hmac(hashAlgorithm, saltedPassword, 'Server Key'),
    authMessage,
  )
  const receivedSignature = Buffer.from(/^v=([^,]+)/.exec(serverFinal.toString('utf8'))?.[1] ?? '', 'base64')
  if (
    receivedSignature.length !== expectedSignature.length ||
    !timingSafeEqual(receivedSignature, expectedSignature)
  ) {
    throw authenticationError(
      'The SCRAM signature of the broker is invalid, so another server might be impersonating the broker',
    )
  }
}

function hmac(hashAlgorithm: string, key: Buffer, text: string): Buffer {
  return createHmac(hashAlgorithm, key).update(text).digest()
}

function authenticationError(message: string): KafkaError {
  return new KafkaError('SASL_AUTHENTICATION_FAILED', message)
}
