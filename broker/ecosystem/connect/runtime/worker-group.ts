/**
 * Makes sure that only one worker runs the connectors. Loupe joins the group of the Java workers with a protocol of its
 * own, so Kafka rejects whichever kind comes second. Of several Loupe workers, one is active and the others wait.
 */
import { describeError } from '../../../base/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { HttpError } from '../../../system/index.ts'

/** The lowest value that brokers accept by default. After a crash, the next worker waits this long. */
const SESSION_TIMEOUT_MS = 6_000
const ACTIVE = Buffer.from('active')

/** The membership of this worker. */
export class WorkerGroup {
  readonly #client: KafkaClient
  readonly #groupId: string
  readonly #onChange: () => void
  readonly #stop = new AbortController()
  #joined: Promise<void> | null = null
  #membership: Promise<void> = Promise.resolve()
  isActive = false

  /** `onChange` is called after `isActive` has changed. */
  constructor(client: KafkaClient, groupId: string, onChange: () => void) {
    this.#client = client
    this.#groupId = groupId
    this.#onChange = onChange
  }

  /** Resolves when this worker is the active one. @throws HttpError 409 if another worker is; KafkaError. */
  async join(): Promise<void> {
    this.#joined ??= this.#run()
    await this.#joined
    if (!this.isActive)
      throw new HttpError(
        409,
        `Another Loupe worker runs the connectors of the group ${this.#groupId}. Send the request to that worker.`,
      )
  }

  async leave(): Promise<void> {
    this.#stop.abort()
    await this.#membership
  }

  #run(): Promise<void> {
    const joined = Promise.withResolvers<void>()
    this.#membership = this.#client
      .runGroupMember({
        groupId: this.#groupId,
        protocolType: 'connect',
        sessionTimeoutMs: SESSION_TIMEOUT_MS,
        rebalanceTimeoutMs: SESSION_TIMEOUT_MS,
        heartbeatIntervalMs: SESSION_TIMEOUT_MS / 3,
        signal: this.#stop.signal,
        protocols: () => [{ name: 'loupe', metadata: this.isActive ? ACTIVE : Buffer.alloc(0) }],
        assign: (members) => {
          const active = members.find(({ metadata }) => metadata.equals(ACTIVE)) ?? members[0]
          return new Map(
            members.map((member) => [member.memberId, member === active ? ACTIVE : Buffer.alloc(0)]),
          )
        },
        onAssigned: ({ assignment }) => {
          this.#setActive(assignment.equals(ACTIVE))
          joined.resolve()
        },
        onRevoked: ({ isLost }) => this.#setActive(this.isActive && !isLost),
      })
      .then(
        () => joined.reject(new HttpError(503, 'The worker is stopping.')),
        (error: unknown) => {
          // Only a request joins again. A retry could take the group while the Java workers restart.
          this.#joined = null
          this.#setActive(false)
          const isTaken = error instanceof KafkaError && error.errorName === 'INCONSISTENT_GROUP_PROTOCOL'
          const reason = isTaken
            ? 'Java workers run its connectors. Send the request to them, or stop them.'
            : describeError(error)
          joined.reject(
            new HttpError(isTaken ? 409 : 500, `Loupe cannot join the group ${this.#groupId}: ${reason}`),
          )
        },
      )
    return joined.promise
  }

  #setActive(isActive: boolean): void {
    if (this.isActive === isActive) return
    this.isActive = isActive
    this.#onChange()
  }
}
