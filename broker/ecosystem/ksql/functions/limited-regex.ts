import { describeError } from '../../../base/index.ts'
import { JavaRegex } from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { createLimitedRunner } from './limited-runner.ts'

/** A search that may need more steps runs under the time limit, which costs too much for every search. */
const MAX_UNLIMITED_STEPS = 1e8

/** Runs a search of the text. @throws KsqlError after the time limit. */
export type LimitedRegex = <Result>(text: string, search: (regex: JavaRegex) => Result) => Result

/** @throws KsqlError. */
export function compileLimitedRegex(pattern: string): LimitedRegex {
  const name = `The pattern ${pattern.slice(0, 60)}`
  let regex: JavaRegex
  try {
    regex = new JavaRegex(pattern)
  } catch (cause) {
    throw new KsqlError(`${name} is invalid: ${describeError(cause)}.`, undefined, { cause })
  }
  const maxLength = regex.maxLengthFor(MAX_UNLIMITED_STEPS)
  const runLimited = createLimitedRunner(name)
  return (text, search) => (text.length < maxLength ? search(regex) : runLimited(() => search(regex)))
}
