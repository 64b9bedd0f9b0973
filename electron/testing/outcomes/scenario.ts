/** What the proof of outcomes knows about one mutation, and the ways to make it as the UI and the command do. */
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toReviewedChange } from '#logic/changes/change-batches'
import type { Area, Facts, Witness } from './witness.ts'

/** What Loupe has told the user. */
export type Report = 'applied' | 'not-applied' | 'partial' | 'unknown'

export interface Case {
  readonly app: AppClient
  readonly connectionId: ConnectionId
  /** The source of a mirror, and the cluster of the services as its target. Both are beside the link. */
  readonly mirror: {
    readonly ids: Readonly<Record<'sourceId' | 'targetId', ConnectionId>>
    readonly bootstrap: string
    readonly schemaRegistry: string
  }
  readonly witness: Witness
  /** Returns the full name of an object of the case. */
  readonly name: (shortName: string) => string
}

export type Action = (testCase: Case) => Promise<unknown>
/** Reads the plan, and returns the function that applies it. */
export type Plan = (testCase: Case) => Promise<() => Promise<Report>>

export interface Scenario {
  readonly area: Area
  readonly arrange?: Action
  readonly plan: Plan
  /** Further facts, which not every case can read. */
  readonly read?: (testCase: Case) => Promise<Facts>
  /**
   * The facts after the change, by the start of their paths. Null means none, and `*` any. No other fact may change.
   */
  readonly effect: Readonly<Record<string, string | null>>
  /** The facts that a change also touches between its requests. They may differ if it is applied only in part. */
  readonly betweenSteps?: readonly string[]
  /** What another client can do to the object. */
  readonly interferences: readonly Action[]
  /**
   * Until when the change is bound to the object that the plan saw. Default: until it is applied. `request` means that
   * Kafka checks the id, and `never` that there is no plan that depends on the object.
   */
  readonly binding?: 'request' | 'never'
  /** `if-read` means that the undo needs a reading after the change, and is not offered without it. */
  readonly hasUndo?: true | 'if-read'
  /** True if the cluster does not show whether this change was made. */
  readonly isUnreadable?: true
  /** True if it consists of changes with their own entries and undos. Then only the report tells of the whole. */
  readonly isComposite?: true
}

/** Previews a change and applies what the preview has shown. */
export function planChange(toChange: (name: Case['name']) => ClusterChange, isUndo = false): Plan {
  return async ({ app, connectionId, name }) => {
    const change = toChange(name)
    const [preview] = await app.changes.preview({ connectionId, changes: [change] })
    // Nobody overrides a conflict here.
    const changes = [{ ...toReviewedChange(change, preview), overriddenConflict: undefined }]
    return () => report(app.changes.apply({ connectionId, changes, isUndo }), ([result]) => result?.error)
  }
}

/** Returns what a call says about its change. `findProblem` returns the text of a problem in its result. */
export async function report<Result>(
  call: Promise<Result>,
  findProblem: (result: Result) => string | null | undefined = () => null,
): Promise<Report> {
  try {
    return toReport(findProblem(await call) ?? null)
  } catch (error) {
    if (!(error instanceof AppError) || error.code === 'internal') throw error
    return error.code === 'outcome-unknown' ? 'unknown' : toReport(error.message)
  }
}

/** Judges a text as a user would, so that the words are checked too. */
export function toReport(problem: string | null): Report {
  if (problem === null) return 'applied'
  if (/is unknown|may have been written|may be skipped/.test(problem)) return 'unknown'
  return /only in part|partitions failed/.test(problem) ? 'partial' : 'not-applied'
}
