import { useState } from 'react'
import { formatDuration } from '#broker/data'
import { exactFigure, type Figure, maxFigures, reaches, sumKnown, unknownFigure } from '#contract/figure'
import type { Mirror, MirrorStatus, PartitionLag } from '#contract/kafka/mirror'
import { UNKNOWN_LAG_REASON } from '#logic/health/lag'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { Count, OffsetText, Rate } from '../../../domain/values/values.tsx'
import { nowMs } from '../../../lib/now.ts'
import { routes } from '../../../navigation/routes.ts'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { linkToRecords } from './mirror-links.ts'
import { PartitionsToggle, Rows, SideLink, useSideName } from './mirror-parts.tsx'

/** A topic with more partitions shows those with the highest lag. */
const MAX_BARS = 48
/** A partition that is further behind is marked. */
const SLOW_MS = 5_000

type Topic = MirrorStatus['topics'][number]

/** Returns the sum of the lags, and the largest delay in milliseconds. */
export function sumLag(partitions: readonly PartitionLag[]) {
  const lags = partitions.map(({ lagRecords }) => lagRecords)
  const delays = partitions.map(({ behindMs }) => toDelay(behindMs))
  return {
    lag: sumKnown(lags, UNKNOWN_LAG_REASON, nowMs()),
    delay: delays.length === 0 ? toDelay(null) : maxFigures(delays, nowMs()),
  }
}

function toDelay(ms: number | null): Figure {
  return ms === null
    ? unknownFigure('The delay of a partition is unknown.', nowMs())
    : exactFigure(ms, nowMs())
}

export function Behind({ delay, hasWords = false }: { readonly delay: Figure; readonly hasWords?: boolean }) {
  const format = (ms: number) => (
    <span className={ms > SLOW_MS ? 'connector-warning' : undefined}>
      {ms < 10_000 ? `${Math.round(ms / 100) / 10} s` : formatDuration(ms)}
    </span>
  )
  return <FigureValue figure={delay} format={format} hasWords={hasWords} />
}

export function TopicTable(props: {
  readonly mirror: Mirror
  readonly topics: readonly Topic[]
  readonly rates: ReadonlyMap<string, number>
}) {
  const { mirror, topics, rates } = props
  const headers = [
    `On ${useSideName(mirror.source)}`,
    `On ${useSideName(mirror.target)} `,
    'Lag per partition',
    '#Rate',
    '#Lag',
    '#Delay',
  ]
  // The order changes only when a topic becomes slow, so that rows do not jump with each poll.
  const isSlow = ({ partitions }: Topic) => Number(reaches(sumLag(partitions).delay, SLOW_MS))
  return (
    <section>
      <div className="mirror-heading">
        <h2>Topics</h2>
        <span className="muted truncate">
          {topics.length} match <span className="mono">{mirror.topics}</span>
        </span>
      </div>
      {topics.length > 0 && (
        <PlainTable isFullBleed label="Topics" headers={headers}>
          <Rows items={topics.toSorted((a, b) => isSlow(b) - isSlow(a))} noun="topic">
            {(topic) => (
              <TopicRows key={topic.topic} mirror={mirror} rate={rates.get(topic.topic) ?? null} {...topic} />
            )}
          </Rows>
        </PlainTable>
      )}
    </section>
  )
}

function TopicRows({
  mirror,
  rate,
  topic,
  remoteTopic,
  partitions,
}: Topic & { readonly mirror: Mirror; readonly rate: number | null }) {
  const [isOpen, setIsOpen] = useState(false)
  const { lag: totalLag, delay } = sumLag(partitions)
  const sorted =
    partitions.length > MAX_BARS
      ? partitions.toSorted((a, b) => (b.lagRecords ?? 0) - (a.lagRecords ?? 0))
      : partitions
  const highestLag = Math.max(1, ...partitions.map((each) => each.lagRecords ?? 0))
  return (
    <>
      <tr>
        <td>
          <PartitionsToggle name={topic} isOpen={isOpen} onChange={setIsOpen} />
          <SideLink side={mirror.source} isName to={(id) => routes.topic(id, topic)}>
            {topic}
          </SideLink>
        </td>
        <td data-wraps>
          <SideLink side={mirror.target} isName to={(id) => routes.topic(id, remoteTopic)}>
            {remoteTopic}
          </SideLink>
        </td>
        <td>
          <span className="mirror-bars" aria-hidden>
            {sorted.slice(0, MAX_BARS).map((each) => (
              <i
                key={each.partition}
                title={`Partition ${each.partition}: ${each.lagRecords ?? 'unknown'}`}
                data-slow={(each.behindMs ?? 0) > SLOW_MS}
                style={{ height: `${(100 * (each.lagRecords ?? 0)) / highestLag}%` }}
              />
            ))}
          </span>
        </td>
        <td data-numeric>
          <Rate value={rate} />
        </td>
        <td data-numeric>
          <FigureValue figure={totalLag} />
        </td>
        <td data-numeric>
          <Behind delay={delay} />
        </td>
      </tr>
      {isOpen && (
        <Rows items={sorted} noun="partition">
          {({ partition, position, endOffset, remoteEndOffset, ...lag }) => (
            <tr key={partition} className="mirror-detail">
              <td>Partition {partition}</td>
              <td>
                ends at <OffsetText value={remoteEndOffset} />
              </td>
              <td colSpan={2}>
                copied up to <OffsetText value={position} /> of <OffsetText value={endOffset} />
              </td>
              <td data-numeric>
                {lag.lagRecords ? (
                  <SideLink
                    side={mirror.source}
                    to={(id) => linkToRecords(id, { topic, partition, offset: position ?? 0 })}
                  >
                    <Count value={lag.lagRecords} />
                  </SideLink>
                ) : (
                  <Count value={lag.lagRecords} />
                )}
              </td>
              <td data-numeric>
                <Behind delay={toDelay(lag.behindMs)} />
              </td>
            </tr>
          )}
        </Rows>
      )}
    </>
  )
}
