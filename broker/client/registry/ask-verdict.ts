/** Asks a registry whether it would accept a schema. Each registry has its own rules, so only its answer counts. */
import { z } from 'zod'
import { findServiceError, nullIfStatus } from '../../system/index.ts'
import { type RegistryClient, subjectPath } from './registry-client.ts'
import type { SubjectSettings } from './subject-settings.ts'
import { toSchemaBody, type WholeSchema } from './whole-schema.ts'

/** The login may not ask, or the registry lacks the route. */
const UNANSWERED_STATUSES = [403, 404, 405, 501]
const INVALID_SCHEMA = 422

/** Apicurio 2 gives a `reason`, and Apicurio 3 gives none. */
const VerdictReply = z
  .object({
    is_compatible: z.boolean(),
    messages: z.array(z.string()).nullish(),
    reason: z.string().nullish(),
  })
  .transform(({ is_compatible, messages, reason }) => ({
    isAccepted: is_compatible,
    reasons: is_compatible ? [] : (messages ?? (reason ? [reason] : [])),
  }))

type Verdict = z.output<typeof VerdictReply>

interface Question {
  readonly subject: string
  readonly schema: WholeSchema
  /** The effective level, or null if the login may not read it. */
  readonly level: SubjectSettings['level']
  /** The active versions, ascending. */
  readonly versions: readonly number[]
  readonly signal?: AbortSignal | undefined
}

/** Returns null if the registry gives no verdict. */
export async function askVerdict(
  client: RegistryClient,
  { subject, schema, level, versions, signal }: Question,
): Promise<Verdict | null> {
  const ask = async (suffix: string): Promise<Verdict | null> => {
    const path = `compatibility/${subjectPath(subject)}/versions${suffix}?verbose=true`
    const request = client.request(VerdictReply, {
      path,
      body: toSchemaBody(schema),
      isRepeatable: true,
      signal,
    })
    try {
      return await nullIfStatus(UNANSWERED_STATUSES, request)
    } catch (error) {
      const refusal = findServiceError(error)
      if (refusal?.status !== INVALID_SCHEMA) throw error
      const { message } = refusal.reply
      return { isAccepted: false, reasons: [typeof message === 'string' ? message : refusal.message] }
    }
  }
  // Apicurio's check applies BACKWARD if no level is set, and compares with every version. Its registration does neither.
  if (client.apicurio !== null && level === 'NONE') return { isAccepted: true, reasons: [] }
  const overall = client.apicurio === null || level === null ? await ask('') : null
  if (overall !== null || (level === null && versions.length > 1)) return overall
  // Karapace and older registries only compare with one version.
  for (const version of level?.endsWith('_TRANSITIVE') ? versions.toReversed() : versions.slice(-1)) {
    const verdict = await ask(`/${version}`)
    if (verdict?.isAccepted !== true) return verdict
  }
  return { isAccepted: true, reasons: [] }
}
