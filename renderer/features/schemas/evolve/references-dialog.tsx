import { useQuery } from '@tanstack/react-query'
import { X } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { z } from 'zod'
import { AppError } from '#contract/errors'
import type { SchemaReference, SchemaText, SchemaType, SchemaVersion } from '#contract/kafka/schemas'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import { parseJson } from '../../../lib/json-lossless.ts'
import { IconButton } from '../../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { TYPE_LABELS } from '../schema-text.ts'

export interface ReferencesDialogProps {
  readonly draft: SchemaText
  readonly onChange: (references: SchemaReference[]) => void
  readonly onClose: () => void
}

const NAME_HELP: Readonly<Record<SchemaType, string>> = {
  AVRO: 'the full name of the type, such as shop.Money',
  PROTOBUF: 'the path in the import statement, such as money.proto',
  JSON: 'the URL in $ref, such as money.json',
}

const AvroName = z.object({ name: z.string(), namespace: z.string().nullish() })

/** Edits the references of a draft. */
export function ReferencesDialog({ draft, onChange, onClose }: ReferencesDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const subjectsQuery = useQuery(schemaQueries.list(client, connectionId))
  const [rows, setRows] = useState(() => draft.references.map((reference, id) => ({ ...reference, id })))
  const adding = useAction({
    run: async ({ client }, subject: string): Promise<SchemaReference> => {
      const latest = (await client.schemas.versions({ connectionId, subject })).find(
        ({ isDeleted }) => !isDeleted,
      )
      if (latest?.type !== draft.type)
        throw new AppError(
          'invalid-input',
          `${subject} has no current version in the format ${TYPE_LABELS[draft.type]}.`,
        )
      return { name: suggestName(subject, latest), subject, version: latest.version }
    },
    onSuccess: (reference) =>
      setRows((current) => [...current, { ...reference, id: (current.at(-1)?.id ?? 0) + 1 }]),
  })
  const references = rows.map(({ name, subject, version }) => ({ name: name.trim(), subject, version }))
  const namingProblem = findNamingProblem(references.map(({ name }) => name))
  const error = adding.error ?? subjectsQuery.error
  const apply = () => {
    if (namingProblem !== null) return
    if (JSON.stringify(references) !== JSON.stringify(draft.references)) onChange(references)
    onClose()
  }
  return (
    <Dialog
      name="schemas/references-of-the-draft"
      isOpen
      title="References of the draft"
      width={600}
      onClose={onClose}
      onSubmit={apply}
      result={error !== null && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Apply"
          isBusy={adding.isPending}
          disabledReason={namingProblem}
          onCancel={onClose}
        />
      }
    >
      <p className="secondary">
        A reference lets the draft use a version of another subject. Its name is {NAME_HELP[draft.type]}.
      </p>
      {rows.map((row) => (
        <ReferenceRow
          key={row.id}
          reference={row}
          isNew={row.id === rows.at(-1)?.id && row.subject === adding.data?.subject}
          onChange={(next) => setRows(rows.map((each) => (each === row ? { ...row, ...next } : each)))}
          onRemove={() => setRows(rows.filter((each) => each !== row))}
        />
      ))}
      <SelectField
        key={rows.at(-1)?.id} // clears the search text after a choice
        label="Add a subject"
        isSearchable
        value=""
        options={(subjectsQuery.data?.subjects ?? []).map((value) => ({ value, label: value }))}
        onChange={(subject) => adding.mutate(subject)}
      />
    </Dialog>
  )
}

function ReferenceRow(props: {
  readonly reference: SchemaReference
  /** The name of a new reference is only a suggestion, so it gets the focus. */
  readonly isNew: boolean
  readonly onChange: (change: Partial<SchemaReference>) => void
  readonly onRemove: () => void
}) {
  const { name, subject, version } = props.reference
  const nameInput = useRef<HTMLInputElement>(null)
  useEffect(() => {
    if (props.isNew) nameInput.current?.focus()
  }, [props.isNew])
  const { data = [] } = useQuery(schemaQueries.versions(useClient(), useConnectionId(), subject))
  const versions = new Set([
    ...data.filter(({ isDeleted }) => !isDeleted).map((each) => each.version),
    version,
  ])
  return (
    <div className="reference-row">
      <Name text={subject} />
      <SelectField
        ariaLabel={`Version of ${subject}`}
        value={String(version)}
        options={[...versions].map((each) => ({ value: String(each), label: `Version ${each}` }))}
        onChange={(next) => props.onChange({ version: Number(next) })}
      />
      <TextField
        ariaLabel={`Name for ${subject}`}
        placeholder="Name"
        isData
        inputRef={nameInput}
        maxLength={2_000}
        value={name}
        onChange={(next) => props.onChange({ name: next })}
      />
      <IconButton isSmall label={`Remove ${subject}`} icon={<X size={13} />} onClick={props.onRemove} />
    </div>
  )
}

function findNamingProblem(names: readonly string[]): string | null {
  if (names.includes('')) return 'Each reference needs a name.'
  const repeatedName = names.find((name, index) => names.indexOf(name) < index)
  return repeatedName === undefined ? null : `Two references have the name ${repeatedName}.`
}

/** Confluent's serializers name the subject of an import after its path. Avro needs the name of the type. */
function suggestName(subject: string, { type, text }: SchemaVersion): string {
  const names =
    type === 'AVRO' && parseJson(text).isOk ? AvroName.safeParse(JSON.parse(text)).data : undefined
  if (names === undefined) return subject
  return names.namespace && !names.name.includes('.') ? `${names.namespace}.${names.name}` : names.name
}
