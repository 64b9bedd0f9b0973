import { KafkaError } from '#broker/protocol'
import { NodeStartError } from '#broker/server'
import { DataDirectoryError } from '#broker/system'
import { AppError } from '#contract/errors'

/** Converts errors of the supervisor to `AppError`. Other errors are rethrown. */
export async function withClusterErrors(task: () => Promise<void>): Promise<void> {
  try {
    await task()
  } catch (error) {
    if (
      error instanceof DataDirectoryError ||
      error instanceof NodeStartError ||
      error instanceof KafkaError
    ) {
      const reason = error instanceof KafkaError ? error.errorName : error.code
      throw new AppError('cluster-error', error.message, { detail: { reason }, cause: error })
    }
    throw error
  }
}
