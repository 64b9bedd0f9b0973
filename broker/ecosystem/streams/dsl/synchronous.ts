import { StreamsError } from '../streams-error.ts'
import { invalidTopology } from './graph.ts'

const MESSAGE =
  'The function of this step cannot be async, because its record would be committed before it has ended. Use mapAsync, mapValuesAsync, flatMapAsync or foreachAsync'

/**
 * Returns a function that refuses a promise as its result. That stops the application, whatever the error handler says.
 * @throws StreamsError `invalid-topology` for a function that is declared async.
 */
export function synchronous<A = void, B = void, C = void, Result = unknown>(
  call: (first: A, second: B, third: C) => Result,
): (first: A, second: B, third: C) => Result {
  if (call.constructor.name.startsWith('Async')) throw invalidTopology(MESSAGE)
  return (first, second, third) => refusePromise(call(first, second, third))
}

/** Returns its argument. @throws StreamsError `record-failed` for a promise. */
export function refusePromise<Result>(result: Result): Result {
  if (
    typeof result !== 'object' ||
    result === null ||
    Array.isArray(result) ||
    !('then' in result) ||
    typeof result.then !== 'function'
  )
    return result
  if (result instanceof Promise) result.catch(() => {}) // the error below says more
  throw new StreamsError('record-failed', MESSAGE)
}
