/** Helpers that are shared by the handlers for schema registry changes. */

import {
  describeLoss,
  listSettingsRequests,
  type OpenFields,
  readSubjectSettings,
  readUnusualMode,
  toConfluentUrl,
  withoutFields,
} from '#broker/client'
import { splitUrls } from '#broker/model'
import { nullIfNotFound, nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Identity } from '#contract/values'
import { formatShellCommand } from '#logic/shell/shell-command'
import {
  APPLIED,
  buildCurlSecurityOptions,
  type ChangeContext,
  type ChangeDescription,
  type Outcome,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { toAppError } from '../../../engines/cluster/index.ts'
import { openRegistry, RegistryReader } from '../../../engines/decode/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'

/** Maximum number of changes that are described in parallel. */
const MAX_PARALLEL_CHANGES = 32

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

/** Returns the outcome of requests that the registry has accepted. It can still have dropped these fields. */
export function toKeptOutcome(subject: string | null, lostFields: readonly string[]): Outcome {
  if (lostFields.length === 0) return APPLIED
  return {
    state: 'not-applied',
    isPartial: true,
    reason: describeLoss(subject ?? 'its defaults', lostFields),
  }
}

/** Returns why the registry would drop these rules, metadata or settings, or null. */
export function predictLoss({ client }: RegistryReader, fields: OpenFields = {}): string | null {
  const names = Object.keys(withoutFields(fields))
  return client.apicurio === null || names.length === 0
    ? null
    : `The Confluent API of Apicurio drops these fields: ${names.join(', ')}. Leave them out.`
}

/** Returns why the mode of a subject forbids a change of its versions, or null. Only a plan asks. */
export async function predictReadOnly(
  { client }: RegistryReader,
  change: ClusterChange & { readonly subject: string },
  { changes, isPreview, signal }: ChangeContext,
): Promise<string | null> {
  const { subject } = change
  const followsModeChange = changes
    .slice(0, changes.indexOf(change))
    .some(({ type }) => type === 'schemaMode')
  // Apicurio does not enforce the mode that it reports.
  if (!isPreview || followsModeChange || client.apicurio !== null) return null
  const mode = await readUnusualMode(client, { subject, inherits: true, signal })
  return mode?.startsWith('READONLY') ? `${subject} is in ${mode} mode, so its versions cannot change.` : null
}

/** Returns the subject whose versions the registry changes in place of this one's, or null. */
export async function readAlias({ client }: RegistryReader, subject: string, signal: AbortSignal) {
  const alias = (await nullIfStatus([403], readSubjectSettings(client, { subject, signal })))?.others['alias']
  return typeof alias === 'string' ? alias : null
}

/**
 * Returns the `curl` command that is equivalent to a registry request. `path` is relative to the URL of the registry.
 */
export function curlCommand(
  { address }: ChangeContext,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body?: unknown },
): string {
  const [baseUrl = ''] = splitUrls(toConfluentUrl(address.schemaRegistry?.url ?? ''))
  const url = `${baseUrl.replace(/(?<!\/)\/+$/, '')}/${path}`
  const bodyOptions =
    body === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)]
  return formatShellCommand(['curl', '-X', method, ...buildCurlSecurityOptions(address), ...bodyOptions, url])
}

/** Returns the `curl` commands that turn the current settings into the wanted ones. */
export function settingsCommand(
  context: ChangeContext,
  ...step: Parameters<typeof listSettingsRequests>
): string {
  return listSettingsRequests(...step)
    .map((request) => curlCommand(context, request))
    .join('\n')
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
  return Object.fromEntries(versions.map(({ version, id }) => [toVersionKey(subject, version), String(id)]))
}

/** Like `toVersionIdentity`. Apicurio lists the versions of a deleted subject, but does not tell their ids. */
export async function readVersionIdentity(
  registry: RegistryReader,
  subject: string,
  versions: readonly number[],
): Promise<Identity> {
  const entries = await inParallel(versions, MAX_PARALLEL_CHANGES, async (version) => {
    const found = await nullIfNotFound(registry.version(subject, version))
    return [toVersionKey(subject, version), String(found?.id ?? 'hidden')] as const
  })
  return Object.fromEntries(entries)
}

export function toVersionKey(subject: string, version: number): string {
  return `schema of ${subject} version ${version}`
}
