import type { Choice } from '#contract/errors'
import { type CopySpec, TopicTarget } from '#contract/kafka/copy'
import { withAllowance } from '#contract/types/write-plan'

/** Returns the allowances and the target of a copy after a choice of a refusal. Returns null if the choice concerns its source. */
export function applyWriteChoice<Target extends Pick<TopicTarget, 'ignoreRules'>>(
  { allow, target }: { readonly allow?: CopySpec['allow']; readonly target: Target },
  choice: Choice,
): { readonly allow: CopySpec['allow']; readonly target: Target } | null {
  const { option, value } = choice
  if (option === 'allow') return { allow: withAllowance(allow, choice), target }
  if (option === 'ignoreRule')
    return { allow, target: { ...target, ignoreRules: [...(target.ignoreRules ?? []), String(value)] } }
  if (!(option in TopicTarget.shape)) return null
  return { allow, target: { ...target, [option]: value } }
}
