import { DataDirectoryError, KafkaError, NodeStartError } from '#broker'
import { AppError } from '#contract/errors'

/** Converts errors of the supervisor to `AppError`. Other errors are rethrown. */
export async function withClusterErrors(task: () => Promise<void>): Promise<void> {
  try {
    await task()
  } catch (error) {
    if (error instanceof DataDirectoryError || error instanceof NodeStartError) {
      throw new AppError('cluster-error', error.message, { detail: { reason: error.code }, cause: error })
    }
    if (error instanceof KafkaError) {
      throw new AppError('cluster-error', error.message, {
        detail: { reason: error.errorName },
        cause: error,
      })
    }
    throw error
  }
}
