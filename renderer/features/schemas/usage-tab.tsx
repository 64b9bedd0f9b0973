import type { UseQueryResult } from '@tanstack/react-query'
import { MAX_SAMPLED_TOPICS } from '#contract/schemas'
import { TopicLink } from '../../domain/topic-link.tsx'
import { PageScroll } from '../../ui/page.tsx'
import { GroupImpact } from './evolve/group-impact.tsx'
import type { SubjectUsage } from './queries.ts'
import { UsageList, UsagePlaceholder } from './references-tab.tsx'

/** The topics with this schema, and the groups that still have to read records of each version. */
export function UsageTab({ usage }: { readonly usage: UseQueryResult<SubjectUsage> }) {
  if (usage.data === undefined) return <UsagePlaceholder usage={usage} what="The topics and groups" />
  const { topics, groups } = usage.data
  return (
    <PageScroll>
      <div className="usage-columns">
        <UsageList
          title="Topics"
          empty={`No topic was found. Loupe looks for a topic in the name of the subject. For a subject that is named after its record, it reads the newest records of up to ${MAX_SAMPLED_TOPICS} topics.`}
        >
          {topics.map((name) => (
            <tr key={name}>
              <th scope="row">
                <TopicLink name={name} />
              </th>
            </tr>
          ))}
        </UsageList>
        <section className="usage-list" aria-label="Groups">
          <h2>Groups with records ahead</h2>
          {groups.length === 0 ? (
            <p className="secondary">No group has unread records of these topics.</p>
          ) : (
            <GroupImpact title="Group" groups={groups} />
          )}
        </section>
      </div>
    </PageScroll>
  )
}
