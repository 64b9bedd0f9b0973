import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { securityFolderOf } from '#contract/connections'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnection } from '../../domain/connection-context.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { brokerQueries, topicQueries } from '../../domain/queries.ts'
import { plural } from '../../lib/format-number.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { configsOf, createTopicCommand, problemsOf, type TopicDraft } from './create-topic-form.ts'
import { useCreateTopic } from './queries.ts'
import { checkTopicName } from './topic-name.ts'

/** The topic that is used as a template: its name, partition count and replication factor. */
export interface TopicTemplate {
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
}

const DEFAULT_PARTITIONS = 3
const DEFAULT_REPLICAS = 3

const NO_NAMES: readonly string[] = []

/** State, validation and submission of the dialog that creates a topic. */
export function useCreateTopicForm(template: TopicTemplate | undefined) {
  const client = useClient()
  const connection = useConnection()
  const brokerCount = useQuery(brokerQueries.summary(client, connection.id)).data?.brokers.length ?? null
  const [replicasTouched, setReplicasTouched] = useState(template !== undefined)
  const [wasSubmitted, setWasSubmitted] = useState(false)
  const [typed, setTyped] = useState<TopicDraft>(() => initialDraft(template))
  const overrides = useOverrides(template)
  const draft: TopicDraft = {
    ...typed,
    replicationFactor: replicasTouched
      ? typed.replicationFactor
      : Math.min(DEFAULT_REPLICAS, brokerCount ?? DEFAULT_REPLICAS),
    moreConfigs: typed.moreConfigs === '' && !wasSubmitted ? overrides : typed.moreConfigs,
  }
  const create = useCreateTopic()
  const topics = useQuery(topicQueries.list(client, connection.id)).data
  const existing = useMemo(() => (topics ?? []).map(({ name }) => name), [topics])
  // Skip the duplicate check once creation has started, because the list may already contain the new topic.
  const isNotCreated = create.isIdle || create.isError
  const name = useMemo(
    () => checkTopicName(typed.name, isNotCreated ? existing : NO_NAMES),
    [typed.name, existing, isNotCreated],
  )
  const submit = useSubmit(create)
  return {
    draft,
    name,
    problems: wasSubmitted ? problemsOf(draft, brokerCount, existing) : {},
    brokerCount,
    create,
    cli: createTopicCommand(
      draft,
      connection.profile?.bootstrapServers ?? '',
      securityFolderOf(connection.profile),
    ),
    change: (part: Partial<TopicDraft>) => {
      if (part.replicationFactor !== undefined) setReplicasTouched(true)
      setTyped((current) => ({ ...current, moreConfigs: draft.moreConfigs, ...part }))
      create.reset()
    },
    submit: async () => {
      setTyped(draft)
      setWasSubmitted(true)
      if (Object.keys(problemsOf(draft, brokerCount, existing)).length === 0) await submit(draft)
    },
  }
}

/** Asks for confirmation if the connection requires it, creates the topic and opens its page. */
function useSubmit(create: ReturnType<typeof useCreateTopic>): (draft: TopicDraft) => Promise<void> {
  const connection = useConnection()
  const { confirm } = useGuardedAction()
  const openPage = useOpenPage()
  return async (draft) => {
    const { name, partitionCount, replicationFactor } = draft
    if (partitionCount === null || replicationFactor === null) return
    const answer = await confirm({
      title: 'Create topic',
      description: `Creates ${name} on ${connection.name} with ${plural(partitionCount, 'partition')} and replication factor ${replicationFactor}.`,
      confirmLabel: 'Create topic',
      objectName: name,
    })
    if (answer === null) return
    create.mutate(
      { name, partitionCount, replicationFactor, configs: configsOf(draft), ...answer },
      { onSuccess: () => openPage(routes.topic(connection.id, name), { replaces: true }) },
    )
  }
}

/** The config overrides of the template as `name=value` lines; empty without a template. */
function useOverrides(template: TopicTemplate | undefined): string {
  const client = useClient()
  const connection = useConnection()
  const { data } = useQuery({
    ...topicQueries.configs(client, connection.id, template?.name ?? ''),
    enabled: template !== undefined,
  })
  if (template === undefined) return ''
  return (data ?? [])
    .filter(({ source, value }) => source === 'topic' && value !== null)
    .map(({ name, value }) => `${name}=${value}`)
    .join('\n')
}

function initialDraft(template: TopicTemplate | undefined): TopicDraft {
  return {
    name: '',
    partitionCount: template?.partitionCount ?? DEFAULT_PARTITIONS,
    replicationFactor: template?.replicationFactor ?? DEFAULT_REPLICAS,
    cleanupPolicy: 'delete',
    retention: '',
    minInSyncReplicas: null,
    moreConfigs: '',
  }
}
