import { useQuery } from '@tanstack/react-query'
import { type DirectSchema } from '#contract/types/direct-schema'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { IgnoreRules } from '../../../domain/records/ignore-rules.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import { Button } from '../../../ui/button.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import type { DraftSchema } from './draft.ts'
import {
  defaultSubject,
  inferSubjectNameStrategy,
  type SchemaPart,
  useDirectSchema,
} from './payload-schema.ts'
import { useSchemaDescription } from './schema-text.ts'

export interface SchemaPickerProps {
  readonly topic: string
  readonly part: SchemaPart
  readonly schema: DraftSchema | null
  /** Called with null if the user chooses to send the text without a schema. */
  readonly onChange: (schema: DraftSchema | null) => void
  readonly onInsertSample: (text: string) => void
}

export function describeDirect(schema: DirectSchema) {
  if ('files' in schema)
    return {
      name: schema.message,
      option: 'Your .proto files',
      help: 'The Protobuf message is sent without a schema id.',
    }
  if ('avroFiles' in schema)
    return schema.container === undefined
      ? { name: schema.message, option: 'Your Avro schema', help: 'The value is sent without a schema id.' }
      : { name: 'Avro container', option: 'Avro container', help: 'Each record contains the schema.' }
  if ('source' in schema)
    return {
      name: schema.name,
      option: 'Your decoder',
      help: 'The decoder’s encode function produces the bytes.',
    }
  const name = schema.vendorKey.startsWith('glue') ? 'AWS Glue' : 'Apicurio'
  return { name, option: name, help: `The schema is ${schema.vendorKey}.` }
}

const NO_SUBJECT = ''
/**
 * The option value for a direct schema. It starts with a tab, so it cannot collide with a subject: subject names
 * contain no control characters.
 */
const DIRECT_OPTION = '\tfiles'

/**
 * Lets the user choose the schema for a key or value. Renders nothing if there is nothing to choose from: no registry
 * subjects and no schema of the user.
 */
export function SchemaPicker({ topic, part, schema, onChange, onInsertSample }: SchemaPickerProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const subjects = useQuery(schemaQueries.list(client, connectionId)).data?.subjects ?? []
  const topicDirectSchema = useDirectSchema(part)
  const isDirect = schema !== null && !('id' in schema)
  const directSchema = isDirect ? schema : topicDirectSchema
  const registrySchema = isDirect ? null : schema
  const types = registrySchema?.types
  const subject = registrySchema?.subject ?? NO_SUBJECT
  const versionsQuery = useQuery({
    ...schemaQueries.versions(client, connectionId, subject),
    enabled: subject !== NO_SUBJECT,
  })
  const schemaDescription = useSchemaDescription(schema)
  const selectSubject = async (selectedOption: string) => {
    if (selectedOption === NO_SUBJECT) return onChange(null)
    if (selectedOption === DIRECT_OPTION) return onChange(directSchema ?? schema)
    const [latest] = await client.schemas.versions({ connectionId, subject: selectedOption })
    if (latest !== undefined)
      onChange({ subject: selectedOption, version: latest.version, id: latest.id, message: null })
  }
  const topicSubjects = subjects.filter(
    (name) => name.startsWith(`${topic}-`) || name === defaultSubject(topic, part),
  )
  const sortedSubjects = [...topicSubjects, ...subjects.filter((name) => !topicSubjects.includes(name))]
  if (subjects.length === 0 && schema === null && directSchema === undefined) return null
  return (
    <>
      <SelectField
        label="Subject"
        isSearchable
        value={isDirect || types ? DIRECT_OPTION : subject}
        help={
          schema === null
            ? undefined
            : isDirect
              ? describeDirect(schema).help
              : types
                ? `The text is encoded as the first type that it matches: ${types.map(({ name }) => name).join(', ')}.`
                : `Serializers find this subject with ${inferSubjectNameStrategy(subject, topic, part)}.`
        }
        options={[
          { value: NO_SUBJECT, label: 'Without a schema' },
          ...(directSchema === undefined
            ? []
            : [{ value: DIRECT_OPTION, label: describeDirect(directSchema).option }]),
          ...(types ? [{ value: DIRECT_OPTION, label: 'The type that fits' }] : []),
          ...sortedSubjects.map((value) => ({ value, label: value })),
        ]}
        onChange={(next) => void selectSubject(next)}
      />
      {registrySchema !== null && (
        <SelectField
          label="Version"
          value={String(registrySchema.version)}
          options={(versionsQuery.data ?? [registrySchema]).map(({ version, id }) => ({
            value: String(version),
            label: `${version} (id ${id})`,
          }))}
          onChange={(next) => {
            const selectedVersion = versionsQuery.data?.find(({ version }) => String(version) === next)
            if (selectedVersion !== undefined)
              onChange({
                ...registrySchema,
                version: selectedVersion.version,
                id: selectedVersion.id,
                types: undefined,
              })
          }}
        />
      )}
      {schema !== null && 'message' in schema && (schemaDescription.data?.messages.length ?? 0) > 1 && (
        <SelectField
          label="Message"
          value={schema.message ?? schemaDescription.data?.messages[0] ?? ''}
          options={(schemaDescription.data?.messages ?? []).map((value) => ({ value, label: value }))}
          onChange={(message) => onChange({ ...schema, message, ...(types && { types: undefined }) })}
        />
      )}
      {registrySchema !== null && (
        <IgnoreRules
          names={schemaDescription.data?.writeRules ?? []}
          ignoredNames={registrySchema.ignoreRules}
          onChange={(ignoreRules) => onChange({ ...registrySchema, ignoreRules })}
        />
      )}
      {schemaDescription.error !== null && (
        <p className="payload-file-problem">{errorMessage(schemaDescription.error)}</p>
      )}
      {schema !== null && 'message' in schema && (
        <Button
          isSmall
          disabledReason={schemaDescription.data === undefined ? 'The schema is not loaded.' : null}
          onClick={() => {
            if (schemaDescription.data !== undefined) onInsertSample(schemaDescription.data.sample)
          }}
        >
          Insert a sample value
        </Button>
      )}
    </>
  )
}
