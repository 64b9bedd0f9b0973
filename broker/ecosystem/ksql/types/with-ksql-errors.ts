import { describeError } from '../../../base/index.ts'
import { KsqlError } from './ksql-error.ts'

/** Wraps a function of `serde/`, which has errors of its own. */
export function withKsqlErrors<Input, Result>(work: (input: Input) => Result): (input: Input) => Result {
  return (input) => {
    try {
      return work(input)
    } catch (cause) {
      throw cause instanceof KsqlError ? cause : new KsqlError(describeError(cause), undefined, { cause })
    }
  }
}
