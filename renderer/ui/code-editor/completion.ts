/** Connects the `suggest` function of each editor to the completion of Monaco. */
import type * as monaco from 'monaco-editor/editor/editor.api'
import type { CodeEditorProps } from './code-editor-props.ts'

type Assistance = Pick<CodeEditorProps, 'suggest' | 'describe'>

const assistance = new WeakMap<monaco.editor.ITextModel, Assistance>()

/** Sets the completion and the hover texts for the text of an editor. */
export function setAssistance(model: monaco.editor.ITextModel, functions: Assistance): void {
  assistance.set(model, functions)
}

/**
 * Registers the completion for all editors. Monaco supports one completion provider per language, but not per editor.
 */
export function registerCompletion({ languages }: typeof monaco): void {
  const provider: monaco.languages.CompletionItemProvider = {
    provideCompletionItems: (model, { lineNumber, column }) => {
      const found = assistance.get(model)?.suggest?.(model.getLineContent(lineNumber), column - 1)
      if (found === undefined || found === null) return { suggestions: [] }
      const range = {
        startLineNumber: lineNumber,
        endLineNumber: lineNumber,
        startColumn: found.start + 1,
        endColumn: found.end + 1,
      }
      return {
        suggestions: found.items.map(({ label, detail, insertText }, index) => ({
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
  languages.registerHoverProvider('sql', {
    provideHover: (model, position) => {
      const paragraphs =
        assistance.get(model)?.describe?.(model.getWordAtPosition(position)?.word ?? '') ?? []
      // Monaco expects Markdown.
      return { contents: paragraphs.map((text) => ({ value: text.replace(/[!-/:-@[-`{-~]/g, '\\$&') })) }
    },
  })
}
