import type * as monaco from 'monaco-editor/editor/editor.api'

const BRACKET_COLOR_IDS = [
  ...[1, 2, 3, 4, 5, 6].map((depth) => `editorBracketHighlight.foreground${depth}`),
  'editorBracketHighlight.unexpectedBracket.foreground',
]

/** Creates the `loupe` theme from the current CSS variables. Call it again when the colour scheme changes. */
export function defineLoupeTheme(editor: typeof monaco.editor): void {
  const isDark = document.documentElement.dataset['mantineColorScheme'] === 'dark'
  const resolveColor = createColorResolver()
  const createTokenRule = (token: string, name: string) => ({
    token,
    foreground: resolveColor(name).slice(1, 7),
  })
  editor.defineTheme('loupe', {
    base: isDark ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      createTokenRule('string.key.json', '--code-key'),
      createTokenRule('string.value.json', '--code-string'),
      createTokenRule('string', '--code-string'),
      createTokenRule('number', '--code-number'),
      createTokenRule('keyword', '--code-word'),
      createTokenRule('keyword.json', '--code-word'),
      createTokenRule('string.sql', '--code-string'),
      createTokenRule('string.yaml', '--code-string'),
      createTokenRule('operator.sql', '--code-word'),
      createTokenRule('predefined.sql', '--code-key'),
      createTokenRule('type', '--code-key'),
      createTokenRule('delimiter', '--code-punctuation'),
      createTokenRule('comment', '--text-muted'),
    ],
    colors: {
      'editor.background': resolveColor('--surface-input'),
      'editor.foreground': resolveColor('--text'),
      'editor.placeholder.foreground': resolveColor('--text-muted'),
      'editorLineNumber.foreground': resolveColor('--text-muted'),
      'editorLineNumber.dimmedForeground': resolveColor('--text-muted'),
      'editorLineNumber.activeForeground': resolveColor('--text-secondary'),
      'editor.lineHighlightBackground': resolveColor('--surface-hover'),
      'editor.lineHighlightBorder': '#00000000',
      'editor.selectionBackground': resolveColor('--surface-selected'),
      'editorCursor.foreground': resolveColor('--accent'),
      'editorIndentGuide.background1': resolveColor('--line'),
      'editorIndentGuide.activeBackground1': resolveColor('--line-strong'),
      // Monaco always colours brackets by their depth, even if bracket colouring is turned off, so give all depths the
      // same colour.
      ...Object.fromEntries(BRACKET_COLOR_IDS.map((name) => [name, resolveColor('--code-punctuation')])),
      'editorBracketMatch.border': resolveColor('--line-control'),
      'editorBracketMatch.background': '#00000000',
      'editorWidget.background': resolveColor('--surface-float'),
      'editorWidget.border': resolveColor('--line-strong'),
      'editorSuggestWidget.background': resolveColor('--surface-float'),
      'editorSuggestWidget.border': resolveColor('--line-strong'),
      'editorSuggestWidget.foreground': resolveColor('--text'),
      'editorSuggestWidget.selectedBackground': resolveColor('--surface-selected'),
      'editorSuggestWidget.selectedForeground': resolveColor('--text'),
      'editorSuggestWidget.highlightForeground': resolveColor('--accent-text'),
      'editorSuggestWidget.focusHighlightForeground': resolveColor('--accent-text'),
      'editorHoverWidget.background': resolveColor('--surface-float'),
      'editorHoverWidget.border': resolveColor('--line-strong'),
      'editorError.foreground': resolveColor('--bad'),
      'input.background': resolveColor('--surface-input'),
      'menu.background': resolveColor('--surface-float'),
      'menu.foreground': resolveColor('--text'),
      'menu.selectionBackground': resolveColor('--surface-selected'),
      'menu.selectionForeground': resolveColor('--text'),
      focusBorder: resolveColor('--accent'),
      'scrollbar.shadow': '#00000000',
      'editorOverviewRuler.border': '#00000000',
    },
  })
}

/**
 * Returns a function that resolves a CSS colour variable to hex, as Monaco requires. It draws the colour on a canvas
 * and reads the pixel back.
 */
function createColorResolver(): (name: string) => string {
  const probe = document.createElement('span')
  const canvas = document.createElement('canvas')
  canvas.width = 1
  canvas.height = 1
  const context = canvas.getContext('2d', { willReadFrequently: true })
  return (name) => {
    if (context === null) return '#808080'
    probe.style.color = `var(${name})`
    document.body.append(probe)
    context.clearRect(0, 0, 1, 1)
    context.fillStyle = getComputedStyle(probe).color
    context.fillRect(0, 0, 1, 1)
    probe.remove()
    return `#${Uint8Array.from(context.getImageData(0, 0, 1, 1).data.subarray(0, 3)).toHex()}`
  }
}
