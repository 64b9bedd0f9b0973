import { useState } from 'react'
import type { Connector } from '#contract/connect'
import { plural } from '#contract/logic/format-number'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { FilterBox } from '../../../ui/filter-box.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { SplitPane } from '../../../ui/split-pane.tsx'
import { linkToConnect, useConnectCluster } from '../connect-cluster.ts'
import { SaveDialog } from '../save-dialog.tsx'
import { ServerFindings } from '../server-findings.tsx'
import { exportConfig, findSetting } from './config-text.ts'
import { PreviewPane } from './preview-pane.tsx'
import { SettingsForm } from './settings-form.tsx'
import { useChecks } from './use-checks.ts'
import type { Draft } from './use-draft.ts'

/** The form, the JSON text and the preview of one config. `current` is null for a new connector. */
export function ConnectorEditor({
  draft,
  current,
}: {
  readonly draft: Draft
  readonly current: Connector | null
}) {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const checks = useChecks(draft)
  const [filterText, setFilterText] = useState('')
  const [focusedName, setFocusedName] = useState('')
  const [isSaving, setIsSaving] = useState(false)
  const { config, text } = draft
  const settings = checks.validation.data?.settings ?? []
  const invalidSettings = settings.filter(({ errors }) => errors.length > 0)
  const name = current?.name ?? config['name']?.trim() ?? ''
  const renaming =
    current !== null && (config['name'] ?? name) !== name ? 'A connector cannot be renamed.' : null
  const problem =
    draft.problem ??
    renaming ??
    (checks.error && errorMessage(checks.error)) ??
    checks.validation.data?.problem
  const focusSetting = (setting = '') => {
    setFilterText('')
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>(`[data-setting="${CSS.escape(setting)}"] input`)?.focus(),
    )
  }
  const submit = () => {
    if (readOnlyReason !== null || draft.problem !== null || renaming !== null) return
    if (name === '') focusSetting('name')
    else if (checks.isCurrent && invalidSettings.length > 0) focusSetting(invalidSettings[0]?.name)
    else setIsSaving(true)
  }
  const onKeyDown = (event: React.KeyboardEvent) => {
    if (event.key === 'F8') focusSetting(invalidSettings[0]?.name)
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit()
  }
  const form = (
    <fieldset className="connector-form" disabled={draft.problem !== null} aria-label="Settings">
      <SettingsForm
        draft={draft}
        settings={settings}
        filterText={filterText}
        isNew={current === null}
        onFocus={setFocusedName}
      />
      <ServerFindings config={checks.checkedConfig} />
    </fieldset>
  )
  const json = (
    <CodeEditor
      label="Config as JSON"
      language="json"
      value={text}
      onChange={draft.setText}
      onSubmit={submit}
      activeRange={findSetting(text, focusedName) ?? undefined}
      problems={invalidSettings.flatMap((setting) => {
        const range = findSetting(text, setting.name)
        return range === null ? [] : { ...range, message: setting.errors.join(' ') }
      })}
    />
  )
  const exports = (['json', 'curl'] as const).map((format) => ({
    id: format,
    label: format === 'json' ? 'JSON file' : 'curl command',
    onSelect: () =>
      saveFile(`${name || 'connector'}.${format === 'json' ? 'json' : 'sh'}`, exportConfig(config, format)),
  }))
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- It receives the events of its fields. */}
      <div className="page-body" onKeyDown={onKeyDown} onBlur={checks.storeSecrets}>
        <div className="page-toolbar">
          <FilterBox
            width={320}
            label="Find a setting"
            placeholder={`Find one of ${plural(settings.length, 'setting')}`}
            value={filterText}
            onChange={setFilterText}
          />
          <span className="fill" />
          {invalidSettings.length > 0 && (
            <StateDot tone="bad" label={plural(invalidSettings.length, 'error')} />
          )}
          {draft.isEdited && (
            <Button variant="quiet" onClick={draft.discard}>
              Discard draft
            </Button>
          )}
          <MenuButton position="bottom-end" label="Export" entries={exports}>
            <Button>Export</Button>
          </MenuButton>
          <Button
            variant="primary"
            disabledReason={readOnlyReason ?? draft.problem ?? renaming}
            onClick={submit}
          >
            {current === null ? 'Create connector' : 'Review changes'}
          </Button>
        </div>
        {problem && <Notice role="status">{problem}</Notice>}
        <SplitPane
          label="Resize preview"
          storageKey="connector-preview"
          sidePosition="bottom"
          initialSize={280}
          minSize={44}
          maxSize={700}
          side={<PreviewPane query={checks.preview} draft={draft} onAdded={focusSetting} />}
          main={
            <SplitPane
              label="Resize JSON"
              storageKey="connector-json"
              initialSize={500}
              minSize={200}
              maxSize={1_000}
              main={form}
              side={json}
            />
          }
        />
      </div>
      {isSaving && (
        <SaveDialog
          config={config}
          current={current}
          onClose={() => setIsSaving(false)}
          onDone={(result) => {
            draft.discard()
            openPage(linkToConnect(cluster, result === 'applied' ? { connector: name } : 'list'), {
              replaces: result === 'applied',
              closesTab: current === null,
            })
          }}
        />
      )}
    </>
  )
}
