import { Count, Timestamp } from '../../../domain/values/values.tsx'
import { Button } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { type Drills, sumDrill } from './use-drills.ts'

export function DrillsTab({ drills }: { readonly drills: Drills }) {
  if (drills.reports.length === 0)
    return (
      <EmptyState title="No drills yet">
        A drill counts the records that would be lost or read twice if the source failed now. It does not
        change anything.
      </EmptyState>
    )
  return (
    <PlainTable
      isFullBleed
      label="Drills"
      headers={['Time', 'Kind', '#Lost', '#Read twice', '#Skipped', '#Report']}
    >
      {drills.reports.map((report) => (
        <tr key={report.startMs}>
          <td>
            <Timestamp ms={report.startMs} form="short" />
          </td>
          <td>
            {report.hasStoppedSource ? 'Stopped the source' : 'Only read'}
            {report.caveats.length > 0 && ', incomplete'}
          </td>
          {Object.entries(sumDrill(report)).map(([name, count]) => (
            <td key={name} data-numeric>
              <Count value={count} />
            </td>
          ))}
          <td data-numeric>
            <Button
              isSmall
              variant="quiet"
              disabledReason={drills.isRunning ? 'A drill is running.' : null}
              onClick={() => drills.show(report)}
            >
              Show
            </Button>
          </td>
        </tr>
      ))}
    </PlainTable>
  )
}
