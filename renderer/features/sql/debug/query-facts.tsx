import { formatBytes, formatInteger, plural } from '#broker/data'
import type { QueryReport } from '#contract/kafka/stream-debug'
import { useGroupLags } from '../../../domain/groups/use-group-lags.ts'
import { GroupLink, TopicLink } from '../../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { Rate } from '../../../domain/values/values.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { Properties } from '../../../ui/layout/page.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { describeWait, isUnexpected, listDrops } from './debug-text.ts'
import { useTimeText } from './record-parts.tsx'

/** The key figures of a running query, and what its windows wait for. */
export function QueryFacts({
  report,
  periodLabel,
}: {
  readonly report: QueryReport
  readonly periodLabel: string
}) {
  const { query, stages, stores, partitions, openWindows, internalTopics } = report
  const lag = useGroupLags([query.groupId]).get(query.groupId) ?? null
  const timeText = useTimeText()
  const times = partitions.map(({ streamTimeMs }) => streamTimeMs).filter((timeMs) => timeMs >= 0)
  const lostCount = stages
    .flatMap(listDrops)
    .reduce((sum, { type, count }) => sum + (isUnexpected(type) ? count : 0), 0)
  const windows = openWindows && (
    <>
      {describeWait(openWindows, timeText) ?? 'None'}{' '}
      {openWindows.count > 1 && (
        <PopoverButton
          label={`${openWindows.isComplete ? '' : 'Over '}${formatInteger(openWindows.count)} open`}
          panelLabel="The windows that close first"
          width={460}
        >
          {() => (
            <Properties
              items={openWindows.oldest.map(({ startMs, closesAtMs, streamTimeMs, partition, keyCount }) => [
                timeText(startMs),
                `${plural(keyCount, 'key')}; closes at ${timeText(closesAtMs)}; partition ${partition} is at ${timeText(streamTimeMs)}`,
              ])}
            />
          )}
        </PopoverButton>
      )}
    </>
  )
  return (
    <section className="debug-facts" aria-label="Figures" tabIndex={0}>
      <Figures>
        <Figure label="records behind">
          <FigureValue figure={lag} hasWords />
        </Figure>
        <Figure label="written">
          <Rate value={stages.at(-1)?.recordsPerSec ?? null} />
        </Figure>
        <Figure
          label={`dropped as late or faulty ${periodLabel}`}
          tone={lostCount > 0 ? 'notice' : undefined}
        >
          {formatInteger(lostCount)}
        </Figure>
      </Figures>
      <Properties
        items={[
          [
            'Stream time',
            times.length === 0
              ? 'No record since the start'
              : `${timeText(Math.min(...times))} in the slowest partition`,
          ],
          ...(windows === null ? [] : [['Open windows', windows] as const]),
          [
            'State',
            stores.length === 0
              ? 'None'
              : `${formatBytes(query.stateBytes ?? 0)} of ${formatBytes(report.maxStateBytes)} in ${plural(stores.length, 'store')}`,
          ],
          ['Consumer group', <GroupLink key="group" groupId={report.applicationId} />],
          ...(internalTopics.length === 0
            ? []
            : [
                [
                  'Internal topics',
                  <PopoverButton
                    key="topics"
                    label={plural(internalTopics.length, 'topic')}
                    panelLabel="Internal topics"
                    width={560}
                  >
                    {() =>
                      internalTopics.map((name) => (
                        <div key={name}>
                          <TopicLink name={name} />
                        </div>
                      ))
                    }
                  </PopoverButton>,
                ] as const,
              ]),
        ]}
      />
    </section>
  )
}
