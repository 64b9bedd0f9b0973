/**
 * The controller. Every controller applies the metadata log to its metadata image. The active controller also
 * runs commands, one after another. A command creates metadata records, and its response is sent after the records are
 * committed. The image changes only when committed records are replayed. The broker sessions are not part of the image,
 * so a new active controller starts a new session for each registered broker.
 */

import pLimit from 'p-limit'
import { assert, type CancelTimer, describeError, HOUR_MS, type Logger, SECOND_MS } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import type { ConsumerPositions, KafkaRelease } from '../../model/index.ts'
import type { UserScramCredentialRecord } from '../../protocol/generated/user-scram-credential-record.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { imageToRecords } from '../metadata/image-records.ts'
import { loadSnapshot } from '../metadata/load-snapshot.ts'
import type { MetadataLogEntry } from '../metadata/metadata-batches.ts'
import { replay } from '../metadata/replay.ts'
import { fenceBroker } from './broker-commands.ts'
import { BrokerSessions } from './broker-sessions.ts'
import { ControllerMetrics } from './controller-metrics.ts'
import type { Decision } from './decision.ts'
import { createElectionPolicy, type ElectionPolicy, recordsForPreferredLeaders } from './elections.ts'
import { initialFeatureRecords } from './feature-commands.ts'
import type { QuorumDriver, QuorumListener } from './quorum-driver.ts'
import { restoreRecords } from './restore-commands.ts'
import type { LoadedSnapshot } from './snapshot-store.ts'
import { expiredTokenRecords } from './token-commands.ts'

/** Maximum number of queued commands. If the limit is reached, new commands are rejected. */
export const MAX_QUEUED_COMMANDS = 10_000

/** Maximum interval between two checks for expired broker sessions, in milliseconds. */
const MAX_SESSION_CHECK_INTERVAL_MS = SECOND_MS

/** A timer can fire early, so the check runs this long after the expiry. */
const SESSION_GRACE_MS = 5

/** Interval between two checks for expired delegation tokens. */
const TOKEN_CHECK_INTERVAL_MS = HOUR_MS

/** Static settings of a controller. */
export interface ControllerSettings {
  readonly nodeId: number
  readonly clusterId: string
  /** How often the data of the cluster has been replaced. Default: 0. */
  readonly restoreCount?: number | undefined
  /** The consumers of the data that was replaced last. */
  readonly discardedPositions?: ConsumerPositions | undefined
  /** broker.session.timeout.ms */
  readonly brokerSessionTimeoutMs: number
  /**
   * Interval between automatic preferred leader elections (leader.imbalance.check.interval.seconds). Null disables
   * these elections.
   */
  readonly leaderBalanceIntervalMs: number | null
  /** The Kafka release that determines the feature levels of a new cluster. */
  readonly release: KafkaRelease
  /** Static broker configs. They are the same on every node of the cluster. */
  readonly staticConfigs: ReadonlyMap<string, string>
  /**
   * SCRAM credentials of the configured users. The controller stores them, but does not overwrite credentials that an
   * admin client has set.
   */
  readonly initialCredentials: readonly UserScramCredentialRecord[]
  /** SCRAM credentials that only a new cluster gets, like those of `kafka-storage format --add-scram`. */
  readonly bootstrapCredentials: readonly UserScramCredentialRecord[]
}

/** Updates the metadata image, and runs commands while it is the active controller. */
export class Controller implements QuorumListener {
  readonly settings: ControllerSettings
  readonly image = new ClusterImage()
  readonly sessions: BrokerSessions
  readonly metrics: ControllerMetrics
  readonly quorum: QuorumDriver
  readonly #runtime: Pick<Runtime, 'clock' | 'random'>
  readonly #logger: Logger
  readonly #inTurn = pLimit(1)
  #isActive = false
  readonly #cancelTimerFunctions: CancelTimer[] = []

