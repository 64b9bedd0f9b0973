import { useRef } from 'react'
import type { SchemaVersion } from '#contract/kafka/schemas'
import type { CodeEditorHandle } from '../../../ui/code-editor/code-editor-props.ts'
import { StatusBarText } from '../../../ui/layout/slots.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import type { SubjectUsage } from '../queries.ts'
import { DraftEditor } from './draft-editor.tsx'
import { Impact } from './impact.tsx'
import { LevelTable } from './level-table.tsx'
import type { DraftState } from './use-draft-state.ts'
import { Verdict } from './verdict.tsx'
import './evolve.css'

export interface EvolveTabProps {
  readonly subject: string
  readonly versions: readonly SchemaVersion[] | undefined
  readonly draftState: DraftState | null
  readonly usage: SubjectUsage | undefined
}

/**
 * The tab where the user edits the next schema version and sees its effect on compatibility, existing records and
 * consumer groups.
 */
export function EvolveTab({ subject, versions, draftState, usage }: EvolveTabProps) {
  const editor = useRef<CodeEditorHandle>(null)
  if (draftState === null || versions === undefined) {
    return (
      <div className="evolve-wait">
        <Skeleton width="40%" />
      </div>
    )
  }
  const moveCursorTo = (offset: number) => editor.current?.goTo(offset)
  return (
    <>
      <SplitPane
        label="Resize results"
        storageKey="schema.evolve"
        initialSize={452}
        minSize={340}
        maxSize={720}
        main={
          <div data-form="schemas/schema-editor" style={{ display: 'contents' }}>
            <DraftEditor ref={editor} versions={versions} draftState={draftState} />
          </div>
        }
        side={
          <section className="evolve-results" aria-label="Effect of the draft" tabIndex={0}>
            <Verdict draftState={draftState} moveCursorTo={moveCursorTo} />
            <LevelTable draftState={draftState} moveCursorTo={moveCursorTo} />
            <Impact subject={subject} draftState={draftState} usage={usage} />
          </section>
        }
      />
      <StatusBarText>
        {draftState.hasSavedDraft && <span>Draft saved on this machine</span>}
        {versions.length > 0 && (
          <span>Compared with {versions.length === 1 ? 'version 1' : `${versions.length} versions`}</span>
        )}
      </StatusBarText>
    </>
  )
}
