import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { errorMessage } from '../../../domain/describe-error.tsx'
import { schemaQueries } from '../../../domain/queries.ts'
import { Button } from '../../../ui/button.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { SelectField } from '../../../ui/select-field.tsx'
import type { DraftSchema } from './draft.ts'
import { defaultSubject, type SchemaPart, strategyOf, useProtoSchema } from './payload-schema.ts'
import { useSchemaText } from './schema-text.ts'

export interface SchemaPickerProps {
  readonly topic: string
  readonly part: SchemaPart
  readonly schema: DraftSchema | null
  /** Called with null if the user chooses to send the text without a schema. */
  readonly onChange: (schema: DraftSchema | null) => void
  readonly onInsertSample: (text: string) => void
}

/** Selects the schema of a key or value. Hidden if the connection has no registry, or the registry has no schemas. */
export function SchemaPicker(props: SchemaPickerProps) {
  const { part, schema } = props
  const list = useQuery(schemaQueries.list(useClient(), useConnectionId()))
  const subjects = list.data?.subjects ?? []
  const protoSchema = useProtoSchema(part)
  if (subjects.length === 0 && schema === null && protoSchema === undefined) return null
  return (
    <PopoverButton
      label={
        schema === null
          ? 'No schema'
          : 'files' in schema
            ? schema.message
            : `${schema.subject} v${schema.version}`
      }
      name={`Schema of the ${part}`}
      title={`Schema of the ${part}`}
      width={340}
    >
      {(close) => <SchemaForm {...props} subjects={subjects} onClose={close} />}
    </PopoverButton>
  )
}

const NO_SUBJECT = ''
/**
 * The option value for the `.proto` files. It cannot collide with a subject, because subject names contain no control
 * characters.
 */
const PROTO_FILES = '\tfiles'

function SchemaForm(
  props: SchemaPickerProps & { readonly subjects: readonly string[]; readonly onClose: () => void },
) {
  const { topic, part, schema, subjects, onChange, onInsertSample, onClose } = props
  const client = useClient()
  const connectionId = useConnectionId()
  const topicFiles = useProtoSchema(part)
  const hasFiles = schema !== null && 'files' in schema
  const protoSchema = hasFiles ? schema : topicFiles
  const registered = hasFiles ? null : schema
  const subject = registered?.subject ?? NO_SUBJECT
  const versions = useQuery({
    ...schemaQueries.versions(client, connectionId, subject),
    enabled: subject !== NO_SUBJECT,
  })
  const text = useSchemaText(schema)
  const select = async (next: string) => {
    if (next === NO_SUBJECT) return onChange(null)
    if (next === PROTO_FILES) return onChange(protoSchema ?? null)
    const [latest] = await client.schemas.versions({ connectionId, subject: next })
    if (latest !== undefined)
      onChange({ subject: next, version: latest.version, id: latest.id, message: null })
  }
  const topicSubjects = subjects.filter(
    (name) => name.startsWith(`${topic}-`) || name === defaultSubject(topic, part),
  )
  const options = [...topicSubjects, ...subjects.filter((name) => !topicSubjects.includes(name))]
  return (
    // Focus the panel instead of the field, because focusing the field would open the subject list.
    <div className="schema-picker" data-autofocus tabIndex={-1}>
      <SelectField
        label="Subject"
        isSearchable
        value={hasFiles ? PROTO_FILES : subject}
        help={
          schema === null
            ? 'The text is sent as it is.'
            : hasFiles
              ? 'The message is sent without a schema id.'
              : `Serializers find this subject with ${strategyOf(subject, topic, part)}.`
        }
        options={[
          { value: NO_SUBJECT, label: 'Without a schema' },
          ...(protoSchema === undefined ? [] : [{ value: PROTO_FILES, label: 'Your .proto files' }]),
          ...options.map((value) => ({ value, label: value })),
        ]}
        onChange={(next) => void select(next)}
      />
      {registered !== null && (
        <SelectField
          label="Version"
          value={String(registered.version)}
          options={(versions.data ?? [registered]).map(({ version, id }) => ({
            value: String(version),
            label: `${version} (id ${id})`,
          }))}
          onChange={(next) => {
            const selectedVersion = versions.data?.find(({ version }) => String(version) === next)
            if (selectedVersion !== undefined)
              onChange({ ...registered, version: selectedVersion.version, id: selectedVersion.id })
          }}
        />
      )}
      {schema !== null && (text.data?.messages.length ?? 0) > 1 && (
        <SelectField
          label="Message"
          value={schema.message ?? text.data?.messages[0] ?? ''}
          options={(text.data?.messages ?? []).map((value) => ({ value, label: value }))}
          onChange={(message) => onChange({ ...schema, message })}
        />
      )}
      {text.error !== null && <p className="payload-file-problem">{errorMessage(text.error)}</p>}
      {schema !== null && (
        <Button
          isSmall
          disabledReason={text.data === undefined ? 'The schema is not loaded.' : null}
          onClick={() => {
            if (text.data !== undefined) onInsertSample(text.data.sample)
            onClose()
          }}
        >
          Insert a sample value
        </Button>
      )}
    </div>
  )
}
