import { PopoverButton } from '../../../ui/popover-button.tsx'

/** Says why the history lacks the time before Loupe looked. */
export function PastProblemLink({ problem }: { readonly problem: string }) {
  return (
    <PopoverButton label="Earlier history" panelLabel="Earlier history" width={360} isQuiet>
      {() => (
        <p className="history-past-problem">
          Kafka keeps the recent commits and members of each group, and Loupe can show up to 24 hours of them.{' '}
          {problem}
        </p>
      )}
    </PopoverButton>
  )
}
