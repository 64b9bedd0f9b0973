/**
 * Runs a stored plan, wave by wave. Each step compares the plan with the cluster and does what is missing, so it can be
 * repeated after any error or crash. A run never ends, pauses or is cancelled before it has restored the throttles,
 * unless the user gives up a broker that is down, or cancels without the permission to restore them.
 */

import { type Clock, delay, describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { Move } from '#contract/kafka/balancer'
import { addedBy, bytesToCopy, takeWave } from '#logic/changes/reassignment'
import { planRollback } from './plan-rollback.ts'
import { nameOf } from './planner/placement.ts'
import { isActive, type Progress, type StoredPlan, type StoredRun } from './stored-run.ts'

const CHECK_INTERVAL_MS = 500
const RETRY_MS = 3_000
const MAX_SKIPPED_REASONS = 100
/** Metadata can lag behind the controller, so a partition must differ from the plan for this many checks. */
const MAX_UNEXPECTED_CHECKS = 10

export interface RunnerParts {
  readonly stored: StoredRun
  readonly clock: Clock
  /** Throws while the cluster is not connected. */
  readonly client: () => KafkaClient
  readonly isReadOnly: () => boolean
  /** Ends the runner without a change to the cluster. */
  readonly signal: AbortSignal
  readonly onStep: () => void
}

type MoveState = 'deleted' | 'changed' | 'waiting' | 'moving' | 'done'

export class WaveRunner {
  /** How much of each move of the wave is copied, by the name of its partition. */
  readonly fractions = new Map<string, number>()
  readonly #parts: RunnerParts
  /** The throttle that the brokers have, or null if that is not known. */
  #appliedRate: number | null = null
  #unexpectedCount = 0

  constructor(parts: RunnerParts) {
    this.#parts = parts
  }

  /** Resolves when the run is done, paused or cancelled. It waits for a cluster that fails. */
  async run(): Promise<void> {
    const { stored, clock, signal, onStep } = this.#parts
    for (let run = stored.value; run !== null && isActive(run.progress.state); run = stored.value) {
      let waitMs = RETRY_MS
      try {
        waitMs = (await this.#step(run.plan, run.progress)) === 'wait' ? CHECK_INTERVAL_MS : 0
      } catch (error) {
        signal.throwIfAborted()
        if (!(error instanceof KafkaError || error instanceof AppError)) throw error
        this.#say(`Waiting, and trying again: ${describeError(error)}`)
      }
      onStep()
      await delay(clock, waitMs, signal)
    }
  }

  async #step(plan: StoredPlan, progress: Progress): Promise<'wait' | void> {
    const { stored, signal } = this.#parts
    const { state, waveStart, waveEnd, pace } = progress
    if (waveEnd === waveStart) return this.#betweenWaves(plan, progress)
    const client = this.#parts.client()
    const wave = plan.moves.slice(waveStart, waveEnd)
    const { states, upIds, replicasOf } = await this.#readStates(client, wave, progress.clusterId)
    const having = (...wanted: MoveState[]) =>
      wave.filter((move) => wanted.includes(states.get(move) ?? 'deleted'))
    const [waiting, moving] = [having('waiting'), having('moving')]
    const arrivedNames = having('done').map(nameOf)
    if (arrivedNames.join() !== (progress.arrivedNames ?? []).join()) stored.update({ arrivedNames })
    const waitsForMetadata = () => {
      this.#unexpectedCount += 1
      return having('changed').length > 0 && this.#unexpectedCount < MAX_UNEXPECTED_CHECKS
    }
    if (state === 'cancelling') {
      const unmoved = new Map(waiting.map((move) => [nameOf(move), replicasOf(move) ?? move.to]))
      if (moving.length === 0) return waitsForMetadata() ? 'wait' : this.#endRun(plan, progress, unmoved)
      await alter(
        client,
        moving.map(({ topic, partition }) => ({ topic, partition, replicas: null })),
        signal,
      )
      return 'wait'
    }
    const downId = [...waiting, ...moving].flatMap(addedBy).find((id) => !upIds.has(id))
    if (downId !== undefined) {
      this.#say(
        `Broker ${downId} is down. The wave continues when the broker is back. To proceed without the broker, cancel the run and plan again.`,
      )
      return 'wait'
    }
    if (progress.throttles === null && waiting.length > 0) {
      const reassignments = waiting.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }))
      const { throttled, previous } = await client.admin.planThrottles(
        { reassignments, bytesPerSecond: pace.bytesPerSecond },
        { signal },
      )
      return stored.update({ throttles: { throttled: [...throttled], previous: [...previous] } })
    }
    if (this.#appliedRate !== pace.bytesPerSecond && waiting.length + moving.length > 0) {
      const settings = progress.throttles?.throttled.map((item) =>
        item.resource.type === 'broker' ? { ...item, value: String(pace.bytesPerSecond) } : item,
      )
      await client.admin.setThrottles(settings?.filter((item) => isReachable(item, upIds)) ?? [], { signal })
      this.#appliedRate = pace.bytesPerSecond
    }
    if (waiting.length > 0)
      await alter(
        client,
        waiting.map(({ topic, partition, to }) => ({ topic, partition, replicas: to })),
        signal,
      )
    for (const move of having('done')) this.fractions.set(nameOf(move), 1)
    this.#say(null)
    if (waiting.length + moving.length > 0) {
      await this.#measure(client, moving)
      return 'wait'
    }
    if (waitsForMetadata()) return 'wait'
    // If the preferred replica is not in sync, the broker elects it later.
    if (having('done').length > 0) await client.admin.electPreferredLeaders(having('done'), { signal })
    await this.#restoreThrottles(progress)
    const reasons = having('deleted', 'changed').map(
      (move) =>
        `${nameOf(move)} ${states.get(move) === 'deleted' ? 'was deleted' : 'was reassigned by somebody else'}.`,
    )
    stored.update({
      waveStart: waveEnd,
      arrivedNames: [],
      throttles: null,
      skippedCount: progress.skippedCount + reasons.length,
      skippedBytes: (progress.skippedBytes ?? 0) + bytesToCopy(having('deleted', 'changed')),
      skipped: [...progress.skipped, ...reasons].slice(0, MAX_SKIPPED_REASONS),
    })
  }

  async #betweenWaves(plan: StoredPlan, progress: Progress): Promise<void> {
    const { stored, isReadOnly } = this.#parts
    const { state, waveStart, pace } = progress
    this.fractions.clear()
    this.#appliedRate = null
    this.#unexpectedCount = 0
    if (state === 'cancelling') await this.#endRun(plan, progress, new Map())
    else if (waveStart >= plan.moves.length) await this.#finishRun(plan)
    else if (state === 'pausing') stored.update({ state: 'paused', message: null })
    else if (isReadOnly()) stored.update({ state: 'paused', message: 'The connection has become read-only.' })
    else stored.update({ waveEnd: waveStart + takeWave(plan.moves, waveStart, pace).length })
  }

  /** Kafka goes on placing new partitions on a broker while it is drained. */
  async #finishRun({ moves, emptiedBrokerIds = [] }: StoredPlan): Promise<void> {
    const { stored, client, signal } = this.#parts
    const messages: string[] = []
    if (emptiedBrokerIds.length > 0) {
      const { topics } = await client().metadata({ fresh: true, signal })
      // The waves have checked their own partitions, and this metadata can be older.
      const movedNames = new Set(moves.map(nameOf))
      for (const id of emptiedBrokerIds) {
        const names = [...topics].flatMap(([topic, { partitions }]) =>
          partitions
            .filter(({ replicas }) => replicas.includes(id))
            .map(({ partition }) => nameOf({ topic, partition }))
            .filter((name) => !movedNames.has(name)),
        )
        if (names.length > 0)
          messages.push(
            `Broker ${id} is not empty, because it received ${formatNames(names)} during the run. Drain it again.`,
          )
      }
    }
    // The user can have asked for a cancel or a rollback during the request.
    if (stored.value?.progress.state !== 'cancelling')
      stored.update({ state: 'done', message: messages.join(' ') || null })
  }

  async #endRun(
    plan: StoredPlan,
    progress: Progress,
    unmoved: ReadonlyMap<string, readonly number[]>,
  ): Promise<void> {
    const { stored } = this.#parts
    const message = await this.#restoreThrottles(progress)
    stored.update({ state: 'cancelled', throttles: null, message })
    // The user can have asked for this while the throttles were restored.
    if (stored.value?.progress.rollsBack !== true) return
    stored.begin(planRollback({ ...plan, moves: plan.moves.slice(0, progress.waveEnd) }, unmoved), progress)
  }

  /** Returns what the user must restore later, or null. */
  async #restoreThrottles({ throttles, state, skipsDownBrokers }: Progress): Promise<string | null> {
    if (throttles === null) return null
    this.#appliedRate = null
    const { signal } = this.#parts
    const client = this.#parts.client()
    const { brokers } = await client.metadata({ topics: [], fresh: true, signal })
    const upIds = new Set(brokers.map(({ brokerId }) => brokerId))
    let isDenied = false
    await client.admin
      .setThrottles(
        throttles.previous.filter((item) => isReachable(item, upIds)),
        { signal },
      )
      .catch((cause: unknown) => {
        isDenied = cause instanceof KafkaError && cause.errorName.endsWith('AUTHORIZATION_FAILED')
        if (isDenied && state === 'cancelling') return
        throw new AppError(
          'broker-error',
          `The throttles are not all restored yet. ${describeError(cause)}`,
          { cause },
        )
      })
    const remaining = throttles.previous.filter((item) => isDenied || !isReachable(item, upIds))
    if (remaining[0] === undefined) return null
    if (skipsDownBrokers !== true && !isDenied)
      throw new AppError(
        'broker-error',
        `Broker ${remaining[0].resource.name} is down, so its throttle cannot be restored. If it will not come back, cancel the run${state === 'cancelling' ? ' again (in the app: Force cancel)' : ''}.`,
      )
    const steps = remaining.map(
      ({ resource, name, value }) =>
        `${value === null ? `delete ${name}` : `set ${name}=${value}`} on ${resource.type} ${resource.name}`,
    )
    if (isDenied)
      return `The connection is not authorized to restore the throttles. With the AlterConfigs permission, ${steps.join(', ')}.`
    return `A broker that is down keeps its throttle. If it comes back, ${steps.join(', ')}.`
  }

  async #readStates(client: KafkaClient, wave: readonly Move[], expectedClusterId: string) {
    const { signal } = this.#parts
    const ongoing = new Map(
      (await client.admin.listReassignments({ signal })).map((item) => [nameOf(item), item]),
    )
    const { clusterId, topics, brokers } = await client.metadata({
      topics: [...new Set(wave.map(({ topic }) => topic))],
      fresh: true,
      signal,
    })
    if ((clusterId ?? '') !== expectedClusterId)
      throw new AppError(
        'invalid-input',
        'The connection leads to a different cluster than the one that the plan was made for.',
      )
    const replicasOf = (move: Move) => {
      const topic = topics.get(move.topic)
      if (topic?.error && topic.error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION') throw topic.error
      return topic?.topicId === move.topicId ? topic.partitions[move.partition]?.replicas : undefined
    }
    const stateOf = (move: Move): MoveState => {
      const replicas = replicasOf(move)
      if (replicas === undefined) return 'deleted'
      const reassignment = ongoing.get(nameOf(move))
      if (reassignment !== undefined)
        return haveSameBrokers(
          reassignment.replicas.filter((id) => !reassignment.removingReplicas.includes(id)),
          move.to,
        )
          ? 'moving'
          : 'changed'
      if (replicas.join() === move.to.join()) return 'done'
      // A cancelled reassignment can leave the old replicas in another order.
      return haveSameBrokers(replicas, move.from) || haveSameBrokers(replicas, move.to)
        ? 'waiting'
        : 'changed'
    }
    return {
      replicasOf,
      states: new Map(wave.map((move) => [move, stateOf(move)])),
      upIds: new Set(brokers.map(({ brokerId }) => brokerId)),
    }
  }

  async #measure({ admin }: KafkaClient, moves: readonly Move[]): Promise<void> {
    if (moves.length === 0) return
    const logDirs = await admin.describeLogDirs([...new Set(moves.flatMap(addedBy))], {
      partitions: moves,
      signal: this.#parts.signal,
    })
    const sizes = new Map(
      logDirs.flatMap(({ brokerId, replicas }) =>
        replicas.map((replica) => [`${brokerId} ${nameOf(replica)}`, replica.sizeBytes]),
      ),
    )
    for (const move of moves) {
      const copiedBytes = addedBy(move).reduce(
        (total, id) => total + (sizes.get(`${id} ${nameOf(move)}`) ?? 0),
        0,
      )
      // The partition may have grown since the plan.
      this.fractions.set(
        nameOf(move),
        Math.min(0.99, copiedBytes / Math.max(1, move.sizeBytes * addedBy(move).length)),
      )
    }
  }

  #say(message: string | null): void {
    if (this.#parts.stored.value?.progress.message !== message) this.#parts.stored.update({ message })
  }
}

async function alter(
  { admin }: KafkaClient,
  reassignments: Parameters<KafkaClient['admin']['alterReassignments']>[0],
  signal: AbortSignal,
): Promise<void> {
  // The next step sees that the topic is deleted, or that the move has ended.
  const harmless = ['UNKNOWN_TOPIC_OR_PARTITION', 'NO_REASSIGNMENT_IN_PROGRESS']
  for (const { error } of await admin.alterReassignments(reassignments, { signal }))
    if (error !== null && !harmless.includes(error.errorName)) throw error
}

/** Kafka changes the configs of a broker only through that broker. */
function isReachable(
  { resource }: { readonly resource: { readonly type: string; readonly name: string } },
  upIds: ReadonlySet<number>,
): boolean {
  return resource.type !== 'broker' || upIds.has(Number(resource.name))
}

function haveSameBrokers(first: readonly number[], second: readonly number[]): boolean {
  return first.length === second.length && first.every((id) => second.includes(id))
}
