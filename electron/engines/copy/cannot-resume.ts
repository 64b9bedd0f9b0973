import { AppError, type AppErrorCode } from '#contract/errors'

/** Returns the error of a copy that can never continue. */
export function cannotResume(code: AppErrorCode, reason: string): AppError {
  return new AppError(code, `${reason} Start a new copy.`, { detail: { remedy: 'new-copy' } })
}
