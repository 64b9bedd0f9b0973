/** The actions of the test control. Each checks its input, which comes from the library or from a route. */
import { z } from 'zod'
import { HOUR_MS } from '#broker/base'
import { createClientRuntime, KafkaClient, throwFirstError } from '#broker/client'
import { internalAccessOf, labOf } from '#broker/launch'
import { observeTest } from '#broker/server'
import { AppError } from '#contract/errors'
import { AUDIT_FIELDS } from '#contract/kafka/audit'
import { PartitionerChoice } from '#contract/types/write-plan'
import { TopicName } from '#contract/values'
import { runAudit } from '../cli/lab/run-audit.ts'
import { waitForMetadata } from '../engines/cluster/index.ts'
import type { attachServices } from '../wiring/attach-services.ts'
import { Baseline, type ClusterStart } from './baseline.ts'
import { describeCluster } from './describe-cluster.ts'
import { canExplainFailure, describeFindings, describeNotes } from './describe-findings.ts'
import { MAX_NAMED_ITEMS } from './group-facts.ts'
import { keepData } from './keep-data.ts'
import { DEFAULT_TIMEOUT_MS, runOnBrokers, type TestCluster } from './test-cluster.ts'
import { listRecords, MAX_RECORDS, NewRecords, produce, waitForRecords } from './test-records.ts'
import { waitUntilAssigned, waitUntilCaughtUp } from './wait-for-group.ts'

const WAIT = {
  timeoutMs: z.int().min(0).max(HOUR_MS).optional(),
  signal: z.instanceof(AbortSignal).optional(),
}
const QUERY = { topic: TopicName, filter: z.string().optional() }
const Configs = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]).transform(String))

export type ControlledParts = Pick<TestCluster, 'cluster' | 'services' | 'applyFiles' | 'copy'>
export type TestActions = ReturnType<typeof createTestActions>

export function createTestActions(parts: ControlledParts, start: ClusterStart) {
  const { cluster, services } = parts
  const { bootstrapServers, credentials } = internalAccessOf(cluster)
  const kafka = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe',
    runtime: createClientRuntime(credentials),
  })
  let app: ReturnType<typeof attachServices> | undefined
  const test: TestCluster = {
    ...parts,
    kafka,
    reachApp: async (signal = new AbortController().signal) => {
      app ??= import('../wiring/attach-services.ts').then((module) =>
        module.attachServices(cluster, { schemaRegistry: services.urls.schemaRegistry }),
      )
      return { ...(await app), options: { signal } }
    },
  }
  const baseline = new Baseline(test, start)
  let isBusy = false
  const exclusively = <Result>(work: () => Promise<Result>) => {
    if (isBusy)
      throw new AppError(
        'cluster-error',
        'The cluster is being reset or saved. Give each parallel test its own cluster.',
      )
    isBusy = true
    return work().finally(() => {
      isBusy = false
    })
  }
  const explain = async () => {
    const { findings, notes } = await observeTest(labOf(cluster))
    const lines = describeFindings(findings.filter(canExplainFailure))
    return { lines: [...lines.slice(0, MAX_NAMED_ITEMS), ...describeNotes(notes)] }
  }
  const addFindings = async (cause: unknown, topic?: string): Promise<never> => {
    if (!(cause instanceof AppError && cause.code === 'timeout')) throw cause
    // A test can have stopped a broker, and the timeout matters more.
    const state = topic === undefined ? [] : await describeCluster(kafka, topic).catch(() => [])
    throw new AppError('timeout', [cause.message, ...state, ...(await explain()).lines].join('\n'))
  }
  const maintain = (name: 'compact' | 'apply-retention') =>
    action({ topic: TopicName }, async ({ topic }) => {
      const found = (await kafka.metadata({ fresh: true })).topics.get(topic)
      if (found === undefined) throw new AppError('not-found', `The topic ${topic} does not exist.`)
      const offline = found.partitions.find(
        ({ leaderId }) => cluster.brokers.find(({ nodeId }) => nodeId === leaderId)?.state !== 'running',
      )
      if (offline !== undefined)
        throw new AppError('cluster-error', `${topic}-${offline.partition} has no running leader.`)
      const [problem] = (await runOnBrokers(cluster, { name, topic })).problems
      if (problem !== undefined) throw new AppError('cluster-error', problem)
    })
  return {
    waitUntilAssigned: action(
      {
        ...WAIT,
        group: z.string(),
        members: z.int().min(1).optional(),
        topics: z.array(TopicName).optional(),
      },
      (input) => waitUntilAssigned(test, input.group, input).catch(addFindings),
    ),
    waitUntilCaughtUp: action(
      { ...WAIT, group: z.string(), topics: z.array(TopicName).min(1).optional() },
      (input) => waitUntilCaughtUp(test, input.group, input).catch(addFindings),
    ),
    waitForRecords: action(
      { ...WAIT, ...QUERY, count: z.int().min(1).max(MAX_RECORDS).optional() },
      (input) => waitForRecords(test, input.topic, input).catch((cause) => addFindings(cause, input.topic)),
    ),
    records: action(QUERY, (input) => listRecords(test, input.topic, input)),
    audit: action(
      { ...AUDIT_FIELDS, signal: WAIT.signal },
      async ({ signal, waitMs = DEFAULT_TIMEOUT_MS, ...options }) =>
        runAudit(await test.reachApp(signal), {
          ...options,
          waitMs,
          startOffsets: [...(await baseline.listStartOffsets()), ...(options.startOffsets ?? [])],
        }),
    ),
    produce: action(
      { topic: TopicName, records: NewRecords, partitioner: PartitionerChoice.optional() },
      ({ topic, ...options }) => produce(test, topic, options),
    ),
    createTopic: action(
      { topic: TopicName, partitions: z.int().min(1).default(-1), configs: Configs.default({}) },
      async ({ topic, partitions, configs }) => {
        throwFirstError(
          await kafka.admin.createTopics([
            {
              name: topic,
              partitionCount: partitions,
              replicationFactor: -1,
              configs: new Map(Object.entries(configs)),
            },
          ]),
        )
        await waitForMetadata(test, [topic])
      },
    ),
    compact: maintain('compact'),
    applyRetention: maintain('apply-retention'),
    reset: action({}, () => exclusively(() => baseline.restore())),
    findings: action({ all: z.string().optional() }, (input) => baseline.listFindings(input)),
    explain: action({}, explain),
    saveBaseline: action({ records: z.boolean().default(false) }, (input) =>
      exclusively(() => baseline.save(input)),
    ),
    keepData: action({ folder: z.string().min(1) }, ({ folder }) =>
      exclusively(() => baseline.rememberFindings().then(() => keepData(cluster, folder))),
    ),
    close: async () => {
      await (await app?.catch(() => null))?.close() // the caller has seen a failed start
      await kafka.close()
    },
  }
}

function action<Shape extends z.ZodRawShape, Result>(
  shape: Shape,
  run: (input: z.output<z.ZodObject<Shape, z.core.$strict>>) => Promise<Result>,
) {
  const Input = z.strictObject(shape)
  return async (input: unknown): Promise<Result> => {
    const { data, error } = Input.safeParse(input)
    if (error === undefined) return run(data)
    const problems = error.issues
      .slice(0, 1)
      .map(({ path, message }) => (path.length > 0 ? `${path.join('.')}: ${message}` : message))
    throw new AppError('invalid-input', problems.join())
  }
}
