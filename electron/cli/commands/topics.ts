/** `loupe topics` */

import { plural } from '#broker/data'
import { TopicName } from '#contract/values'
import { UsageError } from '../../flags/options.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { planTopicChanges } from '../changes/plan-changes.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { integerFlag, listFlag, pairsFlag, parseAsUsage, switchFlag } from '../flags.ts'
import { checkHidden, describeTopic, listTopics } from '../read-cluster.ts'
import { printObject, printRows } from '../terminal/output.ts'
import { deleteRecords, statistics } from './topic-records.ts'

const PARTITION_LIMITS = { min: 1, max: 10_000 }

const list = readCommand({
  usage: 'list',
  summary: 'list the topics',
  examples: ['topics list', 'topics list --bootstrap localhost:9092 --format json'],
  flags: { internal: switchFlag('include internal topics') },
  run: async (call) => {
    const { internal } = call.flags
    const [topics] = await Promise.all([listTopics(call, internal), checkHidden(call, 'topics')])
    // A person does not want to see the state of services among the topics. A script that lists topics must get them all.
    const isFolded = !internal && call.flags.format === 'table' && process.stdout.isTTY
    const rows = topics.filter(({ isServiceState }) => !isFolded || !isServiceState)
    await printRows(
      call,
      ['name', 'partitions', 'replicationFactor', 'underReplicated', 'offline', 'owner'],
      rows,
    )
    if (rows.length < topics.length)
      call.terminal.note(
        `${plural(topics.length - rows.length, 'topic')} of services not shown. Add --internal.`,
      )
  },
})

const describe = readCommand({
  usage: 'describe <topic>',
  summary: 'show the partitions and configs of a topic',
  examples: ['topics describe orders'],
  flags: { 'all-configs': switchFlag('include the configs that the topic does not override') },
  run: async (call) => {
    const { facts, caveats, ...lists } = await describeTopic(
      call,
      call.args[0] ?? '',
      call.flags['all-configs'],
    )
    call.terminal.report(caveats)
    await printObject(call, facts, lists)
  },
})

const create = changeCommand({
  usage: 'create <topics...>',
  summary: 'create topics',
  examples: [
    'topics create orders --partitions 6 --config cleanup.policy=compact',
    'topics create a b --if-not-exists --yes',
  ],
  flags: {
    partitions: integerFlag('the number of partitions (default: the broker default)', PARTITION_LIMITS),
    'replication-factor': integerFlag('the number of replicas (default: the broker default)', {
      min: 1,
      max: 32_767,
    }),
    config: pairsFlag('a topic config'),
    'if-not-exists': switchFlag('skip the topics that exist'),
  },
  run: async (call) => {
    const { flags, args } = call
    for (const name of args) {
      const problem = TopicName.safeParse(name).error?.issues[0]?.message
      if (problem !== undefined) throw new UsageError(`"${name}" is not a topic name. ${problem}`)
    }
    const existingTopics = flags['if-not-exists'] ? await listTopics(call, true) : []
    const names = [...new Set(args)].filter((name) => !existingTopics.some((topic) => topic.name === name))
    if (names.length === 0) return call.terminal.note('Nothing to do: all topics already exist.')
    return applyChanges(
      call,
      names.map((topic) => ({
        type: 'createTopic',
        topic,
        partitionCount: flags.partitions ?? null,
        replicationFactor: flags['replication-factor'] ?? null,
        configs: Object.fromEntries(flags.config),
      })),
    )
  },
})

const alter = changeCommand({
  usage: 'alter <topic>',
  summary: 'change the configs of a topic, or add partitions',
  examples: [
    'topics alter orders --config retention.ms=86400000 --dry-run',
    'topics alter orders --partitions 12',
  ],
  flags: {
    config: pairsFlag('set a config'),
    'delete-config': listFlag('NAME', 'reset a config to its default'),
    partitions: integerFlag('the new total number of partitions', PARTITION_LIMITS),
  },
  run: (call) => {
    const { flags, args } = call
    const configs = Object.fromEntries([
      ...flags['delete-config'].map((name) => [name, null]),
      ...flags.config,
    ])
    const changes = parseAsUsage(() =>
      planTopicChanges(args[0] ?? '', { configs, partitionCount: flags.partitions }),
    )
    return applyChanges(call, changes)
  },
})

const remove = changeCommand({
  usage: 'delete <topics...>',
  summary: 'delete topics with their records',
  examples: ['topics delete scratch', 'topics delete scratch --connection Production --confirm scratch'],
  flags: {},
  run: (call) =>
    applyChanges(
      call,
      [...new Set(call.args)].map((topic) => ({ type: 'deleteTopic', topic })),
    ),
})

export const topics: CommandGroup = {
  usage: 'topics',
  summary: 'list, describe, create, alter and delete topics',
  commands: [list, describe, create, alter, remove, deleteRecords, statistics],
}
