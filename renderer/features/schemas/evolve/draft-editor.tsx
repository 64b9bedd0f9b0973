import { ChevronDown } from 'lucide-react'
import { type Ref, useMemo } from 'react'
import type { SchemaVersion } from '#contract/schemas'
import { usePageState } from '../../../navigation/page-state.ts'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle } from '../../../ui/code-editor/code-editor-props.ts'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import { readableText } from '../readable-text.ts'
import { changesInWords, LANGUAGES } from '../schema-text.ts'
import { draftProblems } from './draft-problems.ts'
import { type Evolution, validCheckOf } from './use-evolution.ts'

export interface DraftEditorProps {
  readonly ref: Ref<CodeEditorHandle>
  readonly versions: readonly SchemaVersion[]
  readonly evolution: Evolution
}

/** Maximum number of versions in the menu. */
const MAX_LISTED_VERSIONS = 20

/** The version number that turns off the diff. */
const NO_DIFF = 0

const asVersion = (value: unknown) => (typeof value === 'number' ? value : null)

/** The text of the draft, with its problems and its changes since a registered version. */
export function DraftEditor({ ref, versions, evolution }: DraftEditorProps) {
  const { draft, nextVersion, latest, setText } = evolution
  const [chosen, setChosen] = usePageState<number | null>('changes-since', null, asVersion)
  const baseVersion =
    chosen === NO_DIFF ? undefined : (versions.find(({ version }) => version === chosen) ?? latest)
  const earlierValue = useMemo(
    () => (baseVersion === undefined ? undefined : readableText(baseVersion.type, baseVersion.text)),
    [baseVersion],
  )
  const problems = useMemo(() => draftProblems(evolution), [evolution])
  const changes = validCheckOf(evolution)?.changes
  const entries: readonly MenuEntry[] = [
    ...versions.slice(0, MAX_LISTED_VERSIONS).map(({ version }) => ({
      id: String(version),
      label: `Changes since version ${version}`,
      isChecked: baseVersion?.version === version,
      onSelect: () => setChosen(version),
    })),
    'divider',
    {
      id: 'none',
      label: 'No changes',
      isChecked: baseVersion === undefined,
      onSelect: () => setChosen(NO_DIFF),
    },
  ]
  return (
    <>
      <div className="schema-bar">
        <h2>{evolution.isStored ? `Draft of version ${nextVersion}` : `Version ${latest?.version ?? 1}`}</h2>
        {latest !== undefined && evolution.isStored && changes !== undefined && (
          <span className="muted truncate">{changesInWords(changes)}</span>
        )}
        <span className="fill" />
        {versions.length > 0 && (
          <MenuButton position="bottom-end" label="Marked changes" entries={entries}>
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
        language={LANGUAGES[draft.type]}
        value={draft.text}
        onChange={setText}
        problems={problems}
        hasProblemLines
        wrapsLines
        earlierValue={earlierValue}
      />
    </>
  )
}
