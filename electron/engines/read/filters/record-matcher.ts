/**
 * Tests records against all conditions of a scan: first its filters, and then its JavaScript condition, which is the
 * slowest.
 */
import type { RecordView } from '#broker/protocol'
import { TimeLimitError, TimeLimiter } from '#broker/system'
import { AppError } from '#contract/errors'
import type { RecordPlace, ScanInput } from '#contract/kafka/messages'
import type { RecordDecoder } from '../../decode/index.ts'
import { compilePredicate } from './predicate.ts'
import { compileFilter, type RecordTest } from './record-filter.ts'

/** Time limit for one call of `runWithTimeLimit`, which normally takes a few milliseconds. */
const RUN_TIMEOUT_MS = 2_000

/** Its context takes a millisecond to create, and a trace has a matcher for each of thousands of topics. */
let sharedLimiter: TimeLimiter | undefined

export class RecordMatcher {
  /** True if the scan has a condition. */
  readonly isFiltering: boolean
  /** True if a condition must see each record exactly once, in one thread. */
  readonly keepsState: boolean
  /** True if `matches` must be called within `runWithTimeLimit`. `canMatch` never hangs. */
  readonly canHang: boolean
  /** The first record with a value that a condition could not read as a time. */
  unreadableTime: RecordPlace | null = null
  readonly #tests: readonly RecordTest[]
  readonly #byteTests: readonly NonNullable<RecordTest['canMatch']>[]
  #currentPartition = -1
  #currentOffset = -1

  /** @throws AppError with code `invalid-input` for an invalid condition. */
  constructor({ filters, predicate }: Pick<ScanInput, 'filters' | 'predicate'>) {
    const tests = filters.map((filter) =>
      compileFilter(filter, () => {
        this.unreadableTime ??= { partition: this.#currentPartition, offset: this.#currentOffset }
      }),
    )
    if (predicate.trim() !== '') tests.push(compilePredicate(predicate))
    this.#tests = tests
    this.#byteTests = tests.flatMap(({ canMatch }) => canMatch ?? [])
    this.isFiltering = tests.length > 0
    this.keepsState = tests.some(({ keepsState }) => keepsState)
    this.canHang =
      predicate.trim() !== '' ||
      filters
        .flatMap((filter) => [filter, ...(filter.or ?? [])])
        .some(({ operator }) => operator === 'matches')
  }

  /**
   * Returns false if the stored bytes of a record prove that it does not match, so that it need not be decoded. It is fastest
   * for the records of a batch in their order.
   */
  canMatch(record: RecordView, decoder: Pick<RecordDecoder, 'storageOf'>): boolean {
    if (this.#byteTests.length === 0) return true
    // A part that does not decode must be reported, also if no condition reads it.
    const key = decoder.storageOf(record, 'key')
    const value = key && decoder.storageOf(record, 'value')
    if (key === null || value === null) return true
    for (const canMatch of this.#byteTests) if (!canMatch(record, key, value)) return false
    return true
  }

  /** Returns true if the record passes all conditions. Pass the decoded view of the record. */
  matches(record: RecordView, partition: number): boolean {
    this.#currentPartition = partition
    this.#currentOffset = record.offset
    return this.#tests.every((test) => test.matches(record, partition))
  }

  /**
   * Runs `task`, a function that calls `matches`. A time limit applies if a condition could hang. @throws AppError
   * with code `invalid-input` if a condition does not finish in time.
   */
  runWithTimeLimit(task: () => void): void {
    if (!this.canHang) {
      task()
      return
    }
    try {
      sharedLimiter ??= new TimeLimiter()
      sharedLimiter.run(RUN_TIMEOUT_MS, task)
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      throw new AppError(
        'invalid-input',
        `The condition did not finish within ${RUN_TIMEOUT_MS / 1_000} s. It was testing the record in partition ${this.#currentPartition} at offset ${this.#currentOffset}.`,
      )
    }
  }
}
