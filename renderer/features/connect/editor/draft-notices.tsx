import { useState } from 'react'
import { suggestPlugin } from '#contract/logic/tested-plugins'
import { Button } from '../../../ui/button.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { AddPlugin } from '../java/add-plugin.tsx'
import { type Checks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

/** What is wrong with the config as a whole, and the ways out. */
export function DraftNotices({
  draft,
  checks,
  problem,
}: {
  readonly draft: Draft
  readonly checks: Checks
  readonly problem: string | null | undefined
}) {
  const [isAdding, setIsAdding] = useState(false)
  const close = () => setIsAdding(false)
  return (
    <>
      {problem && (
        <Notice role="status">
          <span className="fill">
            {problem.replace(/ A Java plugin can add it.*| Add its plugin under.*/, '')}
          </span>
          {problem.includes('Java plugin') && (
            <Button isSmall onClick={() => setIsAdding(true)}>
              Add a Java plugin
            </Button>
          )}
        </Notice>
      )}
      {checks.validation.data?.offers.map(({ label, reason, settings }) => (
        <Notice key={label}>
          <span className="fill">{reason}</span>
          <Button
            isSmall
            isBusy={!checks.isCurrent}
            disabledReason={draft.problem}
            onClick={() => draft.setSettings(settings)}
          >
            {label}
          </Button>
        </Notice>
      ))}
      <Dialog isOpen={isAdding} title="Choose the plugin" onClose={close}>
        <AddPlugin suggestion={suggestPlugin(draft.config['connector.class'] ?? '')} onAdded={close} />
      </Dialog>
    </>
  )
}
