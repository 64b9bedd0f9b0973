/**
 * The file format for exported connections. Without a passphrase, the file is plain JSON and contains no secrets. With
 * a passphrase, it includes the secrets and is encrypted with JSON Web Encryption (RFC 7516).
 */
import { z } from 'zod'
import { ConnectionInput } from '#contract/connections'
import { AppError } from '#contract/errors'
import { MAX_PROFILES } from '../../store/profile-store.ts'

export const PortableConnection = ConnectionInput.omit({ id: true })
export type PortableConnection = z.infer<typeof PortableConnection>

const PlainFile = z.object({ loupeConnections: z.array(PortableConnection).max(MAX_PROFILES) })
const ConnectionFile = z.union([PlainFile, z.object({ encryptedLoupeConnections: z.string() })])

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

/** @throws AppError with code `invalid-input` for an unknown file format or a wrong passphrase. */
export async function decodeConnections(
  text: string,
  passphrase: string,
): Promise<readonly PortableConnection[]> {
  const file = parse(ConnectionFile, text)
  if ('loupeConnections' in file) return file.loupeConnections
  if (passphrase === '') throw new AppError('invalid-input', 'The file is encrypted. Enter its passphrase.')
  const { compactDecrypt } = await import('jose')
  const { plaintext } = await compactDecrypt(file.encryptedLoupeConnections, Buffer.from(passphrase), {
    keyManagementAlgorithms: [ALGORITHM],
    maxPBES2Count: PBKDF2_ITERATIONS,
  }).catch((error: unknown) => {
    throw new AppError('invalid-input', 'The passphrase is wrong, or the file is damaged.', { cause: error })
  })
  return parse(PlainFile, Buffer.from(plaintext).toString()).loupeConnections
}

function parse<File>(schema: z.ZodType<File>, text: string): File {
  try {
    return schema.parse(JSON.parse(text))
  } catch {
    // Do not attach the parse error as the cause, because its message can contain a password.
    throw new AppError(
      'invalid-input',
      'The file was not exported from Loupe. To use the settings of another client, paste them in “Add connection”.',
    )
  }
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
    schemaRegistry: schemaRegistry && removeUrlPassword(schemaRegistry),
    security: {
      ...security,
      proxy: removeUrlPassword(security.proxy),
      tokenUrl: removeUrlPassword(security.tokenUrl),
    },
    secrets: {},
  }
}
