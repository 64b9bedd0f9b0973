import { ListChecks } from 'lucide-react'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { Tooltip } from '../../ui/tooltip.tsx'

/** The title bar button that opens the panel of staged changes. It is hidden if no changes are staged. */
export function ChangesButton() {
  const { changes, isOpen, setOpen } = useStagedChanges()
  if (changes.length === 0) return null
  return (
    <Tooltip label="Staged changes" shortcut="mod+shift+p">
      <button type="button" className="title-button" aria-pressed={isOpen} onClick={() => setOpen(!isOpen)}>
        <ListChecks size={14} aria-hidden="true" />
        {changes.length} staged
      </button>
    </Tooltip>
  )
}
