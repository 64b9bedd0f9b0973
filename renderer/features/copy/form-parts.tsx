/** The pieces that the sections of the form share. */
import { useQuery } from '@tanstack/react-query'
import type { CopyPlan } from '#contract/kafka/copy'
import { isPlumbing } from '#contract/kafka/topics'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import type { CopyDraft } from '../../domain/copy/copy-draft.ts'
import { topicQueries } from '../../domain/requests/queries.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { Name } from '../../ui/name/name.tsx'

/** The field cuts a longer name, which is therefore repeated below it. */
const MAX_VISIBLE_CHARACTERS = 50

export interface SectionProps {
  readonly draft: CopyDraft
  /** Undefined until the first preview, and after the start. */
  readonly plan: CopyPlan | undefined
  /** How a copy that has started reads its file. */
  readonly fileLayout?: CopyPlan['file']
  readonly onChange: (change: Partial<CopyDraft>) => void
}

interface TopicChoice {
  readonly connectionId: ConnectionId
  readonly topic: string
}

export function TopicFields({
  value,
  placeholder,
  onChange,
}: {
  readonly value: TopicChoice
  readonly placeholder: string
  readonly onChange: (value: TopicChoice) => void
}) {
  const { connectionId, topic } = value
  const { profiles } = useConnections()
  const { data: topics = [] } = useQuery(topicQueries.list(useClient(), connectionId))
  return (
    <>
      <SelectField
        label="Cluster"
        value={connectionId}
        options={profiles.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={(id) => onChange({ connectionId: id, topic })}
      />
      <SuggestField
        label="Topic"
        value={topic}
        placeholder={placeholder}
        help={topic.length > MAX_VISIBLE_CHARACTERS && <Name text={topic} wraps />}
        suggestions={topics.flatMap((each) => (isPlumbing(each) ? [] : each.name))}
        onChange={(name) => onChange({ connectionId, topic: name })}
      />
    </>
  )
}
