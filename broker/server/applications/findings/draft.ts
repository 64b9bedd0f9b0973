import { MINUTE_MS } from '../../../base/index.ts'
import type { Finding, Tally } from '../../../model/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import type { Ledger } from '../ledger/ledger.ts'

/** One application in the period that ends at `nowMs`. */
export interface View {
  readonly application: ApplicationRecord
  readonly ledger: Ledger
  readonly nowMs: number
  readonly periodMs: number
}

/** A finding without its client and its fixes. */
export interface Draft extends Pick<Finding, 'kind' | 'severity' | 'label' | 'evidence'> {
  /** Follows the name of the application. */
  readonly predicate: string
  readonly source: Pick<Tally, 'subject' | 'count' | 'lastAtMs' | 'records'>
  /** Replaces the fix for the library. */
  readonly fixes?: Finding['fixes']
}

/** True if one of `cures` has replaced the behaviour. Two instances that differ at the same time cure nothing. */
export function isCured({ lastAtMs }: Pick<Tally, 'lastAtMs'>, cures: readonly Tally[]): boolean {
  return cures.some((cure) => cure.firstAtMs > lastAtMs || cure.lastAtMs > lastAtMs + MINUTE_MS)
}
