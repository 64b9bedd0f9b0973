import { Maximize2, Minimize2, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { createStore, useStore } from '../../../lib/create-store.ts'
import { cx } from '../../../lib/cx.ts'
import { asBoolean, readStored, writeStored } from '../../../lib/local-store.ts'
import { IconButton } from '../../../ui/button.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'

const isWholePageStore = createStore(readStored('produce.wholePage', asBoolean) ?? false)

/** Puts the Produce panel beside the records, at the width of the inspector, or in their place. */
export function ProduceBeside({ main, side }: { readonly main: ReactNode; readonly side: ReactNode | null }) {
  const isWholePage = useStore(isWholePageStore) && side !== null
  return (
    <div className={cx('produce-beside fill-column', isWholePage && 'produce-beside--whole')}>
      <SplitPane
        storageKey="inspector.share"
        label="Resize the Produce panel"
        unit="%"
        initialSize={50}
        minSize={25}
        maxSize={70}
        main={main}
        side={side}
      />
    </div>
  )
}

export function showRecordsBeside(): void {
  setWholePage(false)
}

function setWholePage(isWholePage: boolean): void {
  isWholePageStore.set(isWholePage)
  writeStored('produce.wholePage', isWholePage)
}

/** The buttons in the corner of the panel. */
export function PanelButtons({ onClose }: { readonly onClose: () => void }) {
  const isWholePage = useStore(isWholePageStore)
  return (
    <span className="produce-corner">
      <IconButton
        isSmall
        label={isWholePage ? 'Show the list too' : 'Use the whole page'}
        icon={isWholePage ? <Minimize2 size={13} /> : <Maximize2 size={13} />}
        onClick={() => setWholePage(!isWholePage)}
      />
      <IconButton isSmall label="Close" icon={<X size={14} />} onClick={onClose} />
    </span>
  )
}
