import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Ellipsis, Send } from 'lucide-react'
import { useMemo } from 'react'
import { z } from 'zod'
import { AppError } from '#contract/errors'
import type { TopicDetail } from '#contract/kafka/topics'
import { DEAD_LETTER_TOPIC_PATTERN } from '#logic/health/workload-problems'
import { useClient } from '../../bridge/client-context.tsx'
import { ResourceAccess } from '../../domain/acls/resource-access.tsx'
import { ClientLinks } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { ImportDrop } from '../../domain/copy/file-drop.tsx'
import { useMessagesTab } from '../../domain/records/messages-tab.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { topicQueries, topicRefreshMs } from '../../domain/requests/queries.ts'
import { useTopicSubjects } from '../../domain/topics/topic-schemas.tsx'
import { FigureValue, nounFor } from '../../domain/values/figure-value.tsx'
import { Bytes } from '../../domain/values/values.tsx'
import { StarButton } from '../../domain/views/star-button.tsx'
import { nowMs } from '../../lib/now.ts'
import { PageLink, useCurrentPage, useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { routes, type TopicTab } from '../../navigation/routes.ts'
import { splitTopics } from '../../navigation/topic-set.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Page, Stat } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { ConfigurationTab } from './configuration-tab.tsx'
import { ConsumersTab } from './consumers-tab.tsx'
import { PartitionsTab } from './partitions-tab.tsx'
import { LatestValuesTab } from './statistics/latest-values-tab.tsx'
import { StatisticsTab } from './statistics/statistics-tab.tsx'
import { RemoteSize, TierProblem } from './tiers.tsx'
import { TopicFailure } from './topic-failure.tsx'
import { calculateTopicTotals, describeTopicHealth } from './topic-totals.ts'
import { TopicsTogether } from './topics-together.tsx'
import { TopicDialogs, useTopicActions } from './use-topic-actions.tsx'

const SearchParams = z.object({
  tab: z
    .enum(['messages', 'partitions', 'configuration', 'consumers', 'access', 'statistics', 'latest'])
    .catch('messages'),
  /** Whether the Messages tab shows the Produce panel. */
  produce: z.boolean().catch(false),
  /** The dialog to open. The command palette sets this parameter. */
  dialog: z.enum(['addPartitions', 'empty', 'delete']).optional().catch(undefined),
})

export function TopicPage() {
  const { params } = useCurrentPage()
  const name = params['topic'] ?? ''
  const names = useMemo(() => splitTopics(name), [name])
  if (names !== null) return <TopicsTogether key={name} names={names} />
  // The `key` prop resets the component state when the topic changes.
  return <TopicPageContent key={name} name={name} />
}

function TopicPageContent({ name }: { readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const topicQuery = useQuery(topicQueries.get(client, connectionId, name))
  const [{ tab, produce, dialog }, setSearch] = useSearchState(SearchParams)
  const isProducePanelOpen = tab === 'messages' && produce
  const openPage = useOpenPage()
  const onDeleted = () => openPage(routes.topics(connectionId))
  const actions = useTopicActions(onDeleted)
  const isDeleted = topicQuery.error instanceof AppError && topicQuery.error.code === 'not-found'
  const detail = topicQuery.data
  const hasLoadFailed = topicQuery.isError && detail === undefined
  return (
    <Page
      title={name}
      isTitleMonospaced
      titleAction={!hasLoadFailed && <StarButton star={{ kind: 'topic', name }} />}
      readAtMs={topicQuery.dataUpdatedAt}
      refreshMs={topicRefreshMs(connectionId, detail)}
      status={detail !== undefined && !isDeleted && <HealthIcon detail={detail} />}
      views={
        hasLoadFailed ? undefined : (
          <PageTabs<TopicTab>
            id="topic"
            label={`Tabs of ${name}`}
            value={tab}
            onChange={(next) => setSearch({ tab: next })}
            options={[
              { value: 'messages', label: 'Messages' },
              ...(detail?.cleanupPolicy?.includes('compact') === true || tab === 'latest'
                ? [{ value: 'latest', label: 'Latest per key' } as const]
                : []),
              {
                value: 'partitions',
                label: 'Partitions',
                ...(detail === undefined ? {} : { count: detail.partitions.length }),
              },
              { value: 'configuration', label: 'Configuration' },
              { value: 'consumers', label: 'Consumers' },
              { value: 'access', label: 'Access', isRare: true },
              { value: 'statistics', label: 'Statistics', isRare: true },
            ]}
          />
        )
      }
      summary={hasLoadFailed ? undefined : <TopicSummaryLine name={name} detail={detail} />}
      actions={
        detail !== undefined &&
        !isDeleted && (
          <>
            <Button
              icon={<Send size={13} aria-hidden="true" />}
              aria-pressed={isProducePanelOpen}
              onClick={() => setSearch({ tab: 'messages', produce: !isProducePanelOpen })}
            >
              Produce
            </Button>
            <MenuButton
              position="bottom-end"
              label="Topic actions"
              entries={actions.actionMenuItems(
                { ...detail, partitionCount: detail.partitions.length },
                detail.cleanupPolicy,
              )}
            >
              <IconButton label="Topic actions" icon={<Ellipsis size={16} />} />
            </MenuButton>
          </>
        )
      }
    >
      {isDeleted && detail !== undefined && (
        <Notice role="alert">
          Topic {name} was deleted. This page shows the data from before the deletion.
        </Notice>
      )}
      {detail?.tiering !== undefined && !isDeleted && <TierProblem topic={name} />}
      <TabPanel id="topic" value={tab}>
        {hasLoadFailed ? (
          <TopicFailure name={name} error={topicQuery.error} onRetry={() => void topicQuery.refetch()} />
        ) : (
          <TabContent tab={tab} name={name} detail={detail} />
        )}
      </TabPanel>
      {actions.dialogs}
      <ImportDrop topic={name} />
      {dialog !== undefined && detail !== undefined && (
        <TopicDialogs
          activeDialog={{ ...detail, dialog, names: [name], partitionCount: detail.partitions.length }}
          onClose={() => setSearch({ dialog: undefined })}
          onDeleted={onDeleted}
        />
      )}
    </Page>
  )
}

function TabContent({
  tab,
  name,
  detail,
}: {
  readonly tab: TopicTab
  readonly name: string
  readonly detail: TopicDetail | undefined
}) {
  const MessagesTab = useMessagesTab()
  const maskingKey = useMaskingKey()
  const records = useTopicTotals(name, detail)?.records
  const listedCount = useListedPartitionCount(name)
  const partitionCount = detail?.partitions.length ?? listedCount
  switch (tab) {
    case 'messages':
      return MessagesTab === null || partitionCount === undefined ? null : (
        <MessagesTab
          key={maskingKey}
          topic={name}
          partitionCount={partitionCount}
          endOffsets={detail?.partitions.map(({ endOffset }) => endOffset ?? 0) ?? []}
          offsetGapReason={records?.kind === 'atMost' || records?.kind === 'estimate' ? records.reason : null}
        />
      )
    case 'partitions':
      return <PartitionsTab detail={detail} />
    case 'configuration':
      return <ConfigurationTab name={name} />
    case 'consumers':
      return <ConsumersTab name={name} />
    case 'statistics':
      return detail && <StatisticsTab detail={detail} />
    case 'latest':
      return detail && <LatestValuesTab detail={detail} />
    case 'access':
      return <ResourceAccess type="TOPIC" name={name} />
  }
}

/** An older list can have topics that were deleted since. */
const MAX_LIST_AGE_MS = 60_000

/** With the count from the list of topics, the records are read side by side with the topic's details. */
function useListedPartitionCount(name: string): number | undefined {
  const list = useQueryClient().getQueryState(topicQueries.list(useClient(), useConnectionId()).queryKey)
  const isRecent = list?.isInvalidated === false && nowMs() - list.dataUpdatedAt < MAX_LIST_AGE_MS
  return isRecent ? list.data?.find((topic) => topic.name === name)?.partitionCount : undefined
}

/** Shows the health of the topic as an icon. The tooltip has the details. */
function HealthIcon({ detail }: { readonly detail: TopicDetail }) {
  const { tone, text } = describeTopicHealth(detail)
  return <StateDot tone={tone} label={text} isLabelHidden />
}

function TopicSummaryLine({
  name,
  detail,
}: {
  readonly name: string
  readonly detail: TopicDetail | undefined
}) {
  const connectionId = useConnectionId()
  const subjects = useTopicSubjects(name)
  const totals = useTopicTotals(name, detail)
  if (detail === undefined) return <Skeleton width={140} />
  const size = <FigureValue figure={totals?.size} format={(bytes) => <Bytes value={bytes} />} />
  return (
    <>
      {detail.isInternal && <Badge>internal</Badge>}
      {detail.tiering !== undefined && <Badge>tiered</Badge>}
      <ClientLinks topic={name} />
      {DEAD_LETTER_TOPIC_PATTERN.test(name) && (
        <PageLink to={routes.deadLetters(connectionId, name)}>Dead letters</PageLink>
      )}
      {subjects.map((subject) => (
        <PageLink key={subject} title={subject} to={routes.schema(connectionId, subject)}>
          {subject.endsWith('-key') ? 'Key schema' : 'Schema'}
        </PageLink>
      ))}
      <Stat label={nounFor(totals?.records, 'record')}>
        <FigureValue figure={totals?.records} hasWords />
      </Stat>
      {detail.tiering === undefined ? (
        size
      ) : (
        <>
          <Stat label="local">{size}</Stat>
          <RemoteSize topic={name} />
        </>
      )}
    </>
  )
}

function useTopicTotals(name: string, detail: TopicDetail | undefined) {
  const stats = useQuery(topicQueries.summaryStats(useClient(), useConnectionId(), name)).data?.[0]
  return detail && calculateTopicTotals(detail, stats?.records)
}
