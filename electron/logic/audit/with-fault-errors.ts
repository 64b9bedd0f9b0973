import { FaultError } from '#broker/model'
import { AppError } from '#contract/errors'

/** Converts a `FaultError` to `AppError`. Other errors are rethrown. */
export async function withFaultErrors<Result>(task: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await task()
  } catch (error) {
    throw error instanceof FaultError ? new AppError(error.code, error.message, { cause: error }) : error
  }
}