  constructor(
    runtime: Pick<Runtime, 'clock' | 'random'>,
    options: {
      readonly settings: ControllerSettings
      readonly quorum: QuorumDriver
      readonly logger: Logger
    },
  ) {
    this.#runtime = runtime
    this.metrics = new ControllerMetrics(runtime.clock)
    this.settings = options.settings
    this.quorum = options.quorum
    this.#logger = options.logger
    this.sessions = new BrokerSessions(runtime.clock, options.settings.brokerSessionTimeoutMs)
  }

  /** Returns the leader election settings of the topics, based on the current metadata image. */
  currentElectionPolicy(): ElectionPolicy {
    return createElectionPolicy(this.image, this.settings.staticConfigs)
  }

  get random() {
    return this.#runtime.random
  }

  /** Joins the quorum. The controller accepts commands after this node has become the active controller. */
  start(): void {
    this.quorum.start(this)
  }

  /** True if this node leads the quorum and has replayed all records of earlier epochs. */
  get isActive(): boolean {
    return this.#isActive
  }

  onCommitted(records: readonly MetadataLogEntry[]): void {
    const changes = new ImageChanges()
    for (const record of records) this.#apply(record, changes)
    const timestampMs = records.at(-1)?.timestampMs
    if (timestampMs !== undefined)
      this.metrics.appliedLagMs = Math.max(0, this.#runtime.clock.nowMs() - timestampMs)
    if (!this.quorum.isLeader) this.metrics.fetchedRecords.mark(records.length)
  }

  onSnapshot({ id, records }: LoadedSnapshot): void {
    loadSnapshot(this.image, { records, ...id }, new ImageChanges())
  }

  snapshotRecords(): readonly MetadataRecord[] {
    return imageToRecords(this.image)
  }

  onActive(epoch: number): void {
    this.#isActive = true
    for (const broker of this.image.brokers.values()) {
      this.sessions.start(broker.brokerId, broker.brokerEpoch)
    }
    const { clock } = this.#runtime
    const { leaderBalanceIntervalMs, restoreCount = 0 } = this.settings
    this.#watchSessions()
    this.#cancelTimerFunctions.push(clock.every(TOKEN_CHECK_INTERVAL_MS, () => this.#removeExpiredTokens()))
    if (leaderBalanceIntervalMs !== null) {
      this.#cancelTimerFunctions.push(clock.every(leaderBalanceIntervalMs, () => this.#balanceLeaders()))
    }
    this.#submitInBackground(
      (image) => ({
        records: [
          ...initialFeatureRecords(image, this.settings.release),
          // This is the first command, so every broker replays the restore before its own registration.
          ...restoreRecords(image, { ...this.settings, restoreCount, nowMs: clock.nowMs() }),
          ...[
            ...(image.features.size === 0 ? this.settings.bootstrapCredentials : []),
            ...this.settings.initialCredentials.filter((credential) =>
              isMissingOrOutdated(image, credential),
            ),
          ].map((credential) => ({ type: 'UserScramCredentialRecord' as const, ...credential })),
        ],
        response: null,
      }),
      'writing the initial metadata',
    )
    this.#logger.info('controller is active', { epoch, offset: this.image.lastOffset })
  }

