import { type CopySpec, TopicTarget } from '../../copy.ts'
import type { Choice } from '../../errors.ts'
import { withAllowance } from '../../write-plan.ts'

/** Returns the allowances and the target of a copy after a choice of a refusal. Returns null if the choice concerns its source. */
export function applyWriteChoice<Target extends object>(
  { allow, target }: { readonly allow?: CopySpec['allow']; readonly target: Target },
  choice: Choice,
): { readonly allow: CopySpec['allow']; readonly target: Target } | null {
  const { option, value } = choice
  if (option === 'allow') return { allow: withAllowance(allow, choice), target }
  if (!(option in TopicTarget.shape)) return null
  return { allow, target: { ...target, [option]: value } }
}
