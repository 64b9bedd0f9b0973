import { describeError } from '#broker/base'
import { toAppError } from '../../engines/cluster/index.ts'

/**
 * Awaits a read request and returns its result. If the request fails, returns the error message instead of throwing, so
 * that the other changes can still be previewed or applied.
 */
export async function resultOrErrorMessage<Values extends object>(
  operationName: string,
  readRequest: Promise<Values>,
  signal: AbortSignal,
): Promise<Values | string> {
  try {
    return await readRequest
  } catch (error) {
    if (signal.aborted) throw error
    return describeError(toAppError(error, operationName))
  }
}

/** Returns the message for the error of one item of a request, or null. */
export function toErrorMessage(operationName: string, error: Error | null | undefined): string | null {
  return error ? describeError(toAppError(error, operationName)) : null
}
