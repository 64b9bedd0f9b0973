/** Tells a converter what a payload contains and Connect's data model cannot hold. */

/** `field` is the name of the field, without its parents. */
export interface ReadLoss {
  readonly kind: 'undeclared' | 'fraction' | 'unsigned'
  readonly field: string
}

/** Reading is synchronous, so the readers of all formats and depths report to one place. */
let losses: ReadLoss[] | null = null

/** Runs a reader, and returns its result with its losses. */
export function observeLosses<Result>(read: () => Result): { result: Result; losses: readonly ReadLoss[] } {
  const own: ReadLoss[] = []
  losses = own
  try {
    return { result: read(), losses: own }
  } finally {
    losses = null
  }
}

/** Has no effect outside `observeLosses`. */
export function reportLoss(kind: ReadLoss['kind'], field: string): void {
  losses?.push({ kind, field })
}
