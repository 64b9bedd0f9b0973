import { formatInteger } from '#broker/data'
import { type AuditRecord, OUTCOME_LABELS } from '#broker/model'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { MissingValue, Timestamp } from '../../domain/values/values.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { RecordLinks } from './finding-list.tsx'

export function AuditRecords({ records }: { readonly records: readonly AuditRecord[] }) {
  return (
    <PlainTable label="Audited records" headers={['Outcome', 'Record', 'Id', '#Outputs', 'Timestamp']}>
      {records.map((record, index) => (
        <tr key={index}>
          <td>{OUTCOME_LABELS[record.outcome]}</td>
          <td>
            <RecordLinks records={[record]} />
          </td>
          <td className="mono" data-wraps>
            {record.id === null ? <MissingValue reason="missing or masked" /> : toVisibleText(record.id)}
          </td>
          <td data-numeric>{formatInteger(record.outputCount)}</td>
          <td>{record.timestampMs === null ? <MissingValue /> : <Timestamp ms={record.timestampMs} />}</td>
        </tr>
      ))}
    </PlainTable>
  )
}
