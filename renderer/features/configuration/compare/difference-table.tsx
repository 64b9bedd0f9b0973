import { useState } from 'react'
import { type ClusterDifference } from '#contract/kafka/config-files'
import { formatJson, parseJson } from '../../../lib/json-lossless.ts'
import { Badge } from '../../../ui/badge.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { DataTable, type DataTableProps } from '../../../ui/data-table/data-table.tsx'
import { nameColumn } from '../../../ui/data-table/name-column.tsx'
import { textColumn } from '../../../ui/data-table/text-column.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'

const KIND_LABELS = {
  topic: 'Topic',
  schema: 'Schema',
  user: 'User',
  acl: 'ACL',
  quota: 'Quota',
  role: 'Role',
  connector: 'Connector',
  sql: 'SQL',
  broker: 'Broker',
  registry: 'Registry',
}
const TONES = { Add: 'good', Change: 'accent', Remove: 'bad', 'By hand': 'notice' } as const

/** It contains the values, so that a selection does not carry over to another change of the same property. */
export function differenceKey({ kind, name, property, source, target }: ClusterDifference): string {
  return [kind, name, property, source, target].join('\0')
}

export function DifferenceTable({
  names,
  ...props
}: Pick<DataTableProps<ClusterDifference>, 'rows' | 'selection' | 'empty'> & {
  readonly names: Readonly<Record<'source' | 'target', string>>
}) {
  const [activeRow, setActiveRow] = useState<ClusterDifference | null>(null)
  const column = textColumn<ClusterDifference>
  const columns = [
    column('Effect', effectOf, {
      width: 84,
      cell: (row) => <Badge tone={TONES[effectOf(row)]}>{effectOf(row)}</Badge>,
    }),
    column('Kind', ({ kind }) => KIND_LABELS[kind], { width: 84 }),
    nameColumn<ClusterDifference>('Name', ({ name }) => name, { width: 140 }),
    column('Property', ({ property }) => property, { width: 130 }),
    ...(['source', 'target'] as const).map((id) =>
      column(names[id], (row) => row[id] ?? '–', {
        id,
        width: 220,
        minWidth: 130,
        isFlexible: true,
        isData: true,
      }),
    ),
    column('Note', ({ note }) => note ?? '', { width: 200, minWidth: 120, isFlexible: true }),
  ]
  return (
    <>
      <p className="configuration-bar muted">Select a row to see its full values and its note.</p>
      <SplitPane
        label="Resize difference"
        storageKey="configuration.difference"
        sidePosition="bottom"
        initialSize={240}
        minSize={120}
        maxSize={700}
        main={
          <DataTable
            {...props}
            label="Differences"
            storageKey="differences"
            rowKey={differenceKey}
            columns={columns}
            onActiveChange={setActiveRow}
          />
        }
        side={
          activeRow !== null && props.rows.includes(activeRow) ? (
            <div className="configuration-editor">
              <p className="configuration-bar">
                <span className="mono">{activeRow.name}</span>
                <span className="secondary">{activeRow.note ?? `What changes in ${names.target}`}</span>
              </p>
              <CodeEditor
                language="plaintext"
                label="Difference"
                wrapsLines
                value={toLines(activeRow.source)}
                diffBaseText={toLines(activeRow.target)}
              />
            </div>
          ) : null
        }
      />
    </>
  )
}

function effectOf({ change, isRemoval, target }: ClusterDifference): keyof typeof TONES {
  if (change === null) return 'By hand'
  return isRemoval ? 'Remove' : target === null ? 'Add' : 'Change'
}

/** A registry returns a schema in one line. Its rules and metadata follow as a second object. */
function toLines(text: string | null): string {
  const parts = (text ?? '').split(/\n(?=\{\n {2}"(?:metadata|ruleSet)")/)
  return parts
    .map((part) => {
      const json = parseJson(part)
      return 'root' in json ? formatJson(json.root) : part
    })
    .join('\n')
}
