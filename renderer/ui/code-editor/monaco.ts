/**
 * Monaco with all editor features, but only five languages: JSON, JavaScript, Protobuf, SQL and YAML. `code-editor.tsx` imports this
 * file lazily, so that the main bundle does not contain Monaco.
 */
import * as monaco from 'monaco-editor/editor/editor.api'
// Vite adds a default export to `?worker` modules. The linter cannot see this export.
// oxlint-disable-next-line import/default
import EditorWorker from 'monaco-editor/editor/editor.worker?worker'
// oxlint-disable-next-line import/default
import JsonWorker from 'monaco-editor/languages/features/json/json.worker?worker'
import { jsonDefaults } from 'monaco-editor/languages/features/json/register'
import 'monaco-editor/features/codicon/register'
// Import the JSON mode before the first editor is created. This mode registers services, for example for suggestions.
// Monaco collects services only when it creates the first editor. If the mode were loaded later, its services would be
// missing in all editors.
import 'monaco-editor/languages/features/json/jsonMode'
import 'monaco-editor/languages/definitions/javascript/register'
import 'monaco-editor/languages/definitions/protobuf/register'
import 'monaco-editor/languages/definitions/sql/register'
import 'monaco-editor/languages/definitions/yaml/register'
import { registerCompletion } from './completion.ts'

let isInitialized = false

/** Returns the Monaco library. The first call initializes it. */
export function loadMonaco(): typeof monaco {
  if (!isInitialized) {
    isInitialized = true
    Reflect.set(globalThis, 'MonacoEnvironment', {
      getWorker: (_: string, label: string) => (label === 'json' ? new JsonWorker() : new EditorWorker()),
    })
    applyTextSchemas()
    registerCompletion(monaco)
    // Monaco uses Ctrl+K as a chord prefix. Unbind it, so that Ctrl+K opens Loupe's command palette.
    monaco.editor.addKeybindingRule({
      keybinding: monaco.KeyMod.CtrlCmd | monaco.KeyCode.KeyK,
      command: null,
    })
  }
  return monaco
}

/** The JSON schemas of the open editors, by the URI of the editor's text model. */
const textSchemas = new Map<string, string>()

/** Sets the JSON schema that an editor uses for code completion. */
export function setTextSchema(uri: string, schema: string | undefined): void {
  if (textSchemas.get(uri) === schema) return
  if (schema === undefined) textSchemas.delete(uri)
  else textSchemas.set(uri, schema)
  applyTextSchemas()
}

/**
 * Passes the schemas to Monaco. Also turns off Monaco's JSON validation, because templates such as `{"id": {{seq 1}}}`
 * are not valid JSON. Editors report their own problems.
 */
function applyTextSchemas(): void {
  jsonDefaults.setDiagnosticsOptions({
    validate: false,
    schemas: [...textSchemas].map(([uri, text]) => ({
      uri: `${uri}/schema`,
      fileMatch: [uri],
      schema: JSON.parse(text) as unknown,
    })),
  })
}