  onInactive(): void {
    this.#isActive = false
    for (const cancel of this.#cancelTimerFunctions.splice(0)) cancel()
    this.#logger.info('controller is no longer active', { epoch: this.quorum.epoch })
  }

  stop(): void {
    for (const cancel of this.#cancelTimerFunctions.splice(0)) cancel()
  }

  /**
   * Runs `command` with an image that contains the results of all earlier commands. Resolves with
   * the response after the records are committed and replayed. If `command` throws an error, only this call rejects,
   * and later commands still run.
   */
  submit<Response>(command: (image: ClusterImage) => Decision<Response>): Promise<Response> {
    if (!this.#isActive) return Promise.reject(new KafkaError('NOT_CONTROLLER'))
    if (this.#inTurn.pendingCount >= MAX_QUEUED_COMMANDS) {
      return Promise.reject(
        new KafkaError('BROKER_NOT_AVAILABLE', 'The controller has too many queued commands'),
      )
    }
    const stopQueueTimer = this.metrics.queueTimer.start()
    return this.#inTurn(() => {
      stopQueueTimer()
      return this.#run(command)
    })
  }

  async #run<Response>(command: (image: ClusterImage) => Decision<Response>): Promise<Response> {
    if (!this.#isActive) throw new KafkaError('NOT_CONTROLLER')
    assert(
      this.image.lastOffset + 1 === this.quorum.log.logEndOffset,
      'the image contains all earlier commands',
    )
    this.metrics.startedCommandCount += 1
    const stopProcessingTimer = this.metrics.processingTimer.start()
    const { records, response } = command(this.image)
    stopProcessingTimer()
    if (records.length === 0) return response
    this.metrics.countRecords(records, this.image)
    const stopCommitTimer = this.metrics.commitTimer.start()
    await this.quorum.append(records)
    stopCommitTimer()
    return response
  }

  #apply({ offset, epoch, record }: MetadataLogEntry, changes: ImageChanges): void {
    assert(offset > this.image.lastOffset, 'metadata offsets increase')
    replay(this.image, record, changes)
    this.image.lastOffset = offset
    this.image.lastEpoch = epoch
  }

  #submitInBackground(command: (image: ClusterImage) => Decision<null>, taskName: string): void {
    this.submit(command).catch((error: unknown) =>
      this.#logger.warn(`${taskName} failed`, { error: describeError(error) }),
    )
  }

  #removeExpiredTokens(): void {
    if (this.image.security.tokens.size === 0) return
    const nowMs = this.#runtime.clock.nowMs()
    this.#submitInBackground(
      (image) => ({ records: expiredTokenRecords(image, nowMs), response: null }),
      'removing expired delegation tokens',
    )
  }

  #balanceLeaders(): void {
    this.#submitInBackground(
      (image) => ({
        records: recordsForPreferredLeaders(image, this.currentElectionPolicy()),
        response: null,
      }),
      'balancing leaders',
    )
  }

  /** Checks the sessions when the next one can expire, and often enough to retry a fencing that has failed. */
  #watchSessions(): void {
    const schedule = (): CancelTimer =>
      this.#runtime.clock.after(
        Math.min(
          MAX_SESSION_CHECK_INTERVAL_MS,
          Math.ceil(this.sessions.msUntilNextExpiry()) + SESSION_GRACE_MS,
        ),
        () => {
          cancel = schedule()
          this.#fenceExpiredBrokers()
        },
      )
    let cancel = schedule()
    this.#cancelTimerFunctions.push(() => cancel())
  }

  #fenceExpiredBrokers(): void {
    for (const brokerId of this.sessions.expiredBrokerIds()) {
      const broker = this.image.brokers.get(brokerId)
      if (broker === undefined || broker.isFenced) continue
      this.metrics.expiredSessionCount += 1
      this.#logger.warn('broker session expired', { brokerId })
      this.#submitInBackground(
        (image) => fenceBroker(image, brokerId, this.currentElectionPolicy()),
        `fencing broker ${brokerId}`,
      )
    }
  }
}

/**
 * Returns true if a configured SCRAM credential is not stored yet, or if its password has changed. A stored credential
 * with the same salt but a different key means that the configured password has changed. A different salt means that an
 * admin client has set the credential.
 */
function isMissingOrOutdated(
  { security }: ClusterImage,
  configuredCredential: UserScramCredentialRecord,
): boolean {
  const storedCredential = security.credential(configuredCredential)
  return (
    storedCredential === undefined ||
    (storedCredential.salt.equals(configuredCredential.salt) &&
      !storedCredential.storedKey.equals(configuredCredential.storedKey))
  )
}
