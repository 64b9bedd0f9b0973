import type { ReactNode } from 'react'
import { formatInteger, formatPercent } from '#broker/data'
import type { TopicDetail } from '#contract/kafka/topics'
import { buildStatisticsSql, RECORD_COLUMN_PATTERN, TopicStatistics } from '#logic/sql/topic-statistics'
import { Bytes, Count } from '../../../domain/values/values.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { PageScroll } from '../../../ui/layout/page.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { RatioBar } from '../../../ui/progress.tsx'
import { TopicQuery, type TopicQueryResult } from './topic-query.tsx'

const MAX_LISTED_PARTITIONS = 24

export function StatisticsTab({ detail }: { readonly detail: TopicDetail }) {
  return (
    <TopicQuery detail={detail} text={buildStatisticsSql(detail.name)} what="The statistics">
      {(result) => <Statistics result={result} partitionCount={detail.partitions.length} />}
    </TopicQuery>
  )
}

function Statistics({
  result,
  partitionCount,
}: {
  readonly result: TopicQueryResult
  readonly partitionCount: number
}) {
  const { totals, partitions, hotKeys, schemas, types, valueCounts } = TopicStatistics.parse(
    JSON.parse(result.rows[0]?.[0] ?? 'null'),
  )
  const { recordCount, tombstoneCount } = totals
  if (recordCount === 0)
    return <EmptyState title="No records">The statistics appear when the topic contains records.</EmptyState>
  const valueCount = recordCount - tombstoneCount
  const largestPartitions = partitions.toSorted((left, right) => right.count - left.count)
  const skew = ((largestPartitions[0]?.count ?? 0) * partitionCount) / recordCount
  const countRows = (rows: readonly { name: ReactNode; count: number; bytes: number }[], total: number) =>
    rows.map(({ name, count, bytes }) => [
      name,
      formatInteger(count),
      <Bytes key="bytes" value={bytes} />,
      <Share key="share" ratio={count / total} />,
    ])
  const sizeRow = (name: string, sizes: readonly (number | null)[]) => [
    name,
    ...sizes.map((size, index) => <Bytes key={index} value={size} />),
  ]
  const fields = Object.entries(types).filter(([name]) => !RECORD_COLUMN_PATTERN.test(name))
  return (
    <PageScroll>
      <Figures>
        <Figure label={recordCount === 1 ? 'record' : 'records'}>
          <Count value={recordCount} />
        </Figure>
        <Figure label={totals.keyCount === 1 ? 'distinct key' : 'distinct keys'}>
          <Count value={totals.keyCount} />
        </Figure>
        <Figure label="without a key">
          <Count value={totals.nullKeyCount} />
        </Figure>
        <Figure label={tombstoneCount === 1 ? 'tombstone' : 'tombstones'}>
          <Count value={tombstoneCount} />
        </Figure>
      </Figures>
      <div className="statistics">
        <TableSection
          title="Sizes"
          note="Before compression"
          headers={['', 'Min', 'Median', 'Average', 'p99', 'Max']}
          rows={[sizeRow('Key', totals.keySizes), sizeRow('Value', totals.valueSizes)]}
        />
        <TableSection
          title="Schemas of the values"
          headers={['Schema id', 'Records', 'Size', 'Share']}
          rows={countRows(
            schemas.map((row) => ({
              ...row,
              name: row.name ?? <span className="payload-word">no schema</span>,
            })),
            valueCount,
          )}
        />
        <TableSection
          title="Hot keys"
          headers={['Key', 'Records', 'Size', 'Share']}
          note="Keys with several records"
          rows={countRows(
            hotKeys.filter(({ count }) => count > 1),
            recordCount,
          )}
        />
        <TableSection
          title="Largest partitions"
          note={
            result.scope === 'all'
              ? `The largest is ${skew.toFixed(2)} times the average${partitions.length < partitionCount ? `; ${partitionCount - partitions.length} of ${partitionCount} are empty` : ''}`
              : 'Read all records to see the skew'
          }
          headers={['Partition', 'Records', 'Size', 'Share']}
          rows={
            result.scope === 'all'
              ? countRows(largestPartitions.slice(0, MAX_LISTED_PARTITIONS), recordCount)
              : []
          }
        />
        <TableSection
          title="Fields"
          note="Tombstones are not counted"
          headers={['Field', 'Type', 'Null or missing']}
          rows={
            valueCount === 0
              ? []
              : fields.map(([name, type]) => [
                  name,
                  <span key="type" title={type ?? ''}>
                    {type}
                  </span>,
                  <Share key="share" ratio={1 - (valueCounts[name] ?? 0) / valueCount} />,
                ])
          }
        />
      </div>
    </PageScroll>
  )
}

function Share({ ratio }: { readonly ratio: number }) {
  return (
    <span className="statistics-share">
      <RatioBar ratio={ratio} />
      {formatPercent(ratio)}
    </span>
  )
}

interface SectionProps {
  readonly title: string
  readonly note?: string
  readonly headers: readonly string[]
  readonly rows: readonly (readonly ReactNode[])[]
}

function TableSection({ title, note, headers, rows }: SectionProps) {
  return (
    <Section title={title} remark={note}>
      {rows.length === 0 ? (
        <p className="muted">None</p>
      ) : (
        <PlainTable headers={headers}>
          {rows.map((cells, rowIndex) => (
            <tr key={rowIndex} className="mono">
              {cells.map((cell, index) => (
                <td key={index}>{cell}</td>
              ))}
            </tr>
          ))}
        </PlainTable>
      )}
    </Section>
  )
}
