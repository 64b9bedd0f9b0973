import { Rows3 } from 'lucide-react'
import type { TopicSummary } from '#contract/kafka/topics'
import { isPlumbing } from '#contract/kafka/topics'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import {
  type PaletteTargetSource,
  useResourcePaletteTargets,
} from '../../domain/lists/use-palette-targets.ts'
import { topicQueries } from '../../domain/requests/queries.ts'
import type { Command, CommandContext, Feature, PaletteTarget } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { splitTopics } from '../../navigation/topic-set.ts'
import { TopicPage } from './topic-page.tsx'
import { TopicsPage } from './topics-page.tsx'

/** Registers the topic list page and the topic details page. */
export const topicsFeature: Feature = {
  pages: [
    { route: pageRoutes.topics, component: TopicsPage, title: () => 'Topics', icon: <Rows3 /> },
    {
      route: pageRoutes.topic,
      component: TopicPage,
      title: ({ topic = '' }) => {
        const [first, ...others] = splitTopics(topic) ?? []
        return first === undefined ? topic : `${first} + ${others.length}`
      },
      icon: <Rows3 />,
      isDetailPage: true,
    },
  ],
  navItem: {
    label: 'Topics',
    keywords: 'partitions records messages',
    icon: <Rows3 />,
    order: 20,
    section: 'cluster',
    target: (connectionId) => routes.topics(connectionId),
  },
  useCommands,
  usePaletteTargets,
}

/** Command palette entries that act on a topic. `search` holds the URL parameters that open the tab or dialog. */
const TOPIC_COMMANDS = [
  {
    id: 'topic.config',
    title: 'Change configuration of topic…',
    keywords: 'stage edit settings',
    search: { tab: 'configuration' },
  },
  {
    id: 'topic.partitions',
    title: 'Add partitions to topic…',
    keywords: 'stage more',
    search: { tab: 'partitions', dialog: 'addPartitions' },
  },
  {
    id: 'topic.retention',
    title: 'Change retention of topic…',
    keywords: 'retention.ms retention.bytes ttl expire keep',
    search: { tab: 'configuration', config: 'retention' },
  },
  {
    id: 'topic.empty',
    title: 'Delete all records of topic…',
    keywords: 'purge empty clear truncate',
    search: { tab: 'partitions', dialog: 'empty' },
  },
  {
    id: 'topic.delete',
    title: 'Delete topic…',
    keywords: 'stage remove drop',
    search: { tab: 'partitions', dialog: 'delete' },
  },
] as const

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  const { readOnlyReason } = useGuardedAction()
  return [
    {
      id: 'topic.create',
      title: 'New topic',
      disabledReason: readOnlyReason,
      run: () => openPage(routes.topics(connectionId, { dialog: 'create' })),
    },
    ...TOPIC_COMMANDS.map(({ search, ...command }) => ({
      ...command,
      disabledReason: readOnlyReason,
      run: {
        kind: 'Topic',
        onChoose: (topic: string) => openPage(routes.topic(connectionId, topic, search)),
      },
    })),
  ]
}

const TOPIC_TARGETS: PaletteTargetSource<readonly TopicSummary[]> = {
  queryOptionsFor: topicQueries.list,
  toTargets: (topics, connectionId) =>
    topics
      .toSorted((left, right) => Number(isPlumbing(left)) - Number(isPlumbing(right)))
      .map(({ name }) => ({
        id: `topic:${name}`,
        label: name,
        kind: 'Topic',
        target: routes.topic(connectionId, name),
      })),
}

function usePaletteTargets(): readonly PaletteTarget[] {
  return useResourcePaletteTargets(TOPIC_TARGETS)
}
