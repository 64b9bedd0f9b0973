import { refusal } from '#contract/errors'
import { allowChoice } from '#contract/types/write-plan'
import type { PartRule } from '../plan/unused-rules.ts'
import { findSuspects } from './compile-rule.ts'
import type { Draft } from './draft.ts'
import { listSpots } from './hidden-copies.ts'
import { describeSuspectedField } from './rule-warnings.ts'

/** Call it before the rules. After them, the result throws a refusal if a field that a rule may mean is still readable. */
export function watchSuspects(draft: Draft, rules: readonly PartRule[]): () => void {
  const suspects = rules.flatMap(({ action, target }) => {
    if (action === 'remove' || !('path' in target)) return []
    const part = target.type === 'field' ? ('value' as const) : ('key' as const)
    return findSuspects(draft, part, target.path).map((field) => ({ field, part, path: target.path }))
  })
  return () => {
    const spotsByPart = new Map<string, ReadonlySet<string>>()
    for (const { field, part, path } of suspects) {
      const spots =
        spotsByPart.get(part) ??
        new Set(listSpots(draft, part).map(({ place, text }) => JSON.stringify([place, text])))
      spotsByPart.set(part, spots)
      const isReadable = field.listScalars({ entersStrings: true }).some(({ storedPath, text }) => {
        const place = [part, ...storedPath].join('.')
        return !draft.hidden.has(text) && spots.has(JSON.stringify([place, text]))
      })
      if (isReadable) throw refusal(describeSuspectedField(field, part, path), [allowChoice('unchecked')])
    }
  }
}
