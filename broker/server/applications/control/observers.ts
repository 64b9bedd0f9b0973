import { type Clock, SECOND_MS } from '../../../base/index.ts'
import type {
  ArmedRule,
  ConnectObserver,
  ObserverCommand,
  ObserverReport,
  PartQuery,
  SyncAnswer,
} from '../../../model/index.ts'
import { Ledger } from '../ledger/ledger.ts'

const SYNC_TIMEOUT_MS = 10 * SECOND_MS

type Observer = Parameters<ConnectObserver>[0] & {
  readonly waiting: Map<number, (answer: SyncAnswer | null) => void>
}

/** The supervisor's channels to the brokers and the registry. Their reports go into the ledger. */
export class Observers {
  /** The application for a part or a client id, as the user has chosen it. */
  readonly assignments = new Map<string, string>()
  ledger = new Ledger(this.assignments)
  readonly clock: Clock
  readonly keepsRequests: boolean
  onHit: (ruleId: number, atMs: number) => void = () => {}
  onReport: () => void = () => {}
  readonly #observers = new Set<Observer>()
  #rules: readonly ArmedRule[] = []
  #syncCount = 0

  constructor(clock: Clock, keepsRequests: boolean) {
    this.clock = clock
    this.keepsRequests = keepsRequests
  }

  readonly connect: ConnectObserver = (channel) => {
    const observer: Observer = { ...channel, waiting: new Map() }
    this.#observers.add(observer)
    observer.send({ type: 'configure', rules: this.#rules, keepsRequests: this.keepsRequests })
    return {
      receive: (report) => this.#receive(observer, report),
      close: () => {
        this.#observers.delete(observer)
        for (const resolve of observer.waiting.values()) resolve(null)
        this.ledger.dropConnections(observer)
      },
    }
  }

  setRules(rules: readonly ArmedRule[]): void {
    this.#rules = rules
    this.#broadcast({ type: 'configure', rules, keepsRequests: this.keepsRequests })
  }

  forget(): void {
    this.ledger = new Ledger(this.assignments)
    this.#broadcast({ type: 'forget' })
  }

  /** Resolves when every observer has applied the earlier commands, and has reported all that it has seen. */
  async sync(query?: PartQuery) {
    const observers = [...this.#observers]
    const startMs = this.clock.nowMs()
    const answers = await Promise.all(
      observers.map(async (observer) => (observer.isReady() ? this.#ask(observer, query) : null)),
    ) // at most 9 brokers and the registry
    if (answers.every((answer) => answer !== null)) this.ledger.completeUntilMs = startMs
    this.ledger.openTransactions = answers.flatMap((answer) => answer?.openTransactions ?? [])
    this.ledger.misspelledTopics = new Map(answers.flatMap((answer) => answer?.misspelledTopics ?? []))
    return {
      requests: answers.flatMap((answer) => answer?.requests ?? []),
      gaps: observers
        .filter((_, index) => answers[index] === null)
        .map(({ name }) => `${name} does not answer, so its newest requests are missing.`),
    }
  }

  #ask(observer: Observer, query: PartQuery | undefined): Promise<SyncAnswer | null> {
    this.#syncCount += 1
    const id = this.#syncCount
    return new Promise((resolve) => {
      const finish = (answer: SyncAnswer | null) => {
        cancelTimeout()
        observer.waiting.delete(id)
        resolve(answer)
      }
      const cancelTimeout = this.clock.after(SYNC_TIMEOUT_MS, () => finish(null))
      observer.waiting.set(id, finish)
      observer.send({ type: 'sync', id, query })
    })
  }

  #receive(observer: Observer, report: ObserverReport): void {
    if (!this.#observers.has(observer)) return
    this.ledger.add(observer, report, this.clock.nowMs())
    for (const observation of report.observations) {
      if (observation.type === 'hit') this.onHit(observation.ruleId, observation.atMs)
      if (observation.type === 'unanswered') this.#broadcast(observation, observer)
      if (observation.type === 'duplicate' && !this.ledger.unansweredCounts.get(observation.batchId))
        this.#broadcast({
          type: 'settled',
          batchId: observation.batchId,
          doubt: observation.doubt,
        })
    }
    this.onReport()
    if (report.answer !== undefined) observer.waiting.get(report.answer.id)?.(report.answer)
  }

  #broadcast(command: ObserverCommand, except?: Observer): void {
    for (const observer of this.#observers) if (observer !== except) observer.send(command)
  }
}
