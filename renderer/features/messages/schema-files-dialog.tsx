import { Upload, X } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatBytes } from '#broker/data'
import type { AppReader } from '#contract'
import { AppError } from '#contract/errors'
import type { PayloadFormat } from '#contract/payload-formats'
import type { AvroSchema } from '#contract/types/avro-schema'
import { MAX_DESCRIPTOR_SET_BYTES, type ProtoSchema, type SchemaFiles } from '#contract/types/proto-schema'
import { checkSchemaFiles } from '#logic/records/schema-files'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { readTextFile } from '../../domain/files/read-text-file.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { AvroSubjectFields } from './avro-subject-fields.tsx'
import { useSchemaDescription } from './produce/schema-text.ts'

const KINDS = {
  protobuf: {
    name: 'Protobuf',
    help: 'Add the .proto file that defines the message type and the files that it imports, or a descriptor set.',
    addLabel: 'Add .proto files or a descriptor set',
    accept: undefined, // descriptor sets have no usual extension
    typeLabel: 'Message',
  },
  avro: {
    name: 'Avro',
    help: 'Add the .avsc files that the producer used to write the records. Avro data does not identify its schema, so a schema that is only similar can show wrong values.',
    addLabel: 'Add .avsc files',
    accept: '.avsc,.json',
    typeLabel: 'Type',
  },
}

export type SchemaKind = keyof typeof KINDS

export interface SchemaFilesDialogProps {
  readonly kind: SchemaKind
  readonly part: 'key' | 'value'
  readonly format: PayloadFormat
  readonly onChange: (schema: ProtoSchema | AvroSchema) => void
  readonly onClose: () => void
}

/** Lets the user choose the schema and the type of payloads that have no schema id. */
export function SchemaFilesDialog({ kind, part, format, onChange, onClose }: SchemaFilesDialogProps) {
  const client = useClient()
  const { name, help, addLabel, accept, typeLabel } = KINDS[kind]
  const savedProto = kind === 'protobuf' && typeof format === 'object' && 'files' in format ? format : null
  const savedAvro = kind === 'avro' && typeof format === 'object' && 'avroFiles' in format ? format : null
  const [files, setFiles] = useState(savedProto?.files ?? savedAvro?.avroFiles ?? [])
  const [selectedType, setSelectedType] = useState((savedProto ?? savedAvro)?.message)
  const [isContainer, setIsContainer] = useState(
    savedAvro?.container !== undefined || format === 'avro-container',
  )
  const input = useRef<HTMLInputElement>(null)
  const toSchema = (message: string | null): ProtoSchema | AvroSchema =>
    kind === 'protobuf'
      ? { files, message }
      : { avroVersion: 1, avroFiles: files, message, ...(isContainer && { container: 'null' }) }
  const { data, error } = useSchemaDescription(files.length === 0 ? null : toSchema(null))
  const types = data?.messages ?? []
  const type = types.find((each) => each === selectedType) ?? types[0] ?? null
  const loading = useAction({
    run: async (_, load: () => Promise<SchemaFiles>) => checkSchemaFiles(await load()),
    onSuccess: (loadedFiles) => setFiles(loadedFiles),
  })
  const problem = loading.error ?? error
  const addFiles = async (pickedFiles: readonly File[]) => {
    const addedFiles = await Promise.all(pickedFiles.map((file) => readSchemaFile(file, kind, client)))
    return [...new Map([...files, ...addedFiles.flat()].map((file) => [toLabel(file), file])).values()]
  }
  return (
    <Dialog
      name="messages/schema-files"
      isOpen
      title={`Decode ${part}s as ${name}`}
      onClose={onClose}
      result={problem === null ? undefined : <DialogProblem>{errorMessage(problem)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Decode"
          isBusy={loading.isPending}
          disabledReason={type === null ? 'Add a valid schema first.' : null}
          onCancel={onClose}
          onConfirm={() => {
            onChange(toSchema(type))
            onClose()
          }}
        />
      }
    >
      <div className="schema-files">
        <p className="secondary">
          Use this for records without a schema id. {help} Loupe stores a copy, and also uses it when you
          produce to this topic.
        </p>
        {files.length > 0 && (
          <div className="schema-file-list">
            {files.map((file) => (
              <div key={toLabel(file)} className="row">
                <span className="mono truncate fill">{toLabel(file)}</span>
                <IconButton
                  isSmall
                  label={`Remove ${toLabel(file)}`}
                  icon={<X size={13} />}
                  onClick={() => {
                    loading.reset()
                    setFiles(files.filter((otherFile) => otherFile !== file))
                  }}
                />
              </div>
            ))}
          </div>
        )}
        <div>
          <Button data-autofocus icon={<Upload size={13} />} onClick={() => input.current?.click()}>
            {addLabel}
          </Button>
        </div>
        <input
          ref={input}
          hidden
          multiple
          type="file"
          accept={accept}
          aria-label={`${name} files`}
          onChange={({ currentTarget }) => {
            const pickedFiles = [...(currentTarget.files ?? [])]
            currentTarget.value = '' // reset, so that choosing the same file again fires a change event
            if (pickedFiles.length > 0) loading.mutate(() => addFiles(pickedFiles))
          }}
        />
        {kind === 'avro' && <AvroSubjectFields files={files} onLoad={loading.mutate} />}
        {type !== null && (
          <SelectField
            label={typeLabel}
            isSearchable
            value={type}
            options={types.map((value) => ({ value, label: value }))}
            onChange={setSelectedType}
          />
        )}
        {kind === 'avro' && (
          <Switch
            label={`Each ${part} is an object container`}
            help="This schema is then used only for producing. An Avro container file includes its own schema."
            isChecked={isContainer}
            onChange={setIsContainer}
          />
        )}
      </div>
    </Dialog>
  )
}

/**
 * An added file replaces the one with the same label. A picked file has no folder in its name, so only its package or
 * namespace tells `a/types.proto` from `b/types.proto`.
 */
function toLabel({ name, text }: SchemaFiles[number]): string {
  const [, scope] =
    /(?:^|;)[ \t]*package\s+([\w.]+)\s*;/m.exec(text) ?? /"namespace"\s*:\s*"([\w.]+)"/.exec(text) ?? []
  return scope === undefined ? name : `${name} (${scope})`
}

/** @throws AppError with code `invalid-input`. */
async function readSchemaFile(file: File, kind: SchemaKind, client: AppReader): Promise<SchemaFiles> {
  const { name } = file
  if (kind === 'avro' || /\.proto$/i.test(name)) return [{ name, text: await readTextFile(file) }]
  if (file.size > MAX_DESCRIPTOR_SET_BYTES)
    throw new AppError('invalid-input', `${name} is larger than ${formatBytes(MAX_DESCRIPTOR_SET_BYTES)}.`)
  return client.producing.readDescriptorSet({
    name,
    base64: new Uint8Array(await file.arrayBuffer()).toBase64(),
  })
}
