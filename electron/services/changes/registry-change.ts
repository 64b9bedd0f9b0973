/** Code that the handlers of schema registry changes share. */
import { AppError } from '#contract/errors'
import type { SchemaText } from '#contract/schemas'
import { shellCommand } from '#contract/shell-command'
import { toAppError } from '../cluster-access.ts'
import { inParallel } from '../in-parallel.ts'
import { RegistryClient } from '../registry-client.ts'
import { RegistryReader } from '../registry-reader.ts'
import type { ChangeContext, ChangeText } from './change-handler.ts'

/** Maximum number of changes that are described in parallel. */
const MAX_PARALLEL_CHANGES = 8

/** @throws AppError `unsupported` if the connection has no schema registry. */
export function registryOf({ address, clock }: ChangeContext): RegistryReader {
  if (address.schemaRegistry === null)
    throw new AppError(
      'unsupported',
      'This connection has no schema registry. Add its URL to the connection.',
    )
  return new RegistryReader(new RegistryClient(address.schemaRegistry), () => clock.nowMs())
}

/**
 * Describes each change with the registry's current values. If a registry request fails, only that change reports the
 * error.
 */
export function describeEach<Change>(
  changes: readonly Change[],
  context: ChangeContext,
  {
    textOf,
    read,
  }: {
    readonly textOf: (change: Change) => ChangeText
    readonly read: (change: Change, registry: RegistryReader) => Promise<Partial<ChangeText>>
  },
): Promise<readonly ChangeText[]> {
  return inParallel(changes, MAX_PARALLEL_CHANGES, async (change) => {
    const text = textOf(change)
    try {
      return { ...text, ...(await read(change, registryOf(context))) }
    } catch (error) {
      if (context.signal.aborted) throw error
      const appError = toAppError(error, 'The request')
      return { ...text, problem: appError instanceof Error ? appError.message : String(appError) }
    }
  })
}

/** The body of a request with a schema. */
export function schemaBody({
  type,
  text,
  references,
}: Pick<SchemaText, 'type' | 'text'> & { readonly references: Readonly<SchemaText['references']> }) {
  return { schema: text, schemaType: type, references }
}

/** The equivalent command for a POSIX shell. `path` is relative to the URL of the registry. */
export function curlCommand(
  { address }: ChangeContext,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body?: unknown },
): string {
  const url = `${(address.schemaRegistry?.url ?? '').replace(/\/+$/, '')}/${path}`
  const data = body === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)]
  return shellCommand(['curl', '-X', method, ...curlCredentials(address), ...data, url])
}

/** The command contains no secret: curl asks for the password. */
function curlCredentials({ schemaRegistry, securityFolder = '.' }: ChangeContext['address']): string[] {
  const [scheme, credentials = ''] = schemaRegistry?.authorization?.split(' ') ?? []
  const [username = ''] = Buffer.from(credentials, 'base64').toString().split(':')
  const { trusted, pem, pkcs12 } = schemaRegistry?.tls ?? {}
  return [
    ...(scheme === 'Basic' ? ['--user', username] : []),
    ...(scheme === 'Bearer' ? ['--oauth2-bearer', 'TOKEN'] : []),
    ...(trusted === undefined ? [] : ['--cacert', `${securityFolder}/ca.pem`]),
    ...((pem ?? pkcs12) === undefined ? [] : ['--cert', `${securityFolder}/client.pem`]),
  ]
}
