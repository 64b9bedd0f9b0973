import { Eye, ListTree } from 'lucide-react'
import { useMemo } from 'react'
import { parseTemplate } from '#contract/logic/producing/template'
import { Bytes } from '../../../domain/values/values.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorProps, TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import { useFilterActions } from '../filter-actions.ts'
import { type DraftEncoding, type PayloadDraft, withMode } from './draft.ts'
import { EncodingPickers } from './encoding-pickers.tsx'
import { ValueForm } from './form/value-form.tsx'
import { findTemplateProblem, looksLikeJson } from './json-problem.ts'
import { describeExpectedText, describeUndetectedValue, isJsonFormat } from './payload-format.ts'
import { FileInput } from './payload-input.tsx'
import { PayloadModes } from './payload-modes.tsx'
import { useEncodingCheck, useSchemaDescription } from './schema-text.ts'

export interface ValueEditorProps {
  readonly topic: string
  readonly encoding: DraftEncoding
  readonly draft: PayloadDraft
  readonly sizeBytes: number
  readonly fillsTemplates: boolean
  readonly suggest: CodeEditorProps['suggest']
  /** Whether the editor is read-only, because it shows the template of an active bulk produce run. */
  readonly isLocked?: boolean
  readonly isPreview: boolean
  readonly preview: React.ReactNode
  readonly onPreviewChange: (isPreview: boolean) => void
  readonly onChange: (draft: PayloadDraft) => void
  readonly onSubmit: () => void
}

/** The editor for the value, or the preview of the complete record. */
export function ValueEditor(props: ValueEditorProps) {
  const { draft, encoding, isPreview, onPreviewChange, onChange } = props
  const sample = useSchemaDescription(
    encoding.schema && 'message' in encoding.schema ? encoding.schema : null,
  ).data?.sample
  const check = useEncodingCheck(encoding, draft.mode === 'text' ? draft.text : '', props.fillsTemplates)
  const sizeBytes = check?.sizeBytes ?? props.sizeBytes
  const isPlainText = ['text', 'auto'].includes(encoding.format ?? 'text')
  const canShowForm = draft.mode === 'text' && sample !== undefined && props.isLocked !== true
  const showsForm = canShowForm && draft.isForm === true
  const isDetected = useFilterActions().formats.value === 'auto' && encoding.schema === null
  const warning =
    isDetected && draft.mode === 'text' ? describeUndetectedValue(draft.text, encoding.format) : null
  return (
    <div className="produce-value">
      <div className="produce-row">
        <span className="produce-label">Value</span>
        {props.isLocked === true ? (
          <span className="muted">locked until the run ends</span>
        ) : (
          <PayloadModes
            partLabel="Value"
            mode={draft.mode}
            onChange={(mode) => onChange(withMode(draft, mode))}
          />
        )}
        {draft.mode === 'text' && props.isLocked !== true && (
          <EncodingPickers
            topic={props.topic}
            part="value"
            draft={draft}
            encoding={encoding}
            onChange={onChange}
          />
        )}
        <span className="fill" />
        {draft.mode === 'text' && draft.text !== '' && !canShowForm && isPlainText && (
          <span className="muted">{looksLikeJson(draft.text) ? 'JSON' : 'Text'}</span>
        )}
        {sizeBytes >= 0 && (
          <span className="muted">
            <Bytes value={sizeBytes} />
          </span>
        )}
        {canShowForm && (
          <Button
            isSmall
            icon={<ListTree size={13} />}
            aria-pressed={showsForm}
            onClick={() => {
              const text = !showsForm && draft.text.trim() === '' ? sample : draft.text
              onChange({ ...draft, text, isForm: !showsForm })
              onPreviewChange(false)
            }}
          >
            Form
          </Button>
        )}
        <Button
          isSmall
          icon={<Eye size={13} />}
          aria-pressed={isPreview}
          onClick={() => onPreviewChange(!isPreview)}
        >
          Preview
        </Button>
      </div>
      {/* Hide the editor instead of unmounting it, so that it keeps its undo history. */}
      <div className="produce-editor fill-row" hidden={isPreview}>
        <ValueContent {...props} isForm={showsForm} schemaProblem={check?.problem ?? null} />
      </div>
      {isPreview && props.preview}
      {warning !== null && <p className="produce-none">{warning}</p>}
    </div>
  )
}

function ValueContent(
  props: ValueEditorProps & { readonly isForm: boolean; readonly schemaProblem: TextProblem | null },
) {
  const { schema, format } = props.encoding
  const { draft, schemaProblem, fillsTemplates, suggest, isLocked, onChange, onSubmit } = props
  const textSchema = useSchemaDescription(schema).data?.textSchema
  const decorations = useMemo(() => {
    if (draft.mode !== 'text') return {}
    const { problems = [], ...otherDecorations } = computeDecorations(draft.text, fillsTemplates)
    return {
      ...otherDecorations,
      problems: problems.length === 0 && schemaProblem !== null ? [schemaProblem] : problems,
    }
  }, [draft.mode, draft.text, fillsTemplates, schemaProblem])
  if (props.isForm && textSchema !== undefined)
    return (
      <ValueForm
        key={textSchema}
        text={draft.text}
        textSchema={textSchema}
        problem={schemaProblem}
        onChange={(text) => onChange({ ...draft, text })}
      />
    )
  switch (draft.mode) {
    case 'text':
      return (
        <CodeEditor
          label="Value"
          value={draft.text}
          language={
            schema !== null || isJsonFormat(format) || looksLikeJson(draft.text) ? 'json' : 'plaintext'
          }
          textSchema={schema === null ? undefined : textSchema}
          wrapsLines
          placeholder={
            schema === null
              ? `${describeExpectedText(format)} Press Ctrl+Space to list the template values.`
              : 'JSON that matches the schema. Select “Form” to start with a sample.'
          }
          {...decorations}
          {...(suggest === undefined ? {} : { suggest })}
          {...(isLocked === true ? {} : { onChange: (text: string) => onChange({ ...draft, text }) })}
          onSubmit={onSubmit}
        />
      )
    case 'hex':
      return (
        <CodeEditor
          label="Value as hex"
          value={draft.hex}
          language="plaintext"
          wrapsLines
          placeholder="6f 6b"
          onChange={(hex) => onChange({ ...draft, hex })}
          onSubmit={onSubmit}
        />
      )
    case 'file':
      return <FileInput label="Value" file={draft.file} onChange={(file) => onChange({ ...draft, file })} />
    case 'empty':
      return <p className="produce-none">The value is empty: 0 bytes.</p>
    case 'null':
      return (
        <p className="produce-none">
          The value is null: a tombstone, which deletes the key in a compacted topic.
        </p>
      )
  }
}

/** Returns the text ranges that the editor decorates: errors and `{{…}}` placeholders. */
function computeDecorations(
  text: string,
  fillsTemplates: boolean,
): Pick<CodeEditorProps, 'problems' | 'highlights'> {
  const placeholders = fillsTemplates ? parseTemplate(text) : []
  const jsonError = findTemplateProblem(text, placeholders)
  const problems: TextProblem[] = placeholders.flatMap(({ start, end, problem }) =>
    problem === null ? [] : [{ start, end, message: problem }],
  )
  if (jsonError !== null)
    problems.push({ start: jsonError.offset, end: jsonError.offset + 1, message: jsonError.message })
  return { problems, highlights: placeholders }
}
