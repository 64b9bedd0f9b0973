import { ChevronDown } from 'lucide-react'
import { type Ref, useMemo, useState } from 'react'
import type { SchemaVersion } from '#contract/kafka/schemas'
import { usePageState } from '../../../navigation/page-state.ts'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle } from '../../../ui/code-editor/code-editor-props.ts'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import { prettyPrintSchema } from '../pretty-print-schema.ts'
import { EDITOR_LANGUAGES, summarizeChanges } from '../schema-text.ts'
import { getEditorProblems } from './draft-problems.ts'
import { ReferencesDialog } from './references-dialog.tsx'
import { type DraftState, getValidCheckResult } from './use-draft-state.ts'

export interface DraftEditorProps {
  readonly ref: Ref<CodeEditorHandle>
  readonly versions: readonly SchemaVersion[]
  readonly draftState: DraftState
}

/** Maximum number of versions in the menu. */
const MAX_LISTED_VERSIONS = 20

/** A sentinel version number that turns off the diff. */
const NO_DIFF = 0

const parseStoredVersion = (value: unknown) => (typeof value === 'number' ? value : null)

/**
 * The editor for a new schema version. It marks errors, and highlights the differences from a registered version.
 */
export function DraftEditor({ ref, versions, draftState }: DraftEditorProps) {
  const { draft, nextVersion, latestVersion, setText } = draftState
  const [selectedBaseVersion, setSelectedBaseVersion] = usePageState<number | null>(
    'changes-since',
    null,
    parseStoredVersion,
  )
  const baseVersion =
    selectedBaseVersion === NO_DIFF
      ? undefined
      : (versions.find(({ version }) => version === selectedBaseVersion) ?? latestVersion)
  const baseVersionText = useMemo(
    () => (baseVersion === undefined ? undefined : prettyPrintSchema(baseVersion.type, baseVersion.text)),
    [baseVersion],
  )
  const [showsReferences, setShowsReferences] = useState(false)
  const problems = useMemo(() => getEditorProblems(draftState), [draftState])
  const changes = getValidCheckResult(draftState)?.changes
  const menuEntries: readonly MenuEntry[] = [
    ...versions.slice(0, MAX_LISTED_VERSIONS).map(({ version }) => ({
      id: String(version),
      label: `Changes since version ${version}`,
      isChecked: baseVersion?.version === version,
      onSelect: () => setSelectedBaseVersion(version),
    })),
    'divider',
    {
      id: 'none',
      label: 'No changes',
      isChecked: baseVersion === undefined,
      onSelect: () => setSelectedBaseVersion(NO_DIFF),
    },
  ]
  return (
    <>
      <div className="schema-bar">
        <h2>
          {draftState.hasSavedDraft
            ? `Draft of version ${nextVersion}`
            : `Version ${latestVersion?.version ?? 1}`}
        </h2>
        {latestVersion !== undefined && draftState.hasSavedDraft && changes !== undefined && (
          <span className="muted truncate">{summarizeChanges(changes)}</span>
        )}
        <span className="fill" />
        <Button variant="quiet" isSmall onClick={() => setShowsReferences(true)}>
          {draft.references.length === 0 ? 'Add references…' : `References (${draft.references.length})…`}
        </Button>
        {versions.length > 0 && (
          <MenuButton position="bottom-end" label="Marked changes" entries={menuEntries}>
            <Button variant="quiet" isSmall>
              {baseVersion === undefined ? 'Changes hidden' : `Changes since version ${baseVersion.version}`}
              <ChevronDown size={13} aria-hidden="true" />
            </Button>
          </MenuButton>
        )}
      </div>
      <CodeEditor
        ref={ref}
        label="Draft of the schema"
        language={EDITOR_LANGUAGES[draft.type]}
        value={draft.text}
        onChange={setText}
        problems={problems}
        showsInlineProblems
        wrapsLines
        diffBaseText={baseVersionText}
      />
      {showsReferences && (
        <ReferencesDialog
          draft={draft}
          onChange={draftState.setReferences}
          onClose={() => setShowsReferences(false)}
        />
      )}
    </>
  )
}
