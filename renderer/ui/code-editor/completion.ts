/** Connects the `suggest` function of each editor to Monaco's completion provider API. */
import type * as monaco from 'monaco-editor/editor/editor.api'
import type { CodeEditorProps } from './code-editor-props.ts'

type EditorProviders = Pick<CodeEditorProps, 'suggest' | 'describe'>

const providersByModel = new WeakMap<monaco.editor.ITextModel, EditorProviders>()

/** Sets the functions that provide completions and hover text for a Monaco text model. */
export function setEditorProviders(model: monaco.editor.ITextModel, providers: EditorProviders): void {
  providersByModel.set(model, providers)
}

/**
 * Registers completion and hover providers that all editors share, because Monaco registers providers per language and
 * not per editor.
 */
export function registerCompletion({ languages }: typeof monaco): void {
  const provider: monaco.languages.CompletionItemProvider = {
    provideCompletionItems: async (model, { lineNumber, column }) => {
      const completions = await providersByModel
        .get(model)
        ?.suggest?.(model.getLineContent(lineNumber), column - 1, {
          lines: model.getLinesContent(),
          lineIndex: lineNumber - 1,
        })
      if (completions === undefined || completions === null) return { suggestions: [] }
      const range = {
        startLineNumber: lineNumber,
        endLineNumber: lineNumber,
        startColumn: completions.start + 1,
        endColumn: completions.end + 1,
      }
      return {
        suggestions: completions.items.map(({ label, detail, insertText }, index) => ({
          label: { label, description: detail },
          kind: languages.CompletionItemKind.Value,
          insertText,
          filterText: label,
          sortText: String(index).padStart(6, '0'),
          range,
        })),
      }
    },
  }
  languages.registerCompletionItemProvider(['json', 'plaintext'], { ...provider, triggerCharacters: ['{'] })
  languages.registerCompletionItemProvider('sql', { ...provider, triggerCharacters: ['.'] })
  languages.registerCompletionItemProvider('yaml', provider)
  languages.registerHoverProvider('sql', {
    provideHover: (model, position) => {
      const paragraphs =
        providersByModel.get(model)?.describe?.(model.getWordAtPosition(position)?.word ?? '') ?? []
      // Monaco renders hover text as Markdown, so escape all punctuation.
      return { contents: paragraphs.map((text) => ({ value: text.replace(/[!-/:-@[-`{-~]/g, '\\$&') })) }
    },
  })
}
