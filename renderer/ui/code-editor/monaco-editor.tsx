import { useEffect, useImperativeHandle, useRef } from 'react'
import type { CodeEditorProps, TextProblem, TextRange } from './code-editor-props.ts'
import { setAssistance } from './completion.ts'
import { type LineChanges, lineChanges } from './line-changes.ts'
import { LineEndings } from './line-endings.ts'
import { LineZones } from './line-zones.ts'
import { loadMonaco, setTextSchema } from './monaco.ts'
import { positionAt } from './text-position.ts'
import { defineLoupeTheme } from './theme.ts'

type Editor = ReturnType<ReturnType<typeof loadMonaco>['editor']['create']>

/** The decorations and view zones that are derived from the props. */
interface Marks {
  readonly decorations: ReturnType<Editor['createDecorationsCollection']>
  readonly zones: LineZones
  /** The cached diff between `earlierValue` and `value`. */
  changes: { readonly before: string | undefined; readonly after: string; readonly lines: LineChanges }
}

const NO_CHANGES: LineChanges = { added: [], removed: [] }

/** Maximum number of entries in `reportedTexts`. */
const MAX_REPORTED_TEXTS = 64

function MonacoEditor(props: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor | null>(null)
  const marks = useRef<Marks | null>(null)
  const latestProps = useRef(props)
  const lineEndings = useRef(new LineEndings(props.value))
  /** Values passed to `onChange` that the parent has not yet passed back as `value`. */
  const reportedTexts = useRef<string[]>([])
  useEffect(() => {
    latestProps.current = props
    const current = editor.current
    if (current === null) return
    // The parent passes typed text back as `value`, possibly after the user has typed more. Replace the editor's
    // content only for external changes.
    const reportedIndex = reportedTexts.current.lastIndexOf(props.value)
    if (reportedIndex >= 0) reportedTexts.current.splice(0, reportedIndex)
    else if (lineEndings.current.restore(current.getValue()) !== props.value) {
      reportedTexts.current = []
      lineEndings.current = new LineEndings(props.value)
      current.setValue(props.value)
    }
    current.updateOptions(optionsOf(props))
    const model = current.getModel()
    if (model !== null) loadMonaco().editor.setModelLanguage(model, props.language)
    showMarks(current, marks.current, props)
  }, [props])
  useEffect(() => {
    if (host.current === null) return
    const monaco = loadMonaco()
    defineLoupeTheme(monaco.editor)
    const created = monaco.editor.create(host.current, {
      ...STATIC_OPTIONS,
      ...optionsOf(latestProps.current),
      value: latestProps.current.value,
      language: latestProps.current.language,
    })
    editor.current = created
    marks.current = {
      decorations: created.createDecorationsCollection(),
      zones: new LineZones(created),
      changes: { before: undefined, after: '', lines: NO_CHANGES },
    }
    const showLatest = () => showMarks(created, marks.current, latestProps.current)
    showLatest()
    created.onDidLayoutChange(showLatest)
    const changes = created.onDidChangeModelContent(({ changes: edits, isFlush }) => {
      if (!isFlush) lineEndings.current.apply(edits)
      const value = lineEndings.current.restore(created.getValue())
      if (value === latestProps.current.value && reportedTexts.current.length === 0) return
      reportedTexts.current = [...reportedTexts.current, value].slice(-MAX_REPORTED_TEXTS)
      latestProps.current.onChange?.(value)
    })
    created.addCommand(monaco.KeyMod.CtrlCmd | monaco.KeyCode.Enter, () => {
      created.trigger('loupe', 'hideSuggestWidget', null)
      latestProps.current.onSubmit?.()
    })
    created.onDidChangeCursorSelection(({ selection }) => {
      const model = created.getModel()
      if (model === null) return
      latestProps.current.onSelectionChange?.({
        start: model.getOffsetAt(selection.getStartPosition()),
        end: model.getOffsetAt(selection.getEndPosition()),
      })
    })
    created.addAction({
      id: 'loupe.fix',
      label: 'Correct the problem',
      keybindings: [monaco.KeyMod.CtrlCmd | monaco.KeyCode.Period],
      run: () => fixProblem(created, latestProps.current),
    })
    const scheme = new MutationObserver(() => {
      defineLoupeTheme(monaco.editor)
      monaco.editor.setTheme('loupe')
    })
    scheme.observe(document.documentElement, { attributeFilter: ['data-mantine-color-scheme'] })
    return () => {
      scheme.disconnect()
      changes.dispose()
      const model = created.getModel()
      if (model !== null) setTextSchema(model.uri.toString(), undefined)
      created.dispose()
      model?.dispose()
      editor.current = null
    }
  }, [])
  useImperativeHandle(props.ref, () => ({
    insert: (text) => {
      const range = editor.current?.getSelection()
      if (range) editor.current?.executeEdits('loupe', [{ range, text, forceMoveMarkers: true }])
      editor.current?.focus()
    },
    goTo: (offset) => {
      const position = positionAt(latestProps.current.value, offset)
      editor.current?.setPosition(position)
      editor.current?.revealPositionInCenterIfOutsideViewport(position)
      editor.current?.focus()
    },
  }))
  return <div ref={host} className="code-editor-host" />
}

