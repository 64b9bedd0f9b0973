import { describeError, SeededRandom } from '../../../base/index.ts'
import type { ArmedRule, FaultTrigger, Observation } from '../../../model/index.ts'

/** Numbers the matches of one rule across all brokers, from 1. */
export interface MatchCounter {
  next(): number
  close(): void
}

interface Entry {
  readonly rule: ArmedRule
  counter: MatchCounter | null
  isSpent: boolean
}

/** The rules of one broker, or of the registry. */
export class ArmedRules {
  #entries: Entry[] = []
  readonly #openCounter: (file: string) => MatchCounter
  readonly #observe: (observation: Observation) => void

  constructor(openCounter: (file: string) => MatchCounter, observe: (observation: Observation) => void) {
    this.#openCounter = openCounter
    this.#observe = observe
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0
  }

  replace(rules: readonly ArmedRule[]): void {
    for (const { counter } of this.#entries) counter?.close()
    this.#entries = rules.map((rule) => ({ rule, counter: null, isSpent: false }))
  }

  /** Returns the oldest rule that matches and whose trigger fires. Later rules do not see that request. */
  fire(nowMs: number, matches: (rule: ArmedRule) => boolean): ArmedRule | null {
    for (const entry of this.#entries) {
      const { rule } = entry
      if (entry.isSpent || nowMs >= (rule.untilMs ?? Number.POSITIVE_INFINITY)) continue
      if (!matches(rule) || !this.#isTriggered(entry)) continue
      this.#observe({ type: 'hit', ruleId: rule.id })
      return rule
    }
    return null
  }

  #isTriggered(entry: Entry): boolean {
    const { id, trigger = {}, counterFile } = entry.rule
    if ((trigger.times ?? trigger.every ?? trigger.probability) === undefined) return true
    try {
      entry.counter ??= this.#openCounter(counterFile)
      const ordinal = entry.counter.next()
      entry.isSpent = ordinal >= (trigger.times ?? Number.POSITIVE_INFINITY)
      return selects(trigger, ordinal)
    } catch (error) {
      entry.isSpent = true
      this.#observe({
        type: 'gap',
        text: `Rule ${id} has stopped, because it cannot count its matches: ${describeError(error)}.`,
      })
      return false
    }
  }
}

function selects({ times, every, probability = 1, seed = 1 }: FaultTrigger, ordinal: number): boolean {
  if (times !== undefined) return ordinal <= times
  if (every !== undefined) return ordinal % every === 0
  return new SeededRandom(new SeededRandom(seed).below(2 ** 32) + ordinal).next() < probability
}
