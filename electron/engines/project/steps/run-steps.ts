/**
 * Gives a running cluster the effect of the file's commands. The scripts are evaluated against the stored state, and their
 * steps are sent in order. If the cluster refuses a step, the scripts are evaluated again with that failure. The evaluation is
 * deterministic, so the steps before the failure stay the same, and the rest follows `set -e`, `&&` and `||`.
 */

import { assertNever, waitUntil } from '#broker/base'
import { createClientRuntime, KafkaClient, throwFirstError } from '#broker/client'
import { internalAccessOf } from '#broker/launch'
import { KafkaError } from '#broker/protocol'
import type { LocalCluster } from '#broker/server'
import { systemClock } from '#broker/system'
import { AppError } from '#contract/errors'
import { waitForMetadata } from '../../cluster/index.ts'
import type { Evaluation, evaluateServices } from './evaluate-services.ts'
import { readStoredState } from './read-stored-state.ts'
import { identifyStep } from './setup.ts'
import type { Step } from './step.ts'

const MAX_REFUSALS = 1_000
const CATCH_UP_TIMEOUT_MS = 30_000

export type Evaluate = (start?: Parameters<typeof evaluateServices>[2]) => Evaluation

/** Returns the evaluation whose steps were all applied. @throws KafkaError, AppError. */
export async function runSteps(cluster: LocalCluster, evaluate: Evaluate): Promise<Evaluation> {
  const { bootstrapServers, credentials } = internalAccessOf(cluster)
  const kafka = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe',
    // Kafka 3.4 manages SCRAM users with ZooKeeper, but Loupe advertises the APIs of its KRaft mode.
    usesHiddenApis: true,
    runtime: createClientRuntime(credentials),
  })
  try {
    const state = await readStoredState(kafka, cluster)
    const refusals = new Map<string, string>()
    let evaluation = evaluate({ state, refusals })
    let index = 0
    for (let step = evaluation.setup.steps[0]; step !== undefined; step = evaluation.setup.steps[index]) {
      try {
        await sendStep(kafka, step)
        index += 1
      } catch (error) {
        if (!(error instanceof KafkaError) || refusals.size === MAX_REFUSALS) throw error
        refusals.set(identifyStep(step, index), `the cluster refuses it. ${error.message}`)
        evaluation = evaluate({ state, refusals })
      }
    }
    if (index > 0) await waitForBrokers(kafka, cluster, [...evaluation.setup.topics.keys()])
    return evaluation
  } finally {
    await kafka.close()
  }
}

/** @throws KafkaError if the cluster refuses the step. */
async function sendStep({ admin }: KafkaClient, step: Step): Promise<void> {
  switch (step.kind) {
    case 'create-topic':
      throwFirstError(await admin.createTopics([step.topic]))
      return
    case 'delete-topic':
      throwFirstError(await admin.deleteTopics([step.name]))
      return
    case 'add-partitions':
      return admin.createPartitions(step.name, step.totalCount)
    case 'alter-configs':
      return admin.alterConfigs(step.resource, step.changes)
    case 'alter-quotas':
      // Kafka applies all quotas of a command, or none.
      for (const validateOnly of [true, false])
        for (const change of step.changes)
          await admin.alterQuota({ entity: step.entity, ...change }, { validateOnly })
      return
    case 'set-password':
      return admin.setScramPassword({ ...step.user, user: step.user.name })
    case 'delete-password':
      return admin.deleteScramCredential({ ...step.user, user: step.user.name })
    case 'add-acls':
    case 'remove-acls': {
      const errors = await (step.kind === 'add-acls'
        ? admin.createAcls(step.acls)
        : admin.deleteAcls(step.acls))
      throwFirstError(errors.map((error) => ({ error })))
      return
    }
    default:
      return assertNever(step)
  }
}

/** A broker fetches the metadata from the first offset that it has not applied. @throws AppError `timeout`. */
async function waitForBrokers(kafka: KafkaClient, cluster: LocalCluster, topicNames: readonly string[]) {
  const { highWatermark } = await kafka.admin.describeQuorum()
  const isRunning = (id: number) =>
    cluster.brokers.some(({ nodeId, state }) => nodeId === id && state === 'running')
  const haveCaughtUp = async () =>
    (await kafka.admin.describeQuorum()).observers.every(
      ({ nodeId, logEndOffset }) => logEndOffset >= highWatermark || !isRunning(nodeId),
    )
  const limits = { clock: systemClock, timeoutMs: CATCH_UP_TIMEOUT_MS, intervalMs: 2, maxIntervalMs: 500 }
  if (!(await waitUntil(haveCaughtUp, limits)))
    throw new AppError(
      'timeout',
      `A broker has not applied the file's changes within ${CATCH_UP_TIMEOUT_MS} ms.`,
    )
  // A broker that is also a controller is no observer.
  await waitForMetadata({ cluster, kafka }, topicNames)
}
