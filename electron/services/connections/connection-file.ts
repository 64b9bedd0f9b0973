/**
 * The file format for exported connections. Without a passphrase, the file is plain JSON and contains no secrets. With
 * a passphrase, it includes the secrets and is encrypted with JSON Web Encryption (RFC 7516).
 */

import { z } from 'zod'
import { splitUrls } from '#broker/model'
import { ConnectionInput, ConnectionSecrets, ConnectionSecurity } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { parseJsonFile } from '#logic/files/text-file'
import { MAX_PROFILES } from '../../store/profile-store.ts'

export const PortableConnection = ConnectionInput.omit({ id: true })
export type PortableConnection = z.infer<typeof PortableConnection>

/** Rejects unknown fields: if a misspelled `security` were ignored, the connection would lose TLS without a warning. */
const FileConnection = ConnectionInput.extend({
  security: ConnectionSecurity.strict().optional(),
  secrets: ConnectionSecrets.strict().optional(),
}).strict()
const PlainFile = z.object({ loupeConnections: z.array(FileConnection).max(MAX_PROFILES) })
const EncryptedFile = z.object({ encryptedLoupeConnections: z.string() })

/** Maximum number of invalid fields that an error message names. */
const MAX_NAMED_FIELDS = 3

const ALGORITHM = 'PBES2-HS512+A256KW'
/** The iteration count that OWASP recommends for PBKDF2 with SHA-512. */
const PBKDF2_ITERATIONS = 210_000

export async function encodeConnections(
  connections: readonly PortableConnection[],
  passphrase: string,
): Promise<string> {
  if (passphrase === '') return JSON.stringify({ loupeConnections: connections.map(withoutSecrets) }, null, 2)
  const { CompactEncrypt } = await import('jose')
  const ciphertext = await new CompactEncrypt(Buffer.from(JSON.stringify({ loupeConnections: connections })))
    .setProtectedHeader({ alg: ALGORITHM, enc: 'A256GCM' })
    .setKeyManagementParameters({ p2c: PBKDF2_ITERATIONS })
    .encrypt(Buffer.from(passphrase))
  return JSON.stringify({ encryptedLoupeConnections: ciphertext })
}

/** @throws AppError with code `invalid-input` for an unknown file format, an invalid field or a wrong passphrase. */
export async function decodeConnections(
  text: string,
  passphrase: string,
): Promise<readonly PortableConnection[]> {
  if (!/"(encryptedL|l)oupeConnections"/.test(text))
    throw new AppError(
      'invalid-input',
      'The file was not exported from Loupe. To use the settings of another client, paste them in “Add connection”.',
    )
  const json = parseJsonFile(text)
  const file = EncryptedFile.safeParse(json).data
  if (file === undefined) return readPlainFile(json)
  if (passphrase === '') throw new AppError('invalid-input', 'The file is encrypted. Enter its passphrase.')
  const { compactDecrypt } = await import('jose')
  const { plaintext } = await compactDecrypt(file.encryptedLoupeConnections, Buffer.from(passphrase), {
    keyManagementAlgorithms: [ALGORITHM],
    maxPBES2Count: PBKDF2_ITERATIONS,
  }).catch((error: unknown) => {
    throw new AppError('invalid-input', 'The passphrase is wrong, or the file is damaged.', { cause: error })
  })
  return readPlainFile(parseJsonFile(Buffer.from(plaintext).toString()))
}

function readPlainFile(json: unknown): readonly PortableConnection[] {
  const { data, error } = PlainFile.safeParse(json, {
    error: ({ input }) => (input === undefined ? 'It is missing' : undefined),
  })
  if (data !== undefined)
    return data.loupeConnections.map((connection) => PortableConnection.parse(connection))
  // The messages contain no values, because a value can be a password.
  const problems = error.issues.slice(0, MAX_NAMED_FIELDS).map(({ path, message }) => {
    const [, index, ...fieldPath] = path
    const owner = typeof index === 'number' ? `Connection ${index + 1}` : 'The list loupeConnections'
    const field = fieldPath.length === 0 ? '' : `, field ${fieldPath.join('.')}`
    return `${owner}${field}: ${message.replace(/\.$/, '')}.`
  })
  throw new AppError('invalid-input', `${problems.join(' ')} Correct the file and open it again.`)
}

/** Removes the secrets of a connection, including passwords that are embedded in its URLs. */
export function withoutSecrets({
  schemaRegistry,
  security,
  ...connection
}: PortableConnection): PortableConnection {
  const removeUrlPassword = (url: string) => url.replace(/^(\w+:\/\/[^:/]*):[^/]*@/, '$1@')
  return {
    ...connection,
    schemaRegistry: schemaRegistry && splitUrls(schemaRegistry).map(removeUrlPassword).join(','),
    security: {
      ...security,
      proxy: removeUrlPassword(security.proxy),
      tokenUrl: removeUrlPassword(security.tokenUrl),
    },
    secrets: {},
  }
}
