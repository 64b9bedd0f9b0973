import { useQuery } from '@tanstack/react-query'
import type { PartitionId } from '#broker/base'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import type { ResetDraft } from './draft.ts'

export interface AddTopicProps {
  readonly draft: ResetDraft
  readonly partitions: readonly PartitionId[]
  readonly onChange: (draft: ResetDraft) => void
}

/** A drop-down that adds a topic to the offset reset. It lists the topics that the group does not consume yet. */
export function AddTopic({ draft, partitions, onChange }: AddTopicProps) {
  const { data } = useQuery(topicQueries.list(useClient(), useConnectionId()))
  const plannedTopics = new Set(partitions.map(({ topic }) => topic))
  const options = (data ?? [])
    .filter(({ name, isInternal }) => !isInternal && !plannedTopics.has(name))
    .map(({ name }) => ({ value: name, label: name }))
  return (
    <SelectField
      ariaLabel="Add topic"
      width={180}
      isSearchable
      value=""
      options={[{ value: '', label: 'Add topic' }, ...options]}
      onChange={(topic) => {
        if (topic !== '') onChange({ ...draft, topics: [...draft.topics, topic] })
      }}
    />
  )
}
