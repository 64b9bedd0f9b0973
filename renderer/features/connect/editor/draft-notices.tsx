import { useState } from 'react'
import { ADD_PLUGIN_PHRASES } from '#broker/model'
import { suggestPlugin } from '#logic/connect/tested-plugins'
import { Button } from '../../../ui/button.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { AddDialog, AddPlugin } from '../java/add-plugin.tsx'
import { type Checks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

interface Offer {
  readonly settings: Draft['config']
  readonly plugins: readonly string[]
}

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
  const [pending, setPending] = useState<Offer | null>(null)
  const accept = (offer: Offer) => {
    setPending(offer.plugins.length > 0 ? offer : null)
    if (offer.plugins.length === 0) draft.setSettings(offer.settings)
  }
  const pluginAdvice = Object.values(ADD_PLUGIN_PHRASES).find((phrase) => problem?.includes(phrase))
  const close = () => setIsAdding(false)
  return (
    <>
      {problem && (
        <Notice role="status">
          <span className="fill">
            {pluginAdvice === undefined ? problem : problem.split(pluginAdvice)[0]}
          </span>
          {pluginAdvice !== undefined && (
            <Button isSmall onClick={() => setIsAdding(true)}>
              Add a Java plugin
            </Button>
          )}
        </Notice>
      )}
      <div className="connector-warnings">
        {checks.validation.data?.offers.map(({ label, reason, settings, plugins = [] }) => (
          <Notice key={`${label} ${reason}`}>
            <span className="fill">{reason}</span>
            <Button
              isSmall
              isBusy={!checks.isCurrent}
              disabledReason={draft.problem}
              onClick={() => accept({ settings, plugins })}
            >
              {label}
            </Button>
          </Notice>
        ))}
      </div>
      {pending?.plugins[0] !== undefined && (
        <AddDialog
          key={pending.plugins[0]}
          source={pending.plugins[0]}
          onClose={(isAdded) =>
            isAdded ? accept({ ...pending, plugins: pending.plugins.slice(1) }) : setPending(null)
          }
        />
      )}
      <Dialog name="connect/choose-the-plugin" isOpen={isAdding} title="Choose the plugin" onClose={close}>
        <AddPlugin suggestion={suggestPlugin(draft.config['connector.class'] ?? '')} onAdded={close} />
      </Dialog>
    </>
  )
}
