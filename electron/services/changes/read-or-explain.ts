import { describeError } from '#broker/base/logger'
import { toAppError } from '../cluster-access.ts'

/**
 * Returns the result of `reading`, or its error as a message, so that one failed read does not block the other changes.
 */
export async function readOrExplain<Values extends object>(
  activity: string,
  reading: Promise<Values>,
  signal: AbortSignal,
): Promise<Values | string> {
  try {
    return await reading
  } catch (error) {
    if (signal.aborted) throw error
    return describeError(toAppError(error, activity))
  }
}
