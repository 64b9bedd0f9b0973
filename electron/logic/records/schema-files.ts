/** Collects the files of a schema that the user chooses for payloads without a schema id. */
import { AppError } from '#contract/errors'
import type { SchemaVersion } from '#contract/kafka/schemas'
import { MAX_SCHEMA_FILE_CHARACTERS, MAX_SCHEMA_FILES, SchemaFiles } from '#contract/types/proto-schema'

/** @throws AppError with code `invalid-input` if the files exceed the limits. */
export function checkSchemaFiles(files: Readonly<SchemaFiles>): SchemaFiles {
  const { data } = SchemaFiles.safeParse(files)
  if (data !== undefined) return data
  throw new AppError(
    'invalid-input',
    `The schema is too large. The limit is ${MAX_SCHEMA_FILES} files and ${MAX_SCHEMA_FILE_CHARACTERS} characters in total, and 255 characters for a name.`,
  )
}

/**
 * Returns the Avro schema of a version, followed by all schemas that it references. A `version` of null is the latest.
 * @throws AppError with code `not-found` or `invalid-input`; any error of `listVersions`.
 */
export async function readAvroSubject(
  start: { readonly subject: string; readonly version: number | null },
  listVersions: (subject: string) => Promise<readonly SchemaVersion[]>,
): Promise<SchemaFiles> {
  const files: SchemaFiles = []
  const pending = [start] // grows by the references
  for (const { subject, version } of pending) {
    const found = (await listVersions(subject)).find((each) =>
      version === null ? !each.isDeleted : each.version === version,
    )
    if (found === undefined)
      throw new AppError(
        'not-found',
        `The subject ${subject} has no version ${version ?? 'that is not deleted'}.`,
      )
    if (found.type !== 'AVRO') throw new AppError('invalid-input', `The schema of ${subject} is not Avro.`)
    // Two paths can lead to the same schema.
    if (files.some(({ text }) => text === found.text)) continue
    files.push({ name: `${subject} v${found.version}`, text: found.text })
    checkSchemaFiles(files)
    pending.push(...found.references)
  }
  return files
}
