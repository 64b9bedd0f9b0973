import { formatInteger } from '#broker/data'
import type { RecordView, StateSubject } from '#contract/kafka/stream-debug'
import type { Stage } from '#contract/types/query-stages'
import { asText } from '../../../lib/local-store.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Properties } from '../../../ui/layout/page.tsx'
import { TabPanel, Tabs } from '../../../ui/layout/tabs.tsx'
import { DROP_LABELS, listDrops } from './debug-text.ts'
import { useRecordColumns } from './record-parts.tsx'
import { StatePanel } from './state-panel.tsx'
import type { OpenDryRun } from './use-dry-run.ts'

const VIEWS = ['Output', 'Counts', 'State'].map((label) => ({ value: label, label }))
/** The values of a result include its key, if the query selects it. */
const recordOf = (record: RecordView) => ({ ...record, key: [] })

interface DryRunSideProps {
  readonly run: OpenDryRun
  readonly subject: StateSubject
  readonly stageId: string | null
  readonly stages: readonly Stage[]
  readonly rows: readonly RecordView[]
}

/** The output, the counts and the state after the current item. */
export function DryRunSide({ run, subject, stageId, stages, rows }: DryRunSideProps) {
  const [view, setView] = usePageState('side', 'Output', asText)
  const columns = useRecordColumns(rows, recordOf)
  const countsOf = (stage: Stage) =>
    [
      `${formatInteger(stage.inCount)} in`,
      `${formatInteger(stage.outCount)} out`,
      ...listDrops(stage).map(
        ({ type, count }) => `${formatInteger(count)} ${DROP_LABELS[type].toLowerCase()}`,
      ),
    ].join(', ')
  return (
    <section className="sql-column" aria-label="After this record">
      <div className="sql-bar debug-tabs">
        <Tabs id="dry-run" label="After this record" value={view} options={VIEWS} onChange={setView} />
        {view === 'Output' && (
          <span className="secondary truncate">Newest {formatInteger(rows.length)} so far</span>
        )}
      </div>
      <TabPanel id="dry-run" value={view}>
        {view === 'Output' && (
          <DataTable
            hidesColumns={false}
            label="Output so far"
            storageKey="ksql-dry-output"
            rows={rows}
            rowKey={(row) => String(rows.indexOf(row))}
            columns={columns}
            empty={<EmptyState title="No output up to this record" />}
          />
        )}
        {view === 'Counts' && (
          <div className="debug-form">
            <Properties
              items={stages.map((stage, position) => [`${position + 1}. ${stage.title}`, countsOf(stage)])}
            />
          </div>
        )}
        {view === 'State' && <StatePanel subject={subject} stores={run.stores} stageId={stageId} />}
      </TabPanel>
    </section>
  )
}
