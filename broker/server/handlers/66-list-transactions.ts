import { RE2JS } from 're2js'
import { listTransactions } from '../../protocol/generated/list-transactions.ts'
import { KafkaError } from '../../protocol/index.ts'
import { TRANSACTION_STATES, type TransactionState } from '../transaction/transaction.ts'
import { brokerHandler } from './services.ts'

/** Maximum length of the regular expression in a request. A long expression could block the broker. */
const MAX_PATTERN_LENGTH = 256

/** Kafka accepts this state as a filter, but never stores it. */
const TRANSIENT_STATE = 'PrepareEpochFence'

/**
 * ListTransactions (key 66), v0-v2: returns the transactions of this coordinator. A request can filter by state, by
 * producer id, by duration (from v1 onwards) and by a regular expression for the transactional id (from v2 onwards).
 */
export const listTransactionsHandler = brokerHandler({
  api: listTransactions,
  versions: { min: 0, max: 2 },
  handle(request, { services, session }) {
    const knownStates = new Set<string>(TRANSACTION_STATES)
    const requestedStates = new Set(
      request.stateFilters.filter((state) => knownStates.has(state)) as TransactionState[],
    ) // The cast is safe, because `knownStates` contains only valid states.
    const producerIds = new Set(request.producerIdFilters)
    const pattern = compilePattern(request.transactionalIdPattern)
    const nowMs = services.runtime.clock.nowMs()
    const matchesDurationFilter = (startedMs: number) =>
      request.durationFilter < 0 || nowMs - startedMs > request.durationFilter
    const transactionStates = services.transactions
      .list()
      .filter(
        ({ state }) => state !== 'Dead' && (request.stateFilters.length === 0 || requestedStates.has(state)),
      )
      .filter(({ producerId }) => producerIds.size === 0 || producerIds.has(producerId))
      .filter(({ startedAtMs }) => matchesDurationFilter(startedAtMs))
      .filter(({ transactionalId }) => pattern === null || pattern.testExact(transactionalId))
      .filter(({ transactionalId }) => session.authorize('DESCRIBE', 'TRANSACTIONAL_ID', transactionalId))
      .map(({ transactionalId, producerId, state }) => ({
        transactionalId,
        producerId,
        transactionState: state,
      }))
    return {
      errorCode: 0,
      unknownStateFilters: [...new Set(request.stateFilters)].filter(
        (state) => !knownStates.has(state) && state !== TRANSIENT_STATE,
      ),
      transactionStates,
    }
  },
  fail: (error) => ({ errorCode: error.code, unknownStateFilters: [], transactionStates: [] }),
})

/**
 * Compiles the pattern with RE2, as Kafka does, so that matching takes linear time. @throws KafkaError
 * INVALID_REGULAR_EXPRESSION.
 */
function compilePattern(text: string | null): RE2JS | null {
  if (text === null || text === '') return null
  if (text.length > MAX_PATTERN_LENGTH)
    throw new KafkaError('INVALID_REGULAR_EXPRESSION', 'The pattern is too long')
  try {
    return RE2JS.compile(text)
  } catch (error) {
    throw new KafkaError('INVALID_REGULAR_EXPRESSION', `Invalid pattern: ${text}`, {
      cause: error,
    })
  }
}
