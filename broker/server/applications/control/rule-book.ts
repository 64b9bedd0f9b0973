import {
  type ArmedRule,
  FaultError,
  type FaultMatch,
  type FaultRule,
  type NewFaultRule,
  parseFaultRule,
  REGISTRY_API,
  toApplicationName,
} from '../../../model/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import type { Ledger } from '../ledger/ledger.ts'
import type { Observers } from './observers.ts'

const MAX_RULES = 100

/** The files in which the brokers count the matches of rules. */
export interface CounterFiles {
  create(): string
  remove(file: string): void
}

interface Entry {
  readonly rule: ArmedRule
  isOn: boolean
  hitCount: number
  lastHitAtMs: number | null
}

/** The fault rules of a cluster. A change resolves when every running broker has it. */
export class RuleBook {
  readonly #observers: Observers
  readonly #files: CounterFiles
  readonly #entries = new Map<number, Entry>()
  #lastId = 0
  /** The application of the current run. */
  #tested: ApplicationRecord | null = null
  #published = ''

  constructor(observers: Observers, files: CounterFiles) {
    this.#observers = observers
    this.#files = files
    observers.onReport = () => this.#entries.size > 0 && this.#update()
    observers.onHit = (id, atMs) => {
      const entry = this.#entries.get(id)
      if (entry === undefined) return
      entry.hitCount += 1
      entry.lastHitAtMs = Math.max(entry.lastHitAtMs ?? 0, atMs)
    }
  }

  async list(): Promise<FaultRule[]> {
    if (this.#entries.size > 0) await this.#observers.sync()
    return [...this.#entries.values()].map((entry) => this.#describe(entry))
  }

  /** Returns a rule as of the last reports. @throws FaultError if it does not exist. */
  get(id: number): FaultRule {
    return this.#describe(this.#require(id))
  }

  async add(input: NewFaultRule, { isOfRun = false, isOn = true } = {}): Promise<FaultRule> {
    const rule = parseFaultRule(input)
    const { client } = rule.match
    if (client === 'loupe' || this.#observers.ledger.applications.get(client ?? '')?.isOwn)
      throw new FaultError('invalid-input', `The rule can match nothing: ${client} is a part of Loupe.`)
    if (this.#entries.size >= MAX_RULES)
      throw new FaultError(
        'cluster-error',
        `A cluster has at most ${MAX_RULES} fault rules. Remove some first.`,
      )
    const forMs = rule.trigger?.forMs
    this.#lastId += 1
    const armed = {
      ...rule,
      id: this.#lastId,
      untilMs: forMs === undefined ? null : this.#observers.clock.nowMs() + forMs,
      counterFile: this.#files.create(),
      isOfRun,
    }
    const entry = { rule: armed, isOn, hitCount: 0, lastHitAtMs: null }
    this.#entries.set(armed.id, entry)
    await this.#publish()
    return this.#describe(entry)
  }

  async setOn(id: number, isOn: boolean): Promise<void> {
    this.#require(id).isOn = isOn
    await this.#publish()
  }

  /** Without an id, removes all rules. */
  async remove(id?: number): Promise<void> {
    const entries = id === undefined ? [...this.#entries.values()] : [this.#require(id)]
    if (entries.length === 0) return
    for (const { rule } of entries) this.#entries.delete(rule.id)
    await this.#publish()
    for (const { rule } of entries) this.#files.remove(rule.counterFile)
  }

  /** Pauses the rules that can reach an application. Null ends the pause. */
  async pauseFor(application: ApplicationRecord | null): Promise<void> {
    this.#tested = application
    await this.#publish()
  }

  async #publish(): Promise<void> {
    this.#update()
    await this.#observers.sync()
  }

  /** The brokers do not know applications, so each rule gets the current parts of its own. */
  #update(): void {
    const { applications } = this.#observers.ledger
    const rules = [...this.#entries.values()]
      .filter((entry) => this.#stateOf(entry) === 'on')
      .map(({ rule }) => {
        const application = rule.isOfRun ? this.#tested : applications.get(rule.match.client ?? '')
        return { ...rule, parts: [...(application?.parts.keys() ?? [])].sort() }
      })
    const text = JSON.stringify(rules)
    if (text !== this.#published) this.#observers.setRules(rules)
    this.#published = text
  }

  #require(id: number): Entry {
    const entry = this.#entries.get(id)
    if (entry === undefined) throw new FaultError('not-found', `The fault rule ${id} does not exist.`)
    return entry
  }

  #stateOf({ rule: { match, trigger, untilMs, isOfRun }, isOn, hitCount }: Entry): FaultRule['state'] {
    if (hitCount === trigger?.times || (untilMs !== null && this.#observers.clock.nowMs() >= untilMs))
      return 'ended'
    if (!isOn) return 'off'
    if (this.#tested === null || isOfRun) return 'on'
    const { name, aliases } = this.#tested
    return (match.client ?? name) === name || aliases.has(toApplicationName(match.client ?? ''))
      ? 'paused'
      : 'on'
  }

  #describe(entry: Entry): FaultRule {
    const {
      rule: { id, match, trigger, effect },
      hitCount,
      lastHitAtMs,
    } = entry
    return {
      id,
      match,
      trigger,
      effect,
      state: this.#stateOf(entry),
      hitCount,
      lastHitAtMs,
      warning: hitCount > 0 ? null : findMatchWarning(match, this.#observers.ledger),
    }
  }
}

/** Returns why no request so far would have matched, or null. */
export function findMatchWarning({ client, api, topic, group }: FaultMatch, ledger: Ledger): string | null {
  if (api === REGISTRY_API)
    return ledger.registryCalls.length > 0 ? null : 'No application has called the registry yet.'
  const applications = ledger.applications.all.filter(
    ({ name, isOwn, instances }) =>
      !isOwn &&
      ((client ?? name) === name ||
        instances.some(({ clientId }) => [clientId, toApplicationName(clientId)].includes(client ?? ''))),
  )
  const nobody = client === undefined ? 'No application has' : `${client} has not`
  if (applications.length === 0) return `${nobody} connected yet.`
  if (api !== undefined && !applications.some(({ tallies }) => tallies.list('request', api).length > 0))
    return `${nobody} sent ${api} yet.`
  const unused = [topic, group].find(
    (name) =>
      name !== undefined && !applications.some(({ tallies }) => tallies.list('allowed', name).length > 0),
  )
  return unused === undefined ? null : `${nobody} used ${unused} yet.`
}
