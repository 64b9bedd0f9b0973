/** `kafka-topics`. Source: Kafka's TopicCommand. */
import { RE2JS, RE2JSException } from 're2js'
import { isInternalTopic } from '#broker/server'
import { findKafkaVersion } from '../service-kinds.ts'
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Command, combineAnswers } from './command.ts'
import { alterConfigs } from './config-changes.ts'
import type { SetupTopic } from './step.ts'
import { addPartitions, changeTopic, createTopic, deleteTopic, findTopicDoubt } from './topic-changes.ts'

/** Kafka creates no more partitions with one request. */
const MAX_DESCRIBED_PARTITIONS = 10_000

/** Returns null for a form whose effect Loupe does not know. */
export function runKafkaTopics(command: Command): Answer | null {
  const { options, list, last, setup } = command
  const has = (name: string) => options.use(name) !== undefined
  const name = last('--topic')
  if (has('--create')) {
    // The count is used, but not the brokers, so the option stays unmarked.
    const assignment = options.all.get('--replica-assignment')?.at(-1)?.split(',')
    return createTopic(command, {
      name: name ?? '',
      partitions: last('--partitions') ?? assignment?.length.toString(),
      replicas: last('--replication-factor') ?? assignment?.[0]?.split(':').length.toString(),
      pairs: list('--config'),
      mayExist: has('--if-not-exists'),
    })
  }
  const mayLack = has('--if-exists')
  const excludesInternal = has('--exclude-internal')
  const matches = compileTopicPattern(name?.trim().replaceAll(',', '|').replaceAll(' ', '') ?? '.*')
  if (matches === null) return null
  const topics = [...setup.topics.values()]
    .filter((topic) => matches(topic.name) && !(excludesInternal && isInternalTopic(topic.name)))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const doubt = name?.includes(UNKNOWN)
    ? (findTopicDoubt(setup, () => true) ?? command.doubt)
    : findTopicDoubt(setup, matches)
  if (has('--list') || has('--describe')) {
    const hasFilter = options.useWhere(() => true).some(([option]) => /-(partitions|overrides)$/.test(option))
    if (has('--list')) return { output: topics.map((topic) => `${topic.name}\n`).join(''), doubt }
    if (topics.length === 0 && name !== undefined) return { code: Number(!mayLack), output: '', doubt }
    // Before Kafka 2.8, the output has other columns.
    const isOld = /^([01]\.|2\.[0-7]$)/.test(findKafkaVersion(command.service) ?? '')
    return hasFilter || isOld ? { doubt } : { output: topics.map(describeTopic).join(''), doubt }
  }
  if (name === undefined || !(has('--delete') || has('--alter'))) return null
  const change = (each: string) => (has('--delete') ? deleteTopic(command, each) : alterTopic(command, each))
  if (topics.length > 0) return combineAnswers(topics.map((topic) => change(topic.name)))
  list('--partitions')
  command.report.isSetup = true
  return mayLack && !name.includes(UNKNOWN) ? {} : change(name)
}

/** Returns null for a pattern that RE2 does not support. */
export function compileTopicPattern(source: string): ((name: string) => boolean) | null {
  try {
    const pattern = RE2JS.compile(source)
    return (name) => pattern.matches(name)
  } catch (error) {
    if (error instanceof RE2JSException) return null
    throw error
  }
}

function alterTopic(command: Command, name: string): Answer {
  const { options, list, last, report } = command
  const [pairs, deletedNames, total] = [list('--config'), list('--delete-config'), last('--partitions')]
  const answers: Answer[] = []
  if (pairs.length + deletedNames.length > 0) {
    const hasZooKeeper = options.all.has('--zookeeper')
    const answer = changeTopic(command, name, () =>
      hasZooKeeper
        ? alterConfigs(command, { type: 'topic', name }, { pairs, deletedNames })
        : report.fail(`the topic "${name}"`, 'kafka-topics --alter changes configs only with --zookeeper'),
    )
    if (answer.code || total === undefined) return answer
    answers.push(answer)
  }
  return combineAnswers([...answers, addPartitions(command, name, () => total ?? '')])
}

/** Scripts read the counts and the configs. The id and the brokers of the partitions are placeholders. */
function describeTopic({
  name,
  partitionCount,
  replicationFactor,
  configs,
  inheritedConfigs,
}: SetupTopic): string {
  const [partitions, replicas] = [partitionCount, replicationFactor].map(Math.abs)
  const brokers = Array.from({ length: replicas ?? 1 }, (_, index) => index + 1).join()
  const brokerConfigs = [...(inheritedConfigs ?? [])].flatMap(([key, { value, isDefault }]) =>
    isDefault ? [] : [[key, value]],
  )
  const pairs = [...brokerConfigs, ...configs].map((pair) => pair.join('=')).join()
  return [
    `Topic: ${name}\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: ${partitions}\tReplicationFactor: ${replicas}\tConfigs: ${pairs}\n`,
    ...Array.from(
      { length: Math.min(partitions ?? 1, MAX_DESCRIBED_PARTITIONS) },
      (_, index) =>
        `\tTopic: ${name}\tPartition: ${index}\tLeader: 1\tReplicas: ${brokers}\tIsr: ${brokers}\n`,
    ),
  ].join('')
}
