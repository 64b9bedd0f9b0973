import { Ellipsis } from 'lucide-react'
import { useMemo } from 'react'
import type { SchemaVersion, SubjectDetails } from '#contract/kafka/schemas'
import { usePageState } from '../../navigation/page-state.ts'
import { Badge } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'
import { CodeEditor } from '../../ui/code-editor/code-editor.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { SplitPane } from '../../ui/layout/split-pane.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { FieldTable } from './field-table.tsx'
import { prettyPrintSchema } from './pretty-print-schema.ts'
import { EDITOR_LANGUAGES } from './schema-text.ts'
import type { SubjectActions } from './use-subject-actions.tsx'
import { VersionChanges } from './version-changes.tsx'

export interface VersionsTabProps {
  readonly subject: string
  /** Newest first. */
  readonly versions: readonly SchemaVersion[] | undefined
  /** The version in the URL; undefined selects the latest version. */
  readonly version: number | undefined
  readonly onVersionChange: (version: number) => void
  readonly details: SubjectDetails | undefined
  readonly actions: SubjectActions
}

const NO_VERSIONS: readonly SchemaVersion[] = []
const versionKey = ({ version }: SchemaVersion) => String(version)

/** The versions of a subject, and the differences between any two of them. */
export function VersionsTab(props: VersionsTabProps) {
  const { subject, versions = NO_VERSIONS, version, onVersionChange, actions } = props
  const selectedVersion = versions.find((candidate) => candidate.version === version) ?? versions[0]
  const columns = useMemo(() => versionColumns(subject, versions), [subject, versions])
  return (
    <SplitPane
      label="Resize versions"
      storageKey="schema.versions"
      sidePosition="left"
      initialSize={300}
      minSize={200}
      maxSize={520}
      side={
        // The `key` prop changes when the versions have loaded. React then remounts the table, so that
        // `initialActiveKey` takes effect.
        <DataTable
          key={String(props.versions === undefined)}
          label="Versions"
          rows={versions}
          rowKey={versionKey}
          columns={columns}
          storageKey="schema-versions"
          isLoading={props.versions === undefined}
          initialActiveKey={selectedVersion === undefined ? null : versionKey(selectedVersion)}
          onActiveChange={(row) => row !== null && onVersionChange(row.version)}
          rowMenu={(row) => (props.details === undefined ? [] : actions.versionMenuItems(props.details, row))}
        />
      }
      main={
        selectedVersion !== undefined && (
          <VersionComparison {...props} versions={versions} selectedVersion={selectedVersion} />
        )
      }
    />
  )
}

function versionColumns(
  subject: string,
  versions: readonly SchemaVersion[],
): readonly Column<SchemaVersion>[] {
  return [
    {
      id: 'version',
      header: 'Version',
      width: 76,
      isNumeric: true,
      isAlwaysVisible: true,
      cell: ({ version }) => version,
    },
    {
      id: 'id',
      header: 'Id',
      width: 58,
      isNumeric: true,
      cell: ({ id }) => <span className="mono">{id}</span>,
    },
    {
      id: 'changes',
      header: 'Changes',
      width: 160,
      isFlexible: true,
      cell: (row) => (
        <span className="row">
          {row.isDeleted && <Badge title="Consumers can still decode records">deleted</Badge>}
          <VersionChanges
            subject={subject}
            from={versions[versions.indexOf(row) + 1]?.version ?? null}
            to={row.version}
          />
        </span>
      ),
    },
  ]
}

type View = 'fields' | 'text'

const parseStoredView = (value: unknown): View | null =>
  value === 'fields' || value === 'text' ? value : null
const parseStoredVersion = (value: unknown) => (typeof value === 'number' ? value : null)

interface VersionComparisonProps extends VersionsTabProps {
  readonly versions: readonly SchemaVersion[]
  readonly selectedVersion: SchemaVersion
}

/** Shows a schema version as a field table or as text, and highlights how it differs from another version. */
function VersionComparison({ subject, versions, selectedVersion, details, actions }: VersionComparisonProps) {
  const [view, setView] = usePageState<View>('view', 'fields', parseStoredView)
  // The version to compare with. Null means the previous version.
  const [baseVersionNumber, setBaseVersionNumber] = usePageState<number | null>(
    'since',
    null,
    parseStoredVersion,
  )
  const otherVersions = versions.filter((candidate) => candidate !== selectedVersion)
  const baseVersion =
    otherVersions.find(({ version }) => version === baseVersionNumber) ??
    versions[versions.indexOf(selectedVersion) + 1]
  const baseVersionText =
    baseVersion === undefined ? undefined : prettyPrintSchema(baseVersion.type, baseVersion.text)
  return (
    <>
      <div className="schema-bar">
        <h2>Version {selectedVersion.version}</h2>
        <span className="muted">
          id <span className="mono">{selectedVersion.id}</span>
        </span>
        <span className="fill" />
        {otherVersions.length > 0 && (
          <SelectField
            ariaLabel="Compare with"
            width={172}
            value={baseVersion === undefined ? '' : String(baseVersion.version)}
            onChange={(next) => setBaseVersionNumber(next === '' ? null : Number(next))}
            options={[
              ...(baseVersion === undefined ? [{ value: '', label: 'First version' }] : []),
              ...otherVersions.map(({ version }) => ({
                value: String(version),
                label: `Since version ${version}`,
              })),
            ]}
          />
        )}
        <Segmented<View>
          label="View"
          value={view}
          onChange={setView}
          options={[
            { value: 'fields', label: 'Fields' },
            { value: 'text', label: 'Text' },
          ]}
        />
        {details !== undefined && (
          <MenuButton
            position="bottom-end"
            label="Version actions"
            entries={actions.versionMenuItems(details, selectedVersion)}
          >
            <IconButton label="Version actions" icon={<Ellipsis size={16} />} />
          </MenuButton>
        )}
      </div>
      {view === 'fields' ? (
        <FieldTable subject={subject} from={baseVersion?.version ?? null} to={selectedVersion.version} />
      ) : (
        <CodeEditor
          label={`Schema of version ${selectedVersion.version}`}
          language={EDITOR_LANGUAGES[selectedVersion.type]}
          value={prettyPrintSchema(selectedVersion.type, selectedVersion.text)}
          diffBaseText={baseVersionText}
          wrapsLines
        />
      )}
    </>
  )
}
