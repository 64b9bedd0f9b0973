/** Helpers that are shared by the handlers for schema registry changes. */
import { z } from 'zod'
import { splitUrls } from '#broker/base/split-urls'
import { nullIfNotFound } from '#broker/http/service-error'
import { toConfluentUrl } from '#broker/registry-client/apicurio-client'
import { subjectPath } from '#broker/registry-client/registry-client'
import { AppError } from '#contract/errors'
import { formatShellCommand } from '#contract/logic/shell-command'
import type { SchemaText } from '#contract/schemas'
import type { Identity } from '#contract/values'
import {
  type ChangeContext,
  type ChangeDescription,
  toPropertyState,
} from '../shared/cluster/change-handler.ts'
import { toAppError } from '../shared/cluster/cluster-access.ts'
import { buildCurlSecurityOptions } from '../shared/cluster/curl-options.ts'
import { openRegistry } from '../shared/payloads/open-registry.ts'
import { RegistryReader } from '../shared/payloads/registry-reader.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'

/** Maximum number of changes that are described in parallel. */
const MAX_PARALLEL_CHANGES = 8

/** @throws AppError `unsupported` if the connection has no schema registry. */
export function createRegistryReader({ address, clock }: ChangeContext): RegistryReader {
  if (address.schemaRegistry === null)
    throw new AppError(
      'unsupported',
      'This connection has no schema registry. Add its URL to the connection.',
    )
  return new RegistryReader(openRegistry(address.schemaRegistry), () => clock.nowMs())
}

/**
 * Describes each change. `createBaseDescription` returns a description without contacting the registry, and
 * `readCurrentValues` returns the fields that depend on the registry's current values. If a registry request fails,
 * only that change reports the error.
 */
export function describeRegistryChanges<Change>(
  changes: readonly Change[],
  context: ChangeContext,
  {
    createBaseDescription,
    readCurrentValues,
  }: {
    readonly createBaseDescription: (change: Change) => ChangeDescription
    readonly readCurrentValues: (
      change: Change,
      registry: RegistryReader,
    ) => Promise<Partial<ChangeDescription>>
  },
): Promise<readonly ChangeDescription[]> {
  return inParallel(changes, MAX_PARALLEL_CHANGES, async (change) => {
    const description = createBaseDescription(change)
    try {
      return { ...description, ...(await readCurrentValues(change, createRegistryReader(context))) }
    } catch (error) {
      if (context.signal.aborted) throw error
      const appError = toAppError(error, 'The request')
      return { ...description, problem: appError instanceof Error ? appError.message : String(appError) }
    }
  })
}

/** Returns the body of a registry request that sends a schema. */
export function toSchemaRequestBody({
  type,
  text,
  references,
}: Pick<SchemaText, 'type' | 'text'> & { readonly references: Readonly<SchemaText['references']> }) {
  return { schema: text, schemaType: type, references }
}

/**
 * Returns the `curl` command that is equivalent to a registry request. `path` is relative to the URL of the registry.
 */
export function curlCommand(
  { address }: ChangeContext,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body?: unknown },
): string {
  const [baseUrl = ''] = splitUrls(toConfluentUrl(address.schemaRegistry?.url ?? ''))
  const url = `${baseUrl.replace(/\/+$/, '')}/${path}`
  const bodyOptions =
    body === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)]
  return formatShellCommand(['curl', '-X', method, ...buildCurlSecurityOptions(address), ...bodyOptions, url])
}

/** Returns the state for a change of a subject's active versions. */
export function toVersionState(
  subject: string,
  { before, after }: Record<'before' | 'after', readonly number[]>,
) {
  return toPropertyState(`subject/${subject}`, 'the latest version', {
    before: before.at(-1),
    after: after.at(-1),
  })
}

/** Returns the ids of versions, which tell them from later versions with the same numbers. */
export function toVersionIdentity(
  subject: string,
  versions: readonly { readonly version: number; readonly id: number }[],
): Identity {
  return Object.fromEntries(
    versions.map(({ version, id }) => [`schema of ${subject} version ${version}`, String(id)]),
  )
}

/** Returns the active version of a subject that has this schema, or null. */
export function findVersion(
  { client }: RegistryReader,
  {
    subject,
    schema,
    signal,
  }: {
    readonly subject: string
    readonly schema: Parameters<typeof toSchemaRequestBody>[0]
    readonly signal: AbortSignal
  },
) {
  const request = {
    method: 'POST',
    path: subjectPath(subject),
    body: toSchemaRequestBody(schema),
    signal,
  } as const
  return nullIfNotFound(
    client.request(z.object({ version: z.number().int(), id: z.number().int() }), request),
  )
}
