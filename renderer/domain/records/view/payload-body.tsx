/** Draws a key, a value or a header in the form that `record-texts.ts` has chosen. */
import { Download } from 'lucide-react'
import { useState } from 'react'
import { formatBytes } from '#broker/data'
import type { Payload } from '#contract/kafka/messages'
import { saveFile } from '../../../lib/save-file.ts'
import { IconButton, LinkButton } from '../../../ui/button.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { CaveatNotes } from '../../caveats/caveat-notes.tsx'
import { JsonTree, type RenderScalarActions } from '../json-tree.tsx'
import { PayloadText } from '../payload-text.tsx'
import { HexView, LongText } from './long-payload.tsx'
import { MarkedText, type Marks } from './marked-text.tsx'
import { type RecordText, readCopiedText } from './record-texts.ts'

/** A longer key or header is folded, so that it does not push the rest of the record away. */
const MAX_UNFOLDED_CHARACTERS = 1_000

export interface PayloadBodyProps {
  readonly payload: Payload
  readonly source: RecordText
  readonly marks: Marks
  /** `key`, `value` or `header <name>`. It appears in labels. */
  readonly label: string
  readonly actions?: RenderScalarActions | undefined
}

export function PayloadBody(props: PayloadBodyProps) {
  const { kind, caveats, undecodedReason } = props.payload
  if (kind === 'null' || kind === 'empty')
    return (
      <p>
        <PayloadText kind={kind} text="" />{' '}
        {kind === 'null' && props.source.part === 'value' && (
          <span className="muted">Tombstone: deletes the key in a compacted topic.</span>
        )}
      </p>
    )
  return (
    <>
      {caveats !== undefined && <CaveatNotes caveats={caveats} />}
      {undecodedReason !== null && props.source.part === 'value' && (
        <p className="muted">{undecodedReason}</p>
      )}
      <Content {...props} />
    </>
  )
}

function Content({ payload, source: { form, text, part }, marks, label, actions }: PayloadBodyProps) {
  const [isUnfolded, setUnfolded] = useState(false)
  if (form === 'hex') return <HexView payload={payload} partLabel={label} />
  if (form === 'lines') return <LongText {...{ text, marks }} partLabel={label} />
  if (form === 'tree')
    return <JsonTree {...{ text, marks, actions }} label={part === 'value' ? 'JSON' : 'Key'} />
  if (part === 'value' && payload.kind === 'json' && !text.startsWith('<') && marks.matches.length === 0)
    return <PayloadText kind="json" text={text} />
  const isFolded =
    part !== 'value' && !isUnfolded && text.length > MAX_UNFOLDED_CHARACTERS && marks.current === null
  const lineEnd = text.lastIndexOf('\n', MAX_UNFOLDED_CHARACTERS)
  const end = isFolded ? (lineEnd > 0 ? lineEnd : MAX_UNFOLDED_CHARACTERS) : text.length
  return (
    <div className="json-tree-scalar mono">
      <MarkedText {...{ text, marks, end }} />
      {isFolded && (
        <LinkButton onClick={() => setUnfolded(true)}>… Show all {formatBytes(payload.sizeBytes)}</LinkButton>
      )}
    </div>
  )
}

export function PayloadActions({
  payload,
  label,
  fileName,
}: Pick<PayloadBodyProps, 'payload' | 'label'> & { readonly fileName: string }) {
  if (payload.sizeBytes <= 0 || payload.isPartial === true) return null
  return (
    <span className="json-tree-actions">
      <CopyButton isSmall what={`the ${label}`} text={readCopiedText(payload) ?? ''} />
      <IconButton
        isSmall
        label={`Save the ${label} to a file`}
        icon={<Download size={13} />}
        onClick={() => savePayload(payload, fileName)}
      />
    </span>
  )
}

/** Saves the raw bytes of the payload to a file. */
export function savePayload(payload: Payload, fileName: string): void {
  const extension = payload.kind === 'json' ? 'json' : payload.kind === 'text' ? 'txt' : 'bin'
  saveFile(
    `${fileName}.${payload.format === 'xml' ? 'xml' : extension}`,
    Uint8Array.fromBase64(payload.base64 ?? ''),
  )
}
