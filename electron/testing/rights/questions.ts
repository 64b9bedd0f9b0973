/** Everything that a user can ask about a cluster: the reading methods of the contract, plans, commands and tools. */

import { setTimeout as sleep } from 'node:timers/promises'
import { describeError } from '#broker/base/logger'
import { fieldsOf } from '#broker/base/objects'
import { contract } from '#contract'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import type { Backend } from '../../cli/call.ts'
import { READ_TOOLS } from '../../cli/mcp/read-tools.ts'
import { RECORD_TOOLS } from '../../cli/mcp/record-tools.ts'
import { runTool } from '../../cli/mcp/run-tool.ts'
import { ScratchClusters } from '../../cli/mcp/scratch-clusters.ts'
import { runInProcess } from '../run-in-process.ts'
import { sampleInput } from '../sample-input.ts'
import type { Answer } from './find-untruths.ts'
import { GROUPS, TOPICS } from './shared-cluster.ts'

export interface Asker {
  readonly backend: Backend
  readonly dataDirectory: string
  readonly connectionId: ConnectionId
  /** A connection of the super user. */
  readonly sourceId: ConnectionId
}

export type Questions = ReadonlyMap<string, (asker: Asker) => Promise<unknown>>

/** The queries of a connection that are not asked, by the reason. A new one is asked until it is named here. */
const NOT_ASKED = {
  'it is about the login, or about the app':
    'access connections jobs balancer.status offsets.snapshots messages.prepare',
  'it needs a local cluster':
    'localCluster clients.describe clients.requests clients.deriveAcls clients.rules clients.findWarning clients.runs',
  'it needs another service, which has its own rights':
    'schemas connect javaPlugins mirror ksql streamDebug copy',
  'it plans a copy, which names its gaps in notes': 'exactCopy recovery.findOrigin',
  'it needs dead letters, and counts those that it could not check': 'recovery.planSendBack',
  'it reads no cluster': 'producing.describeSchema producing.checkText producing.curl sql.planProduce',
  'it guesses if the records cannot be read, and sending warns of that':
    'producing.target producing.partitionsOf',
  'its samples are from different moments': 'history metrics topics.rates health.services brokers.quorum',
}

const POLL_INTERVAL_MS = 100
const SUBJECTS = GROUPS.map((group, index) => ({ group, topic: TOPICS[index] ?? '' }))
const SQL = [
  'SELECT count(*) AS n FROM "team.orders"',
  'SELECT * FROM kafka.topics',
  'SELECT * FROM kafka.groups',
]

function toValues({ topic, group }: (typeof SUBJECTS)[number]) {
  const changes: ClusterChange[] = [
    { type: 'deleteTopic', topic },
    { type: 'addPartitions', topic, partitionCount: 4 },
    { type: 'topicConfig', topic, config: 'retention.ms', value: '1' },
    { type: 'brokerConfig', brokerId: null, config: 'log.retention.bytes', value: '1' },
    { type: 'createTopic', topic, partitionCount: 1, replicationFactor: 1, configs: {} },
    {
      type: 'groupOffsets',
      groupId: group,
      offsets: [{ topic: 'team.orders', partition: 0, offset: 0, metadata: '', expectedOffset: 1 }],
    },
  ]
  const text = `{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: ${topic}}, spec: {partitions: 3}}`
  return {
    topic,
    name: topic,
    names: [topic],
    group,
    groupId: group,
    groupIds: [group],
    brokerId: 1,
    principal: 'User:nobody',
    key: 'k1',
    value: 'k1',
    text: `SELECT * FROM "${topic}"`,
    changes,
    files: [{ name: 'topic.yaml', text }],
  }
}

const OVERRIDES: Readonly<Record<string, (values: ReturnType<typeof toValues>) => object[]>> = {
  'changes.preview': ({ changes }) => changes.map((change) => ({ changes: [change] })),
  'configFiles.compare': () => [{ scopes: [{ kind: 'topic', pattern: '*' }] }],
  'configFiles.export': () => [{ scopes: [{ kind: 'topic', pattern: '*' }] }],
  'configFiles.plan': () => [{}, { prune: [{ kind: 'topic', pattern: '*' }] }],
  'offsets.plan': ({ topic }) => [{}, { topics: [topic] }],
}

