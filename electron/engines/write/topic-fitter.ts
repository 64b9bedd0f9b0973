/**
 * Carries out a `WritePlan`. Every record that Loupe writes to a topic passes `fit`: a partition is chosen only for its result,
 * and the writers take no other record. Only the packed lines of a plain write are no records, and pass `payloads.fitsAsItIs`.
 */

import type { RecordHeader } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import type { Choice } from '#contract/errors'
import type { Allowance, WritePlan } from '#contract/types/write-plan'
import type { Fitted } from './fitted.ts'
import { KeyPlacer } from './keys/key-placer.ts'
import { PayloadFitter } from './payload-fitter.ts'
import { describeMissingEventHeaders } from './required-headers.ts'
import { TopicRules } from './topic-rules.ts'
import { WriteFindings } from './write-findings.ts'

interface FitOptions {
  /**
   * Where the bytes come from, which decides the checks that they still need.
   * - `encoded`: `payloads` or a schema of the topic has made or accepted the key and the value.
   * - `foreign`: they are those of another topic, so the value and the headers must be like those of this one.
   * - `kept`: the consumers have already met them, or the user has chosen to write them as they are.
   */
  readonly origin: 'encoded' | 'foreign' | 'kept'
  /** Null if the record gets the current time, or if its source would delete it as early. */
  readonly timestampMs: number | bigint | string | null | undefined
  /** Further ways out, if retention would delete the record. */
  readonly timeChoices?: readonly Choice[]
}

export class TopicFitter {
  readonly plan: WritePlan
  readonly findings: WriteFindings
  readonly payloads: PayloadFitter
  readonly placer: KeyPlacer
  readonly rules: TopicRules

  constructor(plan: WritePlan, allow: readonly Allowance[] = []) {
    this.plan = plan
    this.findings = new WriteFindings(plan, allow)
    this.payloads = new PayloadFitter(plan, this.findings)
    this.placer = new KeyPlacer(plan, this.findings.report)
    this.rules = new TopicRules({ ...plan, allow, nowMs: () => systemRuntime.clock.nowMs() })
  }

  /** @throws AppError with code `refused`, if consumers could not read the record or retention would delete it. */
  fit<
    Draft extends { readonly value: Buffer | null; readonly headers?: readonly RecordHeader[] | undefined },
  >(record: Draft, { origin, timestampMs, timeChoices }: FitOptions): Draft & Fitted {
    const { value, headers = [] } = record
    if (origin === 'foreign' && value !== null) this.payloads.checkBytes(value, 'value')
    const missingNames =
      origin !== 'kept' && this.plan.hasEvents && value !== null ? describeMissingEventHeaders(headers) : null
    if (missingNames !== null) {
      const message = `The records of ${this.plan.topic} are CloudEvents, whose consumers need these additional headers: ${missingNames}.`
      this.findings.refuseUnless('unreadable', message)
    }
    this.rules.checkAge(Number(timestampMs ?? -1), timeChoices)
    return record as Draft & Fitted // the mark exists only for the compiler
  }
}
