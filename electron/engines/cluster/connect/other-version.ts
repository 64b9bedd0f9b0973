import { AppError } from '#contract/errors'

/** For an answer of a route under `/loupe` that has another form than expected. Only the same version agrees on these routes. */
export function otherVersionError(server: string, cause: unknown): AppError {
  const message = `${server} belongs to another version of Loupe. Restart it with this version.`
  return new AppError('unsupported', message, { cause })
}
