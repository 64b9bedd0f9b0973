import { useState } from 'react'
import { plural } from '#broker/data'
import { StateDot } from '../../../ui/badge.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { ServerFindings } from '../server-findings.tsx'
import { findSetting } from './config-text.ts'
import { listWarnings } from './setting-field.tsx'
import { SettingsForm } from './settings-form.tsx'
import { type Checks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

interface EditorPanesProps {
  readonly view: 'Form' | 'Both' | 'JSON'
  readonly draft: Draft
  readonly checks: Checks
  readonly isNew: boolean
  readonly filterText: string
  readonly onFilter: (text: string) => void
  readonly onSubmit: () => void
}

/** The form and the JSON text. Each marks the setting that has the focus in the other. */
export function EditorPanes({ view, onFilter, onSubmit, ...props }: EditorPanesProps) {
  const { draft, checks } = props
  const { text } = draft
  const [focusedName, setFocusedName] = useState('')
  const form = (
    <fieldset className="connector-form" disabled={draft.problem !== null} aria-label="Settings">
      <div className="row connector-pane-title">
        <h2>Settings</h2>
        <span className="fill muted">
          {checks.validation.isFetching ? <StateDot tone="busy" label="Checking" /> : 'Required first'}
        </span>
        <FilterBox
          width={220}
          label="Find a setting"
          placeholder={`Find one of ${plural(checks.settings.length, 'setting')}`}
          value={props.filterText}
          onChange={onFilter}
        />
      </div>
      <SettingsForm {...props} focusedName={focusedName} onFocus={setFocusedName} />
      <ServerFindings
        completes={props.isNew}
        config={checks.checkedConfig}
        onCheck={() => void Promise.all([checks.validation.refetch(), checks.preview.refetch()])}
      />
    </fieldset>
  )
  const json = (
    <div className="page-body connector-preview">
      <div className="row connector-pane-title">
        <h2 className="fill">JSON</h2>
        <CopyButton text={text} what="JSON" />
      </div>
      <div className="page-body">
        <CodeEditor
          label="Config as JSON"
          language="json"
          wrapsLines
          value={text}
          onChange={draft.setText}
          onSubmit={onSubmit}
          onSelectionChange={({ start }) =>
            document.activeElement?.closest('.connector-form') ??
            setFocusedName(/^\s*"([^"]*)"/.exec(text.slice(text.lastIndexOf('\n', start - 1) + 1))?.[1] ?? '')
          }
          activeRange={findSetting(text, focusedName) ?? undefined}
          problems={checks.settings.flatMap((setting) => {
            const { name, errors } = setting
            const range = findSetting(text, name)
            const message = [...errors, ...listWarnings(setting)].join(' ')
            return range === null || message === ''
              ? []
              : { ...range, message, isWarning: errors.length === 0 }
          })}
        />
      </div>
    </div>
  )
  if (view !== 'Both') return view === 'Form' ? form : json
  return (
    <SplitPane
      label="Resize JSON"
      storageKey="connector-json.height"
      sidePosition="bottom"
      initialSize={Math.round(window.innerHeight * 0.3)}
      minSize={100}
      maxSize={1_000}
      main={form}
      side={json}
    />
  )
}
