import { useQuery } from '@tanstack/react-query'
import type { SchemaFiles } from '#contract/types/proto-schema'
import { readAvroSubject } from '#logic/records/schema-files'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { schemaQueries } from '../../domain/requests/queries.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'

export interface AvroSubjectFieldsProps {
  readonly files: SchemaFiles
  /** Receives the function that loads the files which replace `files`. */
  readonly onLoad: (load: () => Promise<SchemaFiles>) => void
}

/** The name that `readAvroSubject` gives to the copy of a version. */
const COPY_NAME = /^(.*) v(\d+)$/s

/** Takes an Avro schema from the registry. Renders nothing if the connection has no subjects. */
export function AvroSubjectFields({ files, onLoad }: AvroSubjectFieldsProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const subjects = useQuery(schemaQueries.list(client, connectionId)).data?.subjects ?? []
  const [, subject = '', version = ''] = COPY_NAME.exec(files[0]?.name ?? '') ?? []
  const versions = useQuery({
    ...schemaQueries.versions(client, connectionId, subject),
    enabled: subject !== '',
  })
  if (subjects.length === 0) return null
  const load = (start: Parameters<typeof readAvroSubject>[0]) =>
    onLoad(() => readAvroSubject(start, (name) => client.schemas.versions({ connectionId, subject: name })))
  return (
    <div className="schema-subject">
      <SelectField
        label="Or copy a subject"
        isSearchable
        value={subject}
        options={subjects.map((value) => ({ value, label: value }))}
        onChange={(next) => load({ subject: next, version: null })}
      />
      {subject !== '' && (
        <SelectField
          label="Version"
          width={90}
          value={version}
          options={(versions.data?.map((each) => String(each.version)) ?? [version]).map((value) => ({
            value,
            label: value,
          }))}
          onChange={(next) => load({ subject, version: Number(next) })}
        />
      )}
    </div>
  )
}
