import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { Upload } from 'lucide-react'
import { useRef, useState } from 'react'
import { formatBytes } from '#broker/data'
import type { PayloadFormat } from '#contract/payload-formats'
import { type DecoderPlugin, MAX_DECODER_CHARACTERS } from '#contract/types/direct-schema'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTextFile } from '../../domain/files/read-text-file.ts'
import { PayloadText } from '../../domain/records/payload-text.tsx'
import { HAS_RECORDS_META, useMasking } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { CodeEditor } from '../../ui/code-editor/code-editor.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { readNewestRecords } from './read-newest-records.ts'

const PREVIEW_DELAY_MS = 400
const PREVIEW_RECORD_COUNT = 5
const TOO_LARGE_MESSAGE = `A decoder can be at most ${formatBytes(MAX_DECODER_CHARACTERS)}.`

const TEMPLATE = `// bytes is a Uint8Array. Return text, or a value to show as JSON.
export function decode(bytes, { topic, isKey, headers }) {
  return { version: bytes[0], body: [...bytes.subarray(1)] }
}

// Optional, to produce and to change records.
export function encode({ version, body }) {
  return Uint8Array.from([version, ...body])
}
`

interface DecoderDialogProps {
  readonly topic: string
  readonly part: 'key' | 'value'
  readonly format: PayloadFormat
  readonly onChange: (decoder: DecoderPlugin) => void
  readonly onClose: () => void
}

/** Edits the decoder of a topic, and shows what it makes of the newest records. */
export function DecoderDialog({ topic, part, format, onChange, onClose }: DecoderDialogProps) {
  const [decoder, setDecoder] = useState<DecoderPlugin>(
    typeof format === 'object' && 'source' in format
      ? format
      : { decoderVersion: 1, name: 'decoder.js', source: TEMPLATE },
  )
  const [fileProblem, setFileProblem] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const openFile = async (file: File) => {
    if (file.size > MAX_DECODER_CHARACTERS) return setFileProblem(TOO_LARGE_MESSAGE)
    setDecoder({ ...decoder, name: file.name, source: await readTextFile(file) })
    setFileProblem(null)
  }
  return (
    <Dialog
      name="messages/decoder"
      isOpen
      width={760}
      title={`Decode ${part}s with JavaScript`}
      onClose={onClose}
      result={fileProblem === null ? undefined : <DialogProblem>{fileProblem}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Decode"
          disabledReason={decoder.source.length > MAX_DECODER_CHARACTERS ? TOO_LARGE_MESSAGE : null}
          onCancel={onClose}
          onConfirm={() => {
            onChange(decoder)
            onClose()
          }}
        />
      }
    >
      <div className="schema-files">
        <div className="row">
          <span className="secondary fill">
            Loupe stores a copy of the decoder for this topic. Filters, SQL, exports and copies use the
            decoder’s output.
          </span>
          <Button icon={<Upload size={13} />} onClick={() => input.current?.click()}>
            Open a file
          </Button>
        </div>
        <input
          ref={input}
          hidden
          type="file"
          accept=".js,.mjs,.cjs"
          aria-label="Decoder file"
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0]
            currentTarget.value = '' // so that the same file can be opened again
            if (file !== undefined)
              openFile(file).catch((cause: unknown) => setFileProblem(errorMessage(cause)))
          }}
        />
        <CodeEditor
          label="Code of the decoder"
          language="javascript"
          height={240}
          value={decoder.source}
          onChange={(source) => setDecoder((current) => ({ ...current, source }))}
        />
        <DecoderPreview topic={topic} part={part} decoder={decoder} />
      </div>
    </Dialog>
  )
}

function DecoderPreview({
  topic,
  part,
  decoder,
}: Pick<DecoderDialogProps, 'topic' | 'part'> & { readonly decoder: DecoderPlugin }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { isMasking } = useMasking()
  const [settledDecoder] = useDebouncedValue(decoder, PREVIEW_DELAY_MS)
  const formats = {
    key: 'hex',
    value: 'hex',
    [part]: { ...settledDecoder, showsErrors: !isMasking },
  } as const
  const { data, error } = useQuery({
    queryKey: [...connectionKey(connectionId), 'decoder-preview', topic, formats],
    queryFn: ({ signal }) =>
      readNewestRecords(client, { connectionId, topic, formats, limit: PREVIEW_RECORD_COUNT }, signal),
    meta: HAS_RECORDS_META,
    gcTime: 0,
    retry: false,
  })
  return (
    <section className="decoder-preview" aria-label="Preview" tabIndex={0}>
      <strong>The newest records</strong>
      {error !== null && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      {data?.length === 0 && <span className="secondary">The topic has no records.</span>}
      {data?.map(({ partition, offset, [part]: { kind, text, undecodedReason } }) => (
        <div key={`${partition} ${offset}`}>
          <div className="row">
            <span className="mono muted nowrap">
              {partition}@{offset}
            </span>
            <PayloadText isInline kind={kind} text={text} />
          </div>
          {undecodedReason !== undefined && <DialogProblem>{undecodedReason}</DialogProblem>}
        </div>
      ))}
    </section>
  )
}