export function listMethodQuestions(): Questions {
  const skipped = Object.values(NOT_ASKED).join(' ').split(' ')
  const queries = Object.entries(contract).flatMap(([area, methods]) =>
    Object.entries(methods).flatMap(([method, { kind, input }]) =>
      kind === 'query' && !skipped.includes(area) && !skipped.includes(`${area}.${method}`)
        ? { name: `${area}.${method}`, schema: input }
        : [],
    ),
  )
  return new Map(
    queries.flatMap(({ name, schema }) =>
      SUBJECTS.map(toValues)
        .flatMap((values) =>
          (OVERRIDES[name]?.(values) ?? [{}]).map((override) => ({
            ...sampleInput(schema, values),
            ...override,
          })),
        )
        .filter((input) => 'connectionId' in input)
        .map(
          (input) =>
            [`${name} ${JSON.stringify(input)}`, (asker: Asker) => callMethod(name, input, asker)] as const,
        ),
    ),
  )
}

async function callMethod(
  name: string,
  input: object,
  { backend: { client }, connectionId, sourceId }: Asker,
) {
  const [area = '', method = ''] = name.split('.')
  const call = (): Promise<unknown> =>
    Reflect.get(client, area)[method]({
      ...input,
      connectionId,
      ...('sourceId' in input && { sourceId }),
    })
  let result = await call()
  // A page asks again until its slow sources have answered or failed.
  while (fieldsOf(result)['isLoading'] === true) result = await sleep(POLL_INTERVAL_MS).then(call)
  // Kafka does not mark this list, so its callers ask what is hidden.
  return name === 'topics.list'
    ? { result, ...(await client.access.hidden({ connectionId, subjects: ['topics'] })) }
    : result
}

export function listToolQuestions(): Questions {
  const clusters = new ScratchClusters()
  const questions = new Map<string, (asker: Asker) => Promise<unknown>>()
  for (const tool of [...READ_TOOLS, ...RECORD_TOOLS].filter(
    ({ name }) => !/schema|my_access|connections/.test(name),
  ))
    for (const [index, subject] of SUBJECTS.entries()) {
      const input = sampleInput(tool.input, { ...toValues(subject), query: SQL[index] })
      if (tool.name === 'explain_group_lag' && index !== 1) continue // it waits
      const options = tool.name === 'explain_group_lag' && { seconds: 1 }
      questions.set(`${tool.name} ${JSON.stringify(input)}`, ({ backend, connectionId }) =>
        runTool(tool, tool.input.parse({ ...input, ...options, connection: connectionId }), {
          backend,
          clusters,
          signal: new AbortController().signal,
        }),
      )
    }
  return questions
}

let lastCommand: Promise<unknown> = Promise.resolve()

/** Several askers can ask at the same time, but the process runs only one command at a time. */
function runInTurn(args: readonly string[]): ReturnType<typeof runInProcess> {
  const run = () => runInProcess(args)
  const result = lastCommand.then(run, run)
  lastCommand = result
  return result
}

export function listCommandQuestions(): Questions {
  const lines = [
    ...'topics list,groups list,brokers list,brokers configs 1,transactions list,acls list,users list,quotas list,clients list,health,trace k1,balancer check-stop 1,balancer drain 1 --dry-run,brokers elect-leaders --dry-run'.split(
      ',',
    ),
    ...SUBJECTS.flatMap(({ topic, group }) => [
      `topics describe ${topic}`,
      `topics delete ${topic} --dry-run`,
      `consume ${topic} --last 3`,
      `groups describe ${group}`,
      `groups reset ${group} --to earliest --dry-run`,
      `groups delete ${group} --dry-run`,
    ]),
  ]
  return new Map(
    lines.map((line) => [
      `loupe ${line}`,
      async ({ connectionId, dataDirectory }: Asker) => {
        const flags = ['--format', 'json', '--connection', connectionId, '--data-dir', dataDirectory]
        const { exitCode, stdout, stderr } = await runInTurn([...line.split(' '), ...flags])
        if (exitCode !== 0 && /^(\[\s*\])?\s*$/.test(stdout)) throw new AppError('internal', stderr)
        const text = line.startsWith('consume') ? `[${stdout.trim().split('\n').join()}]` : stdout
        return { stdout: text === '' ? null : JSON.parse(text), stderr }
      },
    ]),
  )
}

/** Replaces the name of the connection, which texts contain. */
export async function askAll(questions: Questions, asker: Asker, name: string): Promise<Map<string, Answer>> {
  const answers = new Map<string, Answer>()
  for (const [question, ask] of questions) {
    const answer = await ask(asker).then(
      (value) => ({ value }),
      (error) => ({ error: describeError(error) }),
    )
    const text = JSON.stringify(answer, (_, value) => (typeof value === 'bigint' ? Number(value) : value))
    answers.set(question, JSON.parse(text.replaceAll(name, 'CLUSTER')))
  }
  return answers
}
