import { Star as StarIcon } from 'lucide-react'
import type { Star } from '#contract/app/views'
import { IconButton } from '../../ui/button.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { useStars } from './use-views.ts'

/** Puts a topic or a group into the side bar, or takes it out. */
export function StarButton({ star }: { readonly star: Star }) {
  const { isStarred, toggle, error } = useStars()
  const isOn = isStarred(star)
  return (
    <>
      <IconButton
        isSmall
        label={`Star this ${star.kind}`}
        aria-pressed={isOn}
        icon={<StarIcon size={14} {...(isOn && { fill: 'var(--notice)', color: 'var(--notice)' })} />}
        onClick={() => toggle(star)}
      />
      {error !== null && (
        <span role="alert" className="muted">
          {errorMessage(error)}
        </span>
      )}
    </>
  )
}
