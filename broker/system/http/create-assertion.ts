import { createPrivateKey, type KeyObject, randomUUID } from 'node:crypto'
import fs from 'node:fs/promises'
import { describeError, fieldsOf, MIB, SECOND_MS } from '../../base/index.ts'
import { parseFields } from './read-token.ts'
import { type AssertionSettings, type Credential, TokenError } from './token-source.ts'

/** Kafka's defaults. */
const LIFETIME_SECONDS = 300
const NOT_BEFORE_SECONDS = 60
const MAX_FILE_BYTES = MIB

/** Returns the assertion of a login. The key selects RS256 or ES256. @throws TokenError. */
export async function createAssertion(settings: AssertionSettings, nowMs: number): Promise<string> {
  const { passphrase, templateFile, claims, hasId = true } = settings
  const { lifetimeSeconds = LIFETIME_SECONDS, notBeforeSeconds = NOT_BEFORE_SECONDS } = settings
  const assertionFile = settings.assertionFile || 'the text of the assertion'
  const text = await readCredential({ file: settings.assertionFile, text: settings.assertionText ?? '' })
  // An assertion of another type, such as SAML, is no JWT.
  if (
    /^ey[\w-]+\.[\w-]+\.[\w-]*$/.test(text) ||
    (settings.asClient?.assertionType && !text.includes('-----BEGIN'))
  )
    return text
  let key: KeyObject
  try {
    key = createPrivateKey({ key: text, passphrase })
  } catch (cause) {
    throw new TokenError(
      `${assertionFile} contains neither a JWT nor a private key in PEM format, or its passphrase is wrong`,
      { cause },
    )
  }
  const template = await readCredential({ file: templateFile, text: settings.templateText ?? '' })
  const { header, payload } = parseFields(template)
  if ((templateFile || template) !== '' && (header ?? payload) === undefined)
    throw new TokenError(`${templateFile || 'The template'} is not JSON with a header or a payload`)
  const { SignJWT } = await import('jose')
  const iat = Math.floor(nowMs / SECOND_MS)
  return new SignJWT({
    ...claims,
    ...fieldsOf(payload),
    iat,
    nbf: iat - notBeforeSeconds,
    exp: iat + lifetimeSeconds,
    ...(hasId && { jti: randomUUID() }),
  })
    .setProtectedHeader({
      ...fieldsOf(header),
      typ: 'JWT',
      alg: key.asymmetricKeyType === 'ec' ? 'ES256' : 'RS256',
    })
    .sign(key)
    .catch((cause: unknown) => {
      throw new TokenError(`The key in ${assertionFile} cannot sign: ${describeError(cause)}`, { cause })
    })
}

/** @throws TokenError. */
export async function readCredential({ file, text }: Credential): Promise<string> {
  if (file === '') return text.trim()
  try {
    const stats = await fs.stat(file)
    return stats.isFile() && stats.size <= MAX_FILE_BYTES ? (await fs.readFile(file, 'utf8')).trim() : ''
  } catch (cause) {
    throw new TokenError(`${file} cannot be read. Enter its full path`, { cause })
  }
}
