import { MiddleTruncatedText } from '../../ui/middle-truncated-text.tsx'
import './groups.css'

/**
 * The number of trailing characters that stay visible when a name is shortened. Member names often differ only at the
 * end, for example `billing-1` and `billing-2`.
 */
const TAIL_LENGTH = 5

/** The name of a member. */
export function MemberName({ name, title = name }: { readonly name: string; readonly title?: string }) {
  return (
    <span className="member-name mono" title={title}>
      <MiddleTruncatedText text={name} tailLength={TAIL_LENGTH} />
    </span>
  )
}
