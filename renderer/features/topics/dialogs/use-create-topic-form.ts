import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { getClientConfigFolder } from '#contract/app/connections'
import { checkTopicName } from '#logic/changes/topic-name'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { brokerQueries, topicQueries } from '../../../domain/requests/queries.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { useCreateTopic } from '../queries.ts'
import {
  configOverrides,
  createTopicCommand,
  type TopicDraft,
  toDraftFields,
  validateTopicDraft,
} from './create-topic-form.ts'

/** An existing topic whose settings are copied to the new topic. */
export interface TopicTemplate {
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
}

const DEFAULT_PARTITION_COUNT = 3
const DEFAULT_REPLICATION_FACTOR = 3

const NO_NAMES: readonly string[] = []

/** State, validation and submission of the dialog that creates a topic. */
export function useCreateTopicForm(template: TopicTemplate | undefined) {
  const client = useClient()
  const connection = useConnection()
  const brokerCount = useQuery(brokerQueries.summary(client, connection.id)).data?.brokers.length ?? null
  const [wasSubmitted, setWasSubmitted] = useState(false)
  const [edits, setEdits] = useState<Partial<TopicDraft>>({})
  const draft: TopicDraft = {
    ...createInitialDraft(template),
    replicationFactor:
      template?.replicationFactor ??
      Math.min(DEFAULT_REPLICATION_FACTOR, brokerCount ?? DEFAULT_REPLICATION_FACTOR),
    ...toDraftFields(useTemplateConfigs(template)),
    ...edits,
  }
  const createMutation = useCreateTopic()
  const topics = useQuery(topicQueries.list(client, connection.id)).data
  const existingNames = useMemo(() => (topics ?? []).map(({ name }) => name), [topics])
  // Skip the duplicate check once creation has started, because the topic list may already contain the new topic.
  const shouldCheckDuplicates = !createMutation.isPending && !createMutation.isSuccess
  const name = useMemo(
    () => checkTopicName(draft.name, shouldCheckDuplicates ? existingNames : NO_NAMES),
    [draft.name, existingNames, shouldCheckDuplicates],
  )
  const submit = useSubmit(createMutation)
  return {
    draft,
    name,
    problems: wasSubmitted ? validateTopicDraft(draft, brokerCount, existingNames) : {},
    brokerCount,
    create: createMutation,
    cliCommand: createTopicCommand(
      draft,
      connection.profile?.bootstrapServers ?? '',
      getClientConfigFolder(connection.profile),
    ),
    updateDraft: (changes: Partial<TopicDraft>) => {
      setEdits((current) => ({ ...current, ...changes }))
      createMutation.reset()
    },
    submit: () => {
      setWasSubmitted(true)
      if (Object.keys(validateTopicDraft(draft, brokerCount, existingNames)).length === 0) submit(draft)
    },
  }
}

/** Returns a function that creates the topic. */
function useSubmit(createMutation: ReturnType<typeof useCreateTopic>): (draft: TopicDraft) => void {
  const connection = useConnection()
  const openPage = useOpenPage()
  return (draft) => {
    const { name, partitionCount, replicationFactor } = draft
    if (partitionCount === null || replicationFactor === null) return
    createMutation.mutate(
      {
        type: 'createTopic',
        topic: name,
        partitionCount,
        replicationFactor,
        configs: configOverrides(draft),
      },
      { onSuccess: () => openPage(routes.topic(connection.id, name), { replaces: true }) },
    )
  }
}

/** Returns the config overrides of the template topic. */
function useTemplateConfigs(template: TopicTemplate | undefined): Record<string, string> {
  const client = useClient()
  const connection = useConnection()
  const { data } = useQuery({
    ...topicQueries.configs(client, connection.id, template?.name ?? ''),
    enabled: template !== undefined,
  })
  return Object.fromEntries(
    (template === undefined ? [] : (data ?? [])).flatMap(({ name, source, value }) =>
      source === 'topic' && value !== null ? [[name, value]] : [],
    ),
  )
}

function createInitialDraft(template: TopicTemplate | undefined): Omit<TopicDraft, 'replicationFactor'> {
  return {
    name: '',
    partitionCount: template?.partitionCount ?? DEFAULT_PARTITION_COUNT,
    cleanupPolicy: 'delete',
    retention: '',
    localRetention: '',
    minInSyncReplicas: null,
    moreConfigs: '',
  }
}
