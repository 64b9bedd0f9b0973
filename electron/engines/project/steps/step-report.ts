/** Collects why the commands of one service have not had their plain effect. No sentence contains a password. */
import { type Answer, UNKNOWN } from '../shell/shell.ts'

export class StepReport {
  readonly sentences = new Set<string>()
  /** The cause by the description of each thing that is in doubt. Topics are described later, when their fate is known. */
  readonly doubts = { topics: new Map<string, string>(), others: new Map<string, string>() }
  /** True if a command sets something up, or may do so. */
  isSetup = false
  /** The things for which a command has failed, by the cause. */
  readonly #failures = new Map<string, Set<string>>()

  /** Notes that a command for `thing`, such as `the topic "a"`, fails. Returns its exit code. */
  fail(thing: string, cause: string): Answer {
    this.#failures.set(cause, (this.#failures.get(cause) ?? new Set<string>()).add(thing))
    return { code: 1 }
  }

  /** `topics` are those that exist in the end. */
  describe(topics: ReadonlyMap<string, unknown>): string[] {
    const doubts = [
      ...[...this.doubts.topics].map(([name, cause]) => ({
        cause,
        thing: `the topic ${name}${topics.has(name) ? '' : ' (not created)'}`,
      })),
      ...[...this.doubts.others].map(([thing, cause]) => ({ cause, thing })),
    ]
    return [
      ...[...this.#failures].map(
        ([cause, things]) =>
          `${things.size > 1 ? 'Each' : 'A'} command for ${[...things].join(', ')} fails: ${cause.replace(/\.$/, '')}.`,
      ),
      ...this.sentences,
      ...[...Map.groupBy(doubts, ({ cause }) => cause)].map(
        ([cause, items]) => `Doubtful, because of ${cause}: ${items.map(({ thing }) => thing).join(', ')}.`,
      ),
    ].map((sentence) => sentence.replaceAll(UNKNOWN, '…'))
  }
}
