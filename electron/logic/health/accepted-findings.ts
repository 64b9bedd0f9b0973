/** The file in which a team accepts findings about its clients, each with a reason. */
import { z } from 'zod'
import { FINDING_KINDS } from '#broker/model'
import { AppError } from '#contract/errors'
import { parseJsonFile } from '../files/text-file.ts'

const FORMAT_VERSION = 1

const AcceptedFinding = z.strictObject({
  kind: z.enum(FINDING_KINDS),
  client: z.string(),
  /** Without it, the entry covers every topic, group and transactional id. */
  subject: z.string().optional(),
  reason: z.string().trim().min(1, 'Explain why the finding is accepted.'),
})
/** One entry of the file. */
export type AcceptedFinding = z.infer<typeof AcceptedFinding>

/** Returns the text of the file. */
export function formatAcceptedFindings(accepted: readonly AcceptedFinding[]): string {
  return `${JSON.stringify({ loupeAcceptedFindings: FORMAT_VERSION, accepted }, null, 2)}\n`
}

/** @throws AppError with code `invalid-input`. */
export function parseAcceptedFindings(text: string): AcceptedFinding[] {
  const content = parseJsonFile(text)
  const version = z.object({ loupeAcceptedFindings: z.int() }).safeParse(content).data?.loupeAcceptedFindings
  if (version === undefined)
    throw new AppError(
      'invalid-input',
      `A file of accepted findings needs "loupeAcceptedFindings": ${FORMAT_VERSION}.`,
    )
  if (version > FORMAT_VERSION)
    throw new AppError(
      'invalid-input',
      `The accepted findings were written by a newer version of Loupe (format ${version}).`,
    )
  const { data, error } = z.object({ accepted: z.array(AcceptedFinding) }).safeParse(content)
  if (data !== undefined) return data.accepted
  const [issue] = error.issues
  throw new AppError('invalid-input', `${issue?.path.join('.')} is not valid: ${issue?.message}`)
}
