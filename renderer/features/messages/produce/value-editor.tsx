import { Eye, ListTree } from 'lucide-react'
import { useMemo } from 'react'
import { parseTemplate } from '#logic/producing/template'
import { Bytes } from '../../../domain/values/values.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorProps, TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import { useFilterActions } from '../filter-actions.ts'
import type { DraftEncoding, PayloadDraft } from './draft.ts'
import { ValueForm } from './form/value-form.tsx'
import { FormatButton } from './format-button.tsx'
import { findTemplateProblem, looksLikeJson } from './json-problem.ts'
import { type EditMarks, markEdits } from './mark-edits.ts'
import { describeExpectedText, describeUndetectedValue, isJsonFormat } from './payload-format.ts'
import { FileInput } from './payload-input.tsx'
import { useEncodingCheck, useSchemaDescription } from './schema-text.ts'
import { StartOffers } from './start-offers.tsx'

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
  const { draft, encoding, sizeBytes, isPreview, onPreviewChange, onChange } = props
  const sample = useSchemaDescription(
    encoding.schema && 'message' in encoding.schema ? encoding.schema : null,
  ).data?.sample
  const check = useEncodingCheck(encoding, draft.mode === 'text' ? draft.text : '', props.fillsTemplates)
  const marks = useMemo(() => markEdits(draft), [draft])
  const isBlank = draft.mode === 'text' && draft.text === '' && props.isLocked !== true
  const canShowForm = draft.mode === 'text' && sample !== undefined && props.isLocked !== true
  const showsForm = canShowForm && draft.isForm === true
  const isDetected = useFilterActions().formats.value === 'auto' && encoding.schema === null
  const warning =
    isDetected && draft.mode === 'text' ? describeUndetectedValue(draft.text, encoding.format) : null
  return (
    <div className="produce-value">
      <div className="produce-row">
        <span className="produce-label">Value</span>
        <span className="fill muted">
          {props.isLocked === true ? 'locked until the run ends' : marks.summary}
        </span>
        {sizeBytes > 0 && (
          <span className="muted nowrap">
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
        {props.isLocked !== true && (
          <FormatButton
            topic={props.topic}
            part="value"
            draft={draft}
            encoding={encoding}
            onChange={onChange}
          />
        )}
      </div>
      {/* Hide the editor instead of unmounting it, so that it keeps its undo history. */}
      <div className="produce-editor fill-row" hidden={isPreview}>
        <ValueContent {...props} isForm={showsForm} marks={marks} schemaProblem={check?.problem ?? null} />
        {isBlank && !showsForm && (
          <StartOffers
            topic={props.topic}
            onSample={
              sample === undefined ? undefined : () => onChange({ ...draft, text: sample, source: undefined })
            }
          />
        )}
      </div>
      {isPreview && props.preview}
      {warning !== null && <p className="produce-none">{warning}</p>}
    </div>
  )
}

function ValueContent(
  props: ValueEditorProps & {
    readonly isForm: boolean
    readonly marks: EditMarks
    readonly schemaProblem: TextProblem | null
  },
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
              : 'JSON that matches the schema.'
          }
          {...decorations}
          {...props.marks.editor}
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
