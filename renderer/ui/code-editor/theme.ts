import type * as monaco from 'monaco-editor/editor/editor.api'

const BRACKET_COLORS = [
  ...[1, 2, 3, 4, 5, 6].map((depth) => `editorBracketHighlight.foreground${depth}`),
  'editorBracketHighlight.unexpectedBracket.foreground',
]

/** Creates the `loupe` theme from the current CSS variables. Call it again when the colour scheme changes. */
export function defineLoupeTheme(editor: typeof monaco.editor): void {
  const isDark = document.documentElement.dataset['mantineColorScheme'] === 'dark'
  const color = createColorResolver()
  const rule = (token: string, name: string) => ({ token, foreground: color(name).slice(1, 7) })
  editor.defineTheme('loupe', {
    base: isDark ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      rule('string.key.json', '--code-key'),
      rule('string.value.json', '--code-string'),
      rule('string', '--code-string'),
      rule('number', '--code-number'),
      rule('keyword', '--code-word'),
      rule('keyword.json', '--code-word'),
      rule('string.sql', '--code-string'),
      rule('operator.sql', '--code-word'),
      rule('predefined.sql', '--code-key'),
      rule('type', '--code-key'),
      rule('delimiter', '--code-punctuation'),
      rule('comment', '--text-muted'),
    ],
    colors: {
      'editor.background': color('--surface-input'),
      'editor.foreground': color('--text'),
      'editor.placeholder.foreground': color('--text-muted'),
      'editorLineNumber.foreground': color('--text-disabled'),
      'editorLineNumber.activeForeground': color('--text-secondary'),
      'editor.lineHighlightBackground': color('--surface-hover'),
      'editor.lineHighlightBorder': '#00000000',
      'editor.selectionBackground': color('--surface-selected'),
      'editorCursor.foreground': color('--accent'),
      'editorIndentGuide.background1': color('--line'),
      'editorIndentGuide.activeBackground1': color('--line-strong'),
      // Monaco always colours brackets by their depth, even if bracket colouring is turned off, so give all depths the
      // same colour.
      ...Object.fromEntries(BRACKET_COLORS.map((name) => [name, color('--code-punctuation')])),
      'editorBracketMatch.border': color('--line-control'),
      'editorBracketMatch.background': '#00000000',
      'editorWidget.background': color('--surface-float'),
      'editorWidget.border': color('--line-strong'),
      'editorSuggestWidget.background': color('--surface-float'),
      'editorSuggestWidget.border': color('--line-strong'),
      'editorSuggestWidget.foreground': color('--text'),
      'editorSuggestWidget.selectedBackground': color('--surface-selected'),
      'editorSuggestWidget.selectedForeground': color('--text'),
      'editorSuggestWidget.highlightForeground': color('--accent-text'),
      'editorSuggestWidget.focusHighlightForeground': color('--accent-text'),
      'editorHoverWidget.background': color('--surface-float'),
      'editorHoverWidget.border': color('--line-strong'),
      'editorError.foreground': color('--bad'),
      'input.background': color('--surface-input'),
      'menu.background': color('--surface-float'),
      'menu.foreground': color('--text'),
      'menu.selectionBackground': color('--surface-selected'),
      'menu.selectionForeground': color('--text'),
      focusBorder: color('--accent'),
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
    const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data
    return `#${[red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')}`
  }
}
