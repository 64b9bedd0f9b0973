import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import { schemaQueries } from '../requests/queries.ts'
import { SubjectLink } from './topic-link.tsx'

/** The subject list can be cached this long, because subjects are rarely added. */
const SUBJECTS_STALE_MS = 60_000

/**
 * Returns the subjects of a topic according to TopicNameStrategy: `TOPIC-key` and `TOPIC-value`. Returns an empty list
 * if the connection has no schema registry.
 */
export function useTopicSubjects(topic: string): readonly string[] {
  const { data } = useQuery({
    ...schemaQueries.list(useClient(), useConnectionId()),
    refetchInterval: false,
    staleTime: SUBJECTS_STALE_MS,
    select: ({ subjects }) => [`${topic}-key`, `${topic}-value`].filter((name) => subjects.includes(name)),
  })
  return data ?? []
}

/** Links to the schemas of a topic. */
export function SubjectLinks({ subjects }: { readonly subjects: readonly string[] }) {
  return (
    <span className="row">
      {subjects.map((subject) => (
        <SubjectLink key={subject} subject={subject} />
      ))}
    </span>
  )
}
