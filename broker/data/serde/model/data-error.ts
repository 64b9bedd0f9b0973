/** A task cannot go on until its user changes something. */
export class ConnectError extends Error {
  override name = 'ConnectException'
}

/** One record cannot be converted or transformed. `errors.tolerance=all` skips it. */
export class DataError extends ConnectError {
  override name = 'DataException'
}
