import type { UseQueryResult } from '@tanstack/react-query'
import { MAX_SAMPLED_TOPICS } from '#contract/kafka/schemas'
import { useHidden } from '../../domain/access/use-hidden.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { GroupImpact } from './evolve/group-impact.tsx'
import type { SubjectUsage } from './queries.ts'
import { UsageList, UsagePlaceholder } from './references-tab.tsx'

/** Lists the topics that use this subject, and each consumer group's unread records by schema version. */
export function UsageTab({ usage }: { readonly usage: UseQueryResult<SubjectUsage> }) {
  const caveats = [...useHidden(['topics', 'groups']), ...(usage.data?.caveats ?? [])]
  if (usage.data === undefined) return <UsagePlaceholder usage={usage} what="The topics and groups" />
  const { topics, groups } = usage.data
  return (
    <PageScroll>
      <div className="usage-columns">
        <UsageList
          title="Topics"
          emptyText={`No topic was found. Loupe looks for a topic name in the subject name. If the subject is named after a record type, Loupe searches the newest records of up to ${MAX_SAMPLED_TOPICS} topics.`}
        >
          {topics.map((name) => (
            <tr key={name}>
              <th scope="row" data-wraps>
                <TopicLink name={name} />
              </th>
            </tr>
          ))}
        </UsageList>
        <section className="usage-list" aria-label="Groups">
          <h2>Groups with unread records</h2>
          <CaveatNotes caveats={caveats} />
          {groups.length === 0 ? (
            <p className="secondary">
              No {caveats.length > 0 && 'known '}group has unread records in these topics.
            </p>
          ) : (
            <GroupImpact firstColumnHeader="Group" groups={groups} />
          )}
        </section>
      </div>
    </PageScroll>
  )
}
