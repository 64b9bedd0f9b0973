/**
 * Assertions detect bugs in Loupe. They are always on. A failure crashes the worker; the supervisor reports
 * it and restarts the node. Never assert a condition that a user, another node or a disk can violate.
 */

/** A violated invariant: a bug in Loupe, never the result of invalid input. */
export class AssertionError extends Error {
  readonly fields: Readonly<Record<string, unknown>>

  constructor(message: string, fields: Readonly<Record<string, unknown>> = {}) {
    super(Object.keys(fields).length === 0 ? message : `${message} ${JSON.stringify(fields, bigintToString)}`)
    this.name = 'AssertionError'
    this.fields = fields
  }
}

/**
 * Throws `AssertionError` unless `condition` is true. Use a constant string for `message`, and pass variable values in
 * `fields`.
 */
export function assert(
  condition: boolean,
  message: string,
  fields?: Readonly<Record<string, unknown>>,
): asserts condition {
  if (!condition) throw new AssertionError(message, fields)
}

/** Exhaustiveness check for the `default` case of a `switch`: the code compiles only if every case is handled. */
export function assertNever(value: never, message = 'unexpected case'): never {
  throw new AssertionError(message, { value })
}

/** Throws `AssertionError`. Call it in code that must never be reached. */
export function unreachable(message: string, fields?: Readonly<Record<string, unknown>>): never {
  throw new AssertionError(message, fields)
}

/** Converts bigints to strings, because JSON does not support bigints. */
function bigintToString(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value
}
