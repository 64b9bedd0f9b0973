import { useState } from 'react'
import { Button } from '../../../ui/button.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { AddPlugin } from '../java/add-plugin.tsx'
import { type Checks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

const DEBEZIUM_VERSION = '3.7.1.Final'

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
        <AddPlugin suggestion={suggestCoordinates(draft.config['connector.class'] ?? '')} onAdded={close} />
      </Dialog>
    </>
  )
}

function suggestCoordinates(className: string): string {
  if (className.startsWith('com.mongodb.')) return 'org.mongodb.kafka:mongo-kafka-connect:2.0.1'
  const database = /^io\.debezium\.connector\.(postgres|mysql|mariadb|sqlserver|oracle|mongodb)/.exec(
    className,
  )?.[1]
  return database === undefined ? '' : `io.debezium:debezium-connector-${database}:${DEBEZIUM_VERSION}`
}
