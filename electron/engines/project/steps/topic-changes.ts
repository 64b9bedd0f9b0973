/** What creating, changing and deleting a topic does to the cluster, whichever tool asks for it. */
import { isDeepStrictEqual } from 'node:util'
import { describeError } from '#broker/base'
import { checkTopicName } from '#broker/server'
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Action, runStep } from './command.ts'
import { toConfigs, withoutForeignConfigs } from './config-changes.ts'
import type { Setup } from './setup.ts'
import type { SetupTopic } from './step.ts'

const COUNT = /^(-1|[1-9]\d{0,8})$/
/** No config has these names, so they share a map with the configs. */
const COUNT_NAMES = { partitionCount: 'partitions', replicationFactor: 'replicas' } as const

const quote = (name: string) => `the topic "${name}"`

export function createTopic(
  action: Action,
  request: {
    readonly name: string
    readonly partitions: string | undefined
    readonly replicas: string | undefined
    readonly pairs: readonly string[]
    readonly mayExist: boolean
  },
): Answer {
  const { name, partitions = '-1', replicas = '-1', pairs, mayExist } = request
  const { setup, report, service, cluster } = action
  const replicationFactor = Math.min(Number(replicas), cluster.brokerIds.length)
  const configs = new Map(withoutForeignConfigs(action, [...toConfigs(pairs)], ([key]) => key))
  const topic = { name, partitionCount: Number(partitions), replicationFactor, configs }
  const existing = setup.topics.get(name)
  const creator = setup.creators.get(name)
  const isStored = existing !== undefined && creator === undefined
  const isRace =
    existing !== undefined &&
    !setup.predecessors.get(service.name)?.has(creator ?? service.name) &&
    !isDeepStrictEqual(existing, setup.withDefaults(topic))
  // A stored topic exists whether or not the command runs.
  const cause = isStored
    ? null
    : (action.doubt ?? (isRace ? `the order of this service and ${creator}` : null))
  const doubt = noteTopic(action, name, cause)
  if (isStored && action.isTaken) setup.ignoredSettings.set(name, listDifferences(topic, existing))
  if (existing !== undefined && mayExist) return {}
  // In Docker, the deletion may have made room for the topic.
  if (!action.isTaken || setup.sparedNames.has(name) || [name, partitions, replicas].join().includes(UNKNOWN))
    return { doubt }
  const problem = existing === undefined ? findProblem(name, [partitions, replicas]) : 'it exists already'
  if (problem !== null) return { ...report.fail(quote(name), problem), doubt }
  const answer = runStep(action, quote(name), { kind: 'create-topic', topic })
  if (answer.code) return { ...answer, doubt }
  if (replicationFactor < Number(replicas))
    report.sentences.add(`The ${replicas} replicas of ${name}. It gets one on each broker.`)
  setup.creators.set(name, service.name)
  return mayExist ? {} : { doubt }
}

export function deleteTopic(action: Action, name: string): Answer {
  const { setup, report, dataDoubt, isTaken } = action
  if (dataDoubt !== null && setup.topics.has(name) && !setup.creators.has(name)) {
    report.isSetup = true
    setup.sparedNames.add(name)
    if (!setup.doubts.has(name)) setup.doubts.set(name, dataDoubt)
    report.doubts.others.set(
      `the deletion of the topic ${name} (not applied, so its records stay)`,
      dataDoubt,
    )
    return { doubt: isTaken ? dataDoubt : null }
  }
  const doubt = noteTopic(action, name, action.doubt)
  if (!isTaken || name.includes(UNKNOWN)) return { doubt }
  if (!setup.topics.has(name)) return { ...report.fail(quote(name), 'it does not exist'), doubt }
  setup.sparedNames.delete(name)
  return { ...runStep(action, quote(name), { kind: 'delete-topic', name }), doubt }
}

/** `toTotal` turns the current count into the wanted one. */
export function addPartitions(action: Action, name: string, toTotal: (count: number) => string): Answer {
  return changeTopic(action, name, ({ partitionCount }) => {
    const total = toTotal(partitionCount)
    if (total.includes(UNKNOWN)) return {}
    action.setup.ignoredSettings.get(name)?.delete(COUNT_NAMES.partitionCount)
    if (!COUNT.test(total)) return action.report.fail(quote(name), 'its partitions must be a whole number')
    if (Number(total) <= partitionCount)
      return action.report.fail(
        quote(name),
        `its partition count is already ${partitionCount}, and Kafka only adds partitions`,
      )
    return runStep(action, quote(name), { kind: 'add-partitions', name, totalCount: Number(total) })
  })
}

/** Runs `change` if the command is taken and the topic exists. */
export function changeTopic(action: Action, name: string, change: (topic: SetupTopic) => Answer): Answer {
  const { setup, report } = action
  const topic = setup.topics.get(name)
  const doubt = noteTopic(action, name, action.doubt)
  if (!action.isTaken || name.includes(UNKNOWN)) return { doubt }
  return { ...(topic === undefined ? report.fail(quote(name), 'it does not exist') : change(topic)), doubt }
}

/** Returns the doubt of an answer about the topics that `matches` selects. */
export function findTopicDoubt({ doubts }: Setup, matches: (name: string) => boolean): string | null {
  return [...doubts].find(([name]) => name.includes(UNKNOWN) || matches(name))?.[1] ?? null
}

/** Notes the doubt of a command that changes a topic. Returns the doubt of its exit code. */
function noteTopic({ setup, report }: Action, name: string, doubt: string | null): string | null {
  report.isSetup = true
  if (doubt !== null && !setup.doubts.has(name))
    for (const doubts of [setup.doubts, report.doubts.topics]) doubts.set(name, doubt)
  return setup.doubts.get(name) ?? null
}

function findProblem(name: string, counts: readonly string[]): string | null {
  try {
    checkTopicName(name)
  } catch (error) {
    return describeError(error)
  }
  return counts.every((count) => COUNT.test(count))
    ? null
    : 'its partitions and replicas must be whole numbers'
}

/** Describes each setting of `wanted` that the stored topic does not have. */
function listDifferences(wanted: SetupTopic, stored: SetupTopic): Map<string, string> {
  const counts = (['partitionCount', 'replicationFactor'] as const)
    .filter((key) => wanted[key] > 0)
    .map((key) => [COUNT_NAMES[key], String(wanted[key]), String(stored[key])] as const)
  const configs = [...wanted.configs].map(([name, value]) => [name, value, stored.configs.get(name)] as const)
  return new Map(
    [...counts, ...configs]
      .filter(([, value, actual]) => value !== actual)
      .map(([name, value, actual]) => [name, `${name} ${actual ?? 'unset'} instead of ${value}`]),
  )
}
