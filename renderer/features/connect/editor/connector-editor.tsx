import { type ReactNode, useState } from 'react'
import { plural } from '#broker/data'
import { type Connector } from '#contract/kafka/connect'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useDeletionConfirmation, useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { linkToConnect, useConnectCluster } from '../connect-cluster.ts'
import { SaveDialog } from '../save-dialog.tsx'
import { formatExport } from './config-text.ts'
import { DraftNotices } from './draft-notices.tsx'
import { EditorPanes } from './editor-panes.tsx'
import { PreviewPane } from './preview-pane.tsx'
import { listWarnings } from './setting-field.tsx'
import { useChecks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

const VIEWS = ['Form', 'Both', 'JSON'] as const
const EXPORTS = [
  ['json', 'JSON file'],
  ['yaml', 'YAML resource'],
  ['sh', 'curl command'],
] as const

interface EditorProps {
  readonly draft: Draft
  /** Null for a new connector. */
  readonly current: Connector | null
  /** Places the buttons. Default: in a toolbar above the editor. */
  readonly frame?: (actions: ReactNode, body: ReactNode) => ReactNode
}

function withToolbar(actions: ReactNode, body: ReactNode): ReactNode {
  return (
    <>
      <div className="page-toolbar">
        <span className="fill" />
        {actions}
      </div>
      {body}
    </>
  )
}

/** The form, the JSON text and the preview of one config. */
export function ConnectorEditor({ draft, current, frame = withToolbar }: EditorProps) {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const confirmDeletion = useDeletionConfirmation()
  const isNew = current === null
  const checks = useChecks(draft, isNew)
  const [view, setView] = useState<(typeof VIEWS)[number]>('Both')
  const [filterText, setFilterText] = useState('')
  const [isSaving, setIsSaving] = useState(false)
  const { config } = draft
  const { invalidNames, settings } = checks
  const errorCount = settings.filter(({ errors }) => errors.length > 0).length
  const warningCount = settings.filter((setting) => listWarnings(setting).length > 0).length
  const name = current?.name ?? config['name']?.trim() ?? ''
  const renaming = !isNew && (config['name'] ?? name) !== name ? 'A connector cannot be renamed.' : null
  const exporting = useAction({
    run: async ({ client }, input: { config: Draft['config']; format: (typeof EXPORTS)[number][0] }) => {
      const result = await client.connect.export({ ...cluster, config: input.config, completes: isNew })
      saveFile(`${name || 'connector'}.${input.format}`, formatExport(result.config, input.format))
      return result.caveats
    },
  })
  const problem =
    draft.problem ??
    renaming ??
    (exporting.error && errorMessage(exporting.error)) ??
    (checks.error && errorMessage(checks.error)) ??
    checks.validation.data?.problem ??
    settings.find((each) => each.name === 'connector.class')?.errors.join(' ')
  const focusSetting = (setting = '') => {
    setFilterText('')
    if (view === 'JSON') setView('Both')
    checks.reveal(setting)
  }
  const submit = () => {
    if (readOnlyReason !== null || draft.problem !== null || renaming !== null) return
    if (name === '') focusSetting('name')
    else if (checks.isCurrent && invalidNames.length > 0) focusSetting(invalidNames[0])
    else setIsSaving(true)
  }
  const onKeyDown = (event: React.KeyboardEvent) => {
    if (event.key === 'F8') focusSetting(invalidNames[0])
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit()
  }
  const exports = EXPORTS.map(([id, label]) => ({
    id,
    label,
    onSelect: () => exporting.mutate({ config, format: id }),
  }))
  return frame(
    <>
      {errorCount > 0 && <StateDot tone="bad" label={plural(errorCount, 'error')} />}
      {warningCount > 0 && <StateDot tone="notice" label={plural(warningCount, 'warning')} />}
      {draft.isEdited && !isNew && (
        <Button
          variant="quiet"
          onClick={() =>
            confirmDeletion(
              { title: 'Discard draft', description: 'The connector keeps its current settings.' },
              draft.discard,
            )
          }
        >
          Discard draft
        </Button>
      )}
      <Segmented
        label="View"
        value={view}
        options={VIEWS.map((value) => ({ value, label: value }))}
        onChange={setView}
      />
      <MenuButton position="bottom-end" label="Export" entries={exports}>
        <Button>Export</Button>
      </MenuButton>
      <Button variant="primary" disabledReason={readOnlyReason ?? draft.problem ?? renaming} onClick={submit}>
        {isNew ? 'Create connector' : 'Review changes'}
      </Button>
    </>,
    <>
      <DraftNotices draft={draft} checks={checks} problem={problem} />
      {exporting.variables?.config === config && <CaveatNotes caveats={exporting.data ?? []} />}
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- It receives the events of its fields. */}
      <div
        data-form="connect/connector-editor"
        className="page-body"
        onKeyDown={onKeyDown}
        onBlur={checks.storeSecrets}
      >
        <SplitPane
          label="Resize preview"
          storageKey="connector-preview.share"
          unit="%"
          initialSize={50}
          minSize={25}
          maxSize={70}
          side={<PreviewPane query={checks.preview} draft={draft} onEdit={focusSetting} />}
          main={
            <EditorPanes
              {...{ view, draft, checks, isNew, filterText }}
              onFilter={setFilterText}
              onSubmit={submit}
            />
          }
        />
      </div>
      {isSaving && (
        <SaveDialog
          config={config}
          base={draft.base}
          current={current}
          onClose={() => setIsSaving(false)}
          onDone={(result) => {
            draft.discard()
            openPage(linkToConnect(cluster, result === 'applied' ? { connector: name } : 'list'), {
              replaces: result === 'applied',
              closesTab: isNew,
            })
          }}
        />
      )}
    </>,
  )
}
