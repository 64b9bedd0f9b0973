/** Collects the caveats of one write, and throws its refusals unless the user has allowed what they concern. */

import type { Caveat } from '#contract/caveat'
import { type Choice, refusal } from '#contract/errors'
import { type Allowance, allowChoice, type WritePlan } from '#contract/types/write-plan'
import type { PayloadPart } from '../decode/index.ts'
import { describeHabit } from './describe-plan.ts'

export class WriteFindings {
  readonly #plan: WritePlan
  readonly #allow: readonly Allowance[]
  readonly #caveats = new Map<string, Caveat>()

  constructor(plan: WritePlan, allow: readonly Allowance[]) {
    this.#plan = plan
    this.#allow = allow
  }

  /** What the user must know about the records so far. */
  get caveats(): Caveat[] {
    return [...this.#caveats.values()]
  }

  /** Keeps the first caveat of each subject, so that many records cannot give many caveats. */
  readonly report = (caveat: Caveat, subject = caveat.message): void => {
    if (!this.#caveats.has(subject)) this.#caveats.set(subject, caveat)
  }

  /** @throws AppError with code `refused`, unless the user has given the allowance. */
  refuseUnless(allowance: Allowance, message: string, choices: readonly Choice[] = []): void {
    if (!this.#allow.includes(allowance)) throw refusal(message, [...choices, allowChoice(allowance)])
  }

  refuseMisfit(part: PayloadPart, reason: string, choices: readonly Choice[] = []): void {
    const plan = this.#plan[part]
    const form = plan.guess?.description ?? describeHabit(plan, part)
    const message = `The ${part} does not match the format of ${this.#plan.topic} (${form}), so their consumers could fail on it. ${reason}`
    this.refuseUnless('unreadable', message.trim(), choices)
  }

  /** With the allowance, a text gets the first of the types, which the topic has had most recently. */
  refuseSeveralTypes(part: PayloadPart, names: readonly string[]): void {
    const choices = names.map((name) => ({ label: name, option: `${part}Type`, value: name }))
    this.refuseUnless('unchecked', `The ${part} fits several types of ${this.#plan.topic}.`, choices)
  }
}
