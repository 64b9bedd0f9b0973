/** Collects what the user must know about a translation. */
import type { Span } from '../language/ast.ts'

/** The translator goes on after a problem, so that the user sees all of them at once. */
export class FlinkReport {
  readonly problems: (Span & { readonly message: string })[] = []
  /** What to settle before the job starts. */
  readonly warnings = new Set<string>()
  /** Where the results of the engines can differ. */
  readonly differences = new Set<string>()

  /** Returns an expression to go on with. */
  refuse(message: string, { start, end }: Span): string {
    if (!this.problems.some((problem) => problem.message === message))
      this.problems.push({ message, start, end })
    return 'NULL'
  }
}
