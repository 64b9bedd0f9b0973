import { Upload, X } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatBytes } from '#contract/logic/format-bytes'
import type { PayloadFormat } from '#contract/messages'
import { MAX_PROTO_CHARACTERS, MAX_PROTO_FILES, ProtoSchema } from '#contract/proto-schema'
import { readTextFile } from '../../domain/files/read-text-file.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/select-field.tsx'
import { useSchemaDescription } from './produce/schema-text.ts'

export interface ProtoDialogProps {
  readonly part: 'key' | 'value'
  readonly format: PayloadFormat
  readonly onChange: (schema: ProtoSchema) => void
  readonly onClose: () => void
}

const TOO_LARGE_MESSAGE = `The limit is ${MAX_PROTO_FILES} files and ${formatBytes(MAX_PROTO_CHARACTERS)} in total.`

/** Lets the user choose the `.proto` files and the message type for a topic that does not use a schema registry. */
export function ProtoDialog({ part, format, onChange, onClose }: ProtoDialogProps) {
  const savedSchema = typeof format === 'object' && 'files' in format ? format : null
  const [files, setFiles] = useState(savedSchema?.files ?? [])
  const [selectedMessageType, setSelectedMessageType] = useState(savedSchema?.message)
  const [fileProblem, setFileProblem] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const { data, error } = useSchemaDescription(files.length === 0 ? null : { files, message: null })
  const messageTypes = data?.messages ?? []
  const messageType = messageTypes.find((name) => name === selectedMessageType) ?? messageTypes[0] ?? null
  const problem = fileProblem ?? (error === null ? null : errorMessage(error))
  const addFiles = async (pickedFiles: readonly File[]) => {
    if (pickedFiles.some(({ size }) => size > MAX_PROTO_CHARACTERS)) return setFileProblem(TOO_LARGE_MESSAGE)
    const addedFiles = await Promise.all(
      pickedFiles.map(async (file) => ({ name: file.name, text: (await readTextFile(file)).text })),
    )
    const mergedFiles = [...new Map([...files, ...addedFiles].map((file) => [file.name, file])).values()]
    if (!ProtoSchema.shape.files.safeParse(mergedFiles).success) return setFileProblem(TOO_LARGE_MESSAGE)
    setFileProblem(null)
    setFiles(mergedFiles)
  }
  return (
    <Dialog
      isOpen
      title={`Decode ${part}s as Protobuf`}
      onClose={onClose}
      result={problem === null ? undefined : <DialogProblem>{problem}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Decode"
          disabledReason={messageType === null ? 'Add a valid .proto file first.' : null}
          onCancel={onClose}
          onConfirm={() => {
            onChange({ files, message: messageType })
            onClose()
          }}
        />
      }
    >
      <div className="proto-files">
        <p className="secondary">
          Use this for records that were produced without a schema registry. Add the file that defines the
          message type, and the files that it imports. Loupe stores a copy of the files, and also uses them
          when you produce to this topic.
        </p>
        {files.map((file) => (
          <div key={file.name} className="row">
            <span className="mono truncate fill">{file.name}</span>
            <IconButton
              isSmall
              label={`Remove ${file.name}`}
              icon={<X size={13} />}
              onClick={() => setFiles(files.filter((otherFile) => otherFile !== file))}
            />
          </div>
        ))}
        <div>
          <Button data-autofocus icon={<Upload size={13} />} onClick={() => input.current?.click()}>
            Add .proto files
          </Button>
        </div>
        <input
          ref={input}
          hidden
          multiple
          type="file"
          accept=".proto"
          aria-label="Protobuf files"
          onChange={({ currentTarget }) => {
            const selectedFiles = [...(currentTarget.files ?? [])]
            currentTarget.value = '' // reset, so that choosing the same file again fires a change event
            if (selectedFiles.length > 0)
              addFiles(selectedFiles).catch((cause: unknown) => setFileProblem(errorMessage(cause)))
          }}
        />
        {messageType !== null && (
          <SelectField
            label="Message"
            isSearchable
            value={messageType}
            options={messageTypes.map((value) => ({ value, label: value }))}
            onChange={setSelectedMessageType}
          />
        )}
      </div>
    </Dialog>
  )
}
