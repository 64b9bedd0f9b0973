import { Upload } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatBytes } from '#broker/data'
import { MAX_VALUE_BYTES } from '#contract/values'
import { readBase64 } from '../../../lib/read-base64.ts'
import { Button } from '../../../ui/button.tsx'
import type { Suggestions } from '../../../ui/code-editor/code-editor-props.ts'
import { TemplateInput } from './bulk/template-input.tsx'
import type { FileContent, PayloadDraft } from './draft.ts'

export interface PayloadInputProps {
  /** The accessible name of the field, for example `Key`. */
  readonly label: string
  readonly draft: PayloadDraft
  readonly placeholder?: string
  readonly isInvalid: boolean
  /** Suggests template expressions. Undefined if templates are turned off. */
  readonly suggest: ((line: string, caret: number) => Suggestions | null) | undefined
  readonly onChange: (draft: PayloadDraft) => void
  readonly onSubmit: () => void
}

/** Single-line editor for a record key or header value. */
export function PayloadLineEditor(props: PayloadInputProps) {
  const { label, draft, onChange } = props
  switch (draft.mode) {
    case 'text':
      return <TemplateInput {...props} value={draft.text} onChange={(text) => onChange({ ...draft, text })} />
    case 'hex':
      return (
        <TemplateInput
          {...props}
          label={`${label} as hex`}
          value={draft.hex}
          placeholder="6f 6b"
          suggest={undefined}
          onChange={(hex) => onChange({ ...draft, hex })}
        />
      )
    case 'file':
      return <FileInput label={label} file={draft.file} onChange={(file) => onChange({ ...draft, file })} />
    case 'empty':
      return <span className="payload-none">empty, 0 bytes</span>
    case 'null':
      return <span className="payload-none">null</span>
  }
}

export interface FileInputProps {
  readonly label: string
  readonly file: FileContent | null
  readonly onChange: (file: FileContent) => void
}

/** Lets the user choose a file, whose bytes are sent unchanged. */
export function FileInput({ label, file, onChange }: FileInputProps) {
  const input = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const loadFile = async (selectedFile: File) => {
    setProblem(null)
    if (selectedFile.size > MAX_VALUE_BYTES) {
      setProblem(
        `The size of ${selectedFile.name} is ${formatBytes(selectedFile.size)}. The limit is ${formatBytes(MAX_VALUE_BYTES)}.`,
      )
      return
    }
    try {
      onChange({
        name: selectedFile.name,
        sizeBytes: selectedFile.size,
        base64: await readBase64(selectedFile),
      })
    } catch {
      setProblem(`${selectedFile.name} could not be read.`)
    }
  }
  return (
    <span className="payload-file">
      <Button isSmall icon={<Upload size={13} />} onClick={() => input.current?.click()}>
        Choose file
      </Button>
      {problem !== null ? (
        <span className="payload-file-problem" role="alert">
          {problem}
        </span>
      ) : file === null ? (
        <span className="muted">No file chosen</span>
      ) : (
        <>
          <span className="mono truncate">{file.name}</span>
          <span className="muted nowrap">{formatBytes(file.sizeBytes)}, sent unchanged</span>
        </>
      )}
      <input
        ref={input}
        hidden
        type="file"
        aria-label={`File for the ${label.toLowerCase()}`}
        onChange={(event) => {
          const [selectedFile] = event.currentTarget.files ?? []
          event.currentTarget.value = '' // reset, so that choosing the same file again fires a change event
          if (selectedFile !== undefined) void loadFile(selectedFile)
        }}
      />
    </span>
  )
}
