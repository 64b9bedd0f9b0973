import { useEffect, useImperativeHandle, useLayoutEffect, useRef } from 'react'
import type { CodeEditorProps, TextProblem, TextRange } from './code-editor-props.ts'
import { setEditorProviders } from './completion.ts'
import { diffLines, type LineChanges } from './line-changes.ts'
import { LineEndings } from './line-endings.ts'
import { LineZones } from './line-zones.ts'
import { loadMonaco, setTextSchema } from './monaco.ts'
import { positionAt } from './text-position.ts'
import { defineLoupeTheme } from './theme.ts'

type Editor = ReturnType<ReturnType<typeof loadMonaco>['editor']['create']>

/** The decorations and view zones that are derived from the props. */
interface Annotations {
  readonly decorations: ReturnType<Editor['createDecorationsCollection']>
  readonly zones: LineZones
  /** The cached diff between `diffBaseText` and `value`. */
  changes: { readonly before: string | undefined; readonly after: string; readonly lines: LineChanges }
}

const NO_CHANGES: LineChanges = { addedLineNumbers: [], removedBlocks: [] }

/** Maximum number of entries in `reportedTexts`. */
const MAX_REPORTED_TEXTS = 64

function MonacoEditor(props: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor | null>(null)
  const annotations = useRef<Annotations | null>(null)
  const latestProps = useRef(props)
  const lineEndings = useRef(new LineEndings(props.value))
  /**
   * Recent values passed to `onChange`. When the parent passes one of them back as `value`, all older entries are
   * removed.
   */
  const reportedTexts = useRef<string[]>([])
  // A passive effect would let a key arrive first, and would then replace the text with one that lacks this key.
  useLayoutEffect(() => {
    latestProps.current = props
    const currentEditor = editor.current
    if (currentEditor === null) return
    // The parent passes the text from `onChange` back as `value`, possibly after the user has typed more. Replace the
    // editor's content only if `value` did not come from `onChange`.
    const reportedIndex = reportedTexts.current.lastIndexOf(props.value)
    if (reportedIndex >= 0) reportedTexts.current.splice(0, reportedIndex)
    else if (lineEndings.current.restore(currentEditor.getValue()) !== props.value) {
      reportedTexts.current = []
      lineEndings.current = new LineEndings(props.value)
      const selection = currentEditor.hasTextFocus() ? currentEditor.getSelection() : null
      currentEditor.setValue(props.value)
      if (selection?.isEmpty()) currentEditor.setSelection(selection)
    }
  }, [props])
  useEffect(() => {
    const currentEditor = editor.current
    if (currentEditor === null) return
    currentEditor.updateOptions(optionsFromProps(props))
    const model = currentEditor.getModel()
    if (model !== null) loadMonaco().editor.setModelLanguage(model, props.language)
    showAnnotations(currentEditor, annotations.current, props)
  }, [props])
  useEffect(() => {
    if (host.current === null) return
    const monaco = loadMonaco()
    defineLoupeTheme(monaco.editor)
    const newEditor = monaco.editor.create(host.current, {
      ...STATIC_OPTIONS,
      ...optionsFromProps(latestProps.current),
      value: latestProps.current.value,
      language: latestProps.current.language,
    })
    editor.current = newEditor
    annotations.current = {
      decorations: newEditor.createDecorationsCollection(),
      zones: new LineZones(newEditor),
      changes: { before: undefined, after: '', lines: NO_CHANGES },
    }
    const refreshAnnotations = () => showAnnotations(newEditor, annotations.current, latestProps.current)
    refreshAnnotations()
    newEditor.onDidLayoutChange(refreshAnnotations)
    const contentSubscription = newEditor.onDidChangeModelContent(({ changes: edits, isFlush }) => {
      if (!isFlush) lineEndings.current.apply(edits)
      const value = lineEndings.current.restore(newEditor.getValue())
      if (value === latestProps.current.value && reportedTexts.current.length === 0) return
      reportedTexts.current = [...reportedTexts.current, value].slice(-MAX_REPORTED_TEXTS)
      latestProps.current.onChange?.(value)
    })
    newEditor.addCommand(monaco.KeyMod.CtrlCmd | monaco.KeyCode.Enter, () => {
      newEditor.trigger('loupe', 'hideSuggestWidget', null)
      latestProps.current.onSubmit?.()
    })
    // Enter starts a new line, unless the user has just asked for the suggestions or has moved among them.
    newEditor.onKeyDown(({ browserEvent: { key, ctrlKey } }) => {
      const isChoosing = key === 'ArrowDown' || key === 'ArrowUp' || (ctrlKey && key === ' ')
      if (isChoosing) newEditor.updateOptions({ acceptSuggestionOnEnter: 'on' })
    })
    newEditor.onDidChangeModelContent(() => newEditor.updateOptions({ acceptSuggestionOnEnter: 'off' }))
    newEditor.onDidChangeCursorSelection(({ selection }) => {
      const model = newEditor.getModel()
      if (model === null) return
      latestProps.current.onSelectionChange?.({
        start: model.getOffsetAt(selection.getStartPosition()),
        end: model.getOffsetAt(selection.getEndPosition()),
      })
    })
    newEditor.addAction({
      id: 'loupe.fix',
      label: 'Apply quick fix',
      keybindings: [monaco.KeyMod.CtrlCmd | monaco.KeyCode.Period],
      run: () => applyQuickFix(newEditor, latestProps.current),
    })
    const colorSchemeObserver = new MutationObserver(() => {
      defineLoupeTheme(monaco.editor)
      monaco.editor.setTheme('loupe')
    })
    colorSchemeObserver.observe(document.documentElement, { attributeFilter: ['data-mantine-color-scheme'] })
    return () => {
      colorSchemeObserver.disconnect()
      contentSubscription.dispose()
      const model = newEditor.getModel()
      if (model !== null) setTextSchema(model.uri.toString(), undefined)
      newEditor.dispose()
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

/**
 * Applies the quick fix for the problem on the cursor's line. If that line has none, applies the first available quick
 * fix.
 */
function applyQuickFix(editor: Editor, { value, problems = [] }: CodeEditorProps): void {
  const line = editor.getPosition()?.lineNumber
  const fixableProblems = problems.filter(({ onFix }) => onFix !== undefined)
  const isOnCursorLine = ({ start }: TextProblem) => positionAt(value, start).lineNumber === line
  const problem = fixableProblems.find(isOnCursorLine) ?? fixableProblems[0]
  problem?.onFix?.()
}

/** Shows problems, highlights and changed lines, and updates the completion and hover providers. */
function showAnnotations(editor: Editor, annotations: Annotations | null, props: CodeEditorProps): void {
  const model = editor.getModel()
  if (model === null || annotations === null) return
  const { editor: api, MarkerSeverity } = loadMonaco()
  const toMonacoRange = ({ start, end }: TextRange) => {
    const startPosition = positionAt(props.value, start)
    const endPosition = positionAt(props.value, end)
    return {
      startLineNumber: startPosition.lineNumber,
      startColumn: startPosition.column,
      endLineNumber: endPosition.lineNumber,
      endColumn: endPosition.column,
    }
  }
  const problems = (props.problems ?? []).map((problem) => ({
    ...toMonacoRange(problem),
    message: problem.message,
    severity: problem.isWarning === true ? MarkerSeverity.Warning : MarkerSeverity.Error,
  }))
  api.setModelMarkers(model, 'loupe', problems)
  const { addedLineNumbers, removedBlocks } = cachedLineChanges(annotations, props)
  annotations.decorations.set([
    ...(props.highlights ?? []).map((range) => ({
      range: toMonacoRange(range),
      options: { inlineClassName: 'code-placeholder' },
    })),
    ...(props.changedRanges ?? []).map((range) => ({
      range: toMonacoRange(range),
      options: {
        isWholeLine: true,
        className: 'code-changed',
        linesDecorationsClassName: 'code-changed-mark',
      },
    })),
    ...(props.activeRange === undefined
      ? []
      : [
          {
            range: toMonacoRange(props.activeRange),
            options: { isWholeLine: true, marginClassName: 'code-active', className: 'code-active-line' },
          },
        ]),
    ...(props.lineHints ?? []).map(({ offset, text }) => ({
      range: toMonacoRange({ start: offset, end: `${props.value}\n`.indexOf('\n', offset) }),
      options: {
        after: {
          content: text,
          inlineClassName: 'code-hint',
          inlineClassNameAffectsLetterSpacing: true,
          cursorStops: api.InjectedTextCursorStops.Left,
        },
      },
    })),
    ...addedLineNumbers.map((line) => ({
      range: { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: 1 },
      options: { isWholeLine: true, className: 'code-added', linesDecorationsClassName: 'code-added-mark' },
    })),
  ])
  const notes =
    props.showsInlineProblems === true ? (props.problems ?? []).filter(({ isWarning }) => !isWarning) : []
  annotations.zones.show(
    removedBlocks,
    notes.map((problem) => ({
      line: positionAt(props.value, problem.start).lineNumber,
      message: problem.message,
      hasFix: problem.onFix !== undefined,
    })),
  )
  setEditorProviders(model, props)
  setTextSchema(model.uri.toString(), props.textSchema)
}

function cachedLineChanges(annotations: Annotations, { diffBaseText, value }: CodeEditorProps): LineChanges {
  if (annotations.changes.before !== diffBaseText || annotations.changes.after !== value) {
    const lines = diffBaseText === undefined ? NO_CHANGES : diffLines(diffBaseText, value)
    annotations.changes = { before: diffBaseText, after: value, lines }
  }
  return annotations.changes.lines
}

const STATIC_OPTIONS = {
  theme: 'loupe',
  automaticLayout: true,
  minimap: { enabled: false },
  autoSurround: 'never', // typing a bracket over a selection replaces it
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
  unusualLineTerminators: 'off',
  occurrencesHighlight: 'off',

  acceptSuggestionOnEnter: 'off',
  wordBasedSuggestions: 'off',
  suggest: { showIcons: false, showStatusBar: false },
  scrollbar: { verticalScrollbarSize: 8, horizontalScrollbarSize: 8, useShadows: false },
} as const

function optionsFromProps(props: CodeEditorProps) {
  return {
    readOnly: props.onChange === undefined,
    domReadOnly: props.onChange === undefined,
    ariaLabel: props.label,
    wordWrap: props.wrapsLines === true ? ('on' as const) : ('off' as const),
    lineNumbers: props.hidesLineNumbers === true ? ('off' as const) : ('on' as const),
    lineNumbersMinChars: 3,
    quickSuggestions: props.language === 'yaml' ? { other: true, strings: true } : props.language === 'sql',
    placeholder: props.placeholder ?? '',
  }
}
