import { describeError } from '#broker/base/logger'
import { toAppError } from '../cluster-access.ts'

/** Returns the current values, or the reason why they cannot be read. The other changes of a plan stay usable. */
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