// React.lazy requires a default export.
// oxlint-disable-next-line import/no-default-export
export default MonacoEditor

/** Corrects the problem in the line of the cursor, or the first problem that can be corrected. */
function fixProblem(editor: Editor, { value, problems = [] }: CodeEditorProps): void {
  const line = editor.getPosition()?.lineNumber
  const fixable = problems.filter(({ onFix }) => onFix !== undefined)
  const isHere = ({ start }: TextProblem) => positionAt(value, start).lineNumber === line
  const problem = fixable.find(isHere) ?? fixable[0]
  problem?.onFix?.()
}

/** Shows problems, highlights and changed lines, and connects the completion. */
function showMarks(editor: Editor, marks: Marks | null, props: CodeEditorProps): void {
  const model = editor.getModel()
  if (model === null || marks === null) return
  const { editor: api, MarkerSeverity } = loadMonaco()
  const rangeOf = ({ start, end }: TextRange) => {
    const from = positionAt(props.value, start)
    const to = positionAt(props.value, end)
    return {
      startLineNumber: from.lineNumber,
      startColumn: from.column,
      endLineNumber: to.lineNumber,
      endColumn: to.column,
    }
  }
  const problems = (props.problems ?? []).map((problem) => ({
    ...rangeOf(problem),
    message: problem.message,
    severity: MarkerSeverity.Error,
  }))
  api.setModelMarkers(model, 'loupe', problems)
  const { added, removed } = changesOf(marks, props)
  marks.decorations.set([
    ...(props.highlights ?? []).map((range) => ({
      range: rangeOf(range),
      options: { inlineClassName: 'code-placeholder' },
    })),
    ...(props.activeRange === undefined
      ? []
      : [
          {
            range: rangeOf(props.activeRange),
            options: { isWholeLine: true, marginClassName: 'code-active' },
          },
        ]),
    ...(props.lineHints ?? []).map(({ offset, text }) => ({
      range: rangeOf({ start: offset, end: `${props.value}\n`.indexOf('\n', offset) }),
      options: {
        after: {
          content: text,
          inlineClassName: 'code-hint',
          inlineClassNameAffectsLetterSpacing: true,
          cursorStops: api.InjectedTextCursorStops.Left,
        },
      },
    })),
    ...added.map((line) => ({
      range: { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: 1 },
      options: { isWholeLine: true, className: 'code-added', linesDecorationsClassName: 'code-added-mark' },
    })),
  ])
  const notes = props.hasProblemLines === true ? (props.problems ?? []) : []
  marks.zones.show(
    removed,
    notes.map((problem) => ({
      line: positionAt(props.value, problem.start).lineNumber,
      message: problem.message,
      hasFix: problem.onFix !== undefined,
    })),
  )
  setAssistance(model, props)
  setTextSchema(model.uri.toString(), props.textSchema)
}

function changesOf(marks: Marks, { earlierValue, value }: CodeEditorProps): LineChanges {
  if (marks.changes.before !== earlierValue || marks.changes.after !== value) {
    const lines = earlierValue === undefined ? NO_CHANGES : lineChanges(earlierValue, value)
    marks.changes = { before: earlierValue, after: value, lines }
  }
  return marks.changes.lines
}

const STATIC_OPTIONS = {
  theme: 'loupe',
  automaticLayout: true,
  minimap: { enabled: false },
  fontFamily: "'JetBrains Mono Variable', monospace",
  fontSize: 12,
  lineHeight: 18,
  fontLigatures: false,
  tabSize: 2,
  tabFocusMode: true,
  scrollBeyondLastLine: false,
  renderLineHighlight: 'line',
  renderLineHighlightOnlyWhenFocus: true,
  overviewRulerLanes: 0,
  hideCursorInOverviewRuler: true,
  folding: true,
  glyphMargin: false,
  lineDecorationsWidth: 6,
  padding: { top: 6, bottom: 6 },
  unicodeHighlight: { ambiguousCharacters: false },
  fixedOverflowWidgets: true,
  stickyScroll: { enabled: false },
  dropIntoEditor: { enabled: false },
  links: false,
  occurrencesHighlight: 'off',

  wordBasedSuggestions: 'off',
  suggest: { showIcons: false, showStatusBar: false },
  scrollbar: { verticalScrollbarSize: 8, horizontalScrollbarSize: 8, useShadows: false },
} as const

function optionsOf(props: CodeEditorProps) {
  return {
    readOnly: props.onChange === undefined,
    domReadOnly: props.onChange === undefined,
    ariaLabel: props.label,
    wordWrap: props.wrapsLines === true ? ('on' as const) : ('off' as const),
    lineNumbers: props.hidesLineNumbers === true ? ('off' as const) : ('on' as const),
    lineNumbersMinChars: 3,
    quickSuggestions: props.language === 'sql',
    acceptSuggestionOnEnter: props.language === 'sql' ? ('smart' as const) : ('on' as const),
    placeholder: props.placeholder ?? '',
  }
}
