import { Maximize2, Minimize2, X } from 'lucide-react'
import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import { createStore, useStore } from '../../lib/create-store.ts'
import { cx } from '../../lib/cx.ts'
import { isLetterKey, isTyping } from '../../lib/keys.ts'
import { asBoolean, readStored, writeStored } from '../../lib/local-store.ts'
import { IconButton } from '../button.tsx'
import { slotRefs, useInspector } from './slots.tsx'
import { SplitPane } from './split-pane.tsx'

const isPlacedByPage = createStore(false)
const isWholePageStore = createStore(readStored('inspector.wholePage', asBoolean) ?? false)

function toggleWholePage(): void {
  isWholePageStore.update((isWholePage) => !isWholePage)
  writeStored('inspector.wholePage', isWholePageStore.get())
}

/** True if the shell has to show the inspector. */
export function useIsInspectorInShell(): boolean {
  const { isOpen, hasPageContent } = useInspector()
  return !useStore(isPlacedByPage) && isOpen && hasPageContent
}

/**
 * Puts the inspector beside a table, in half of its width. The key F lays it over the table, which keeps its rows and
 * its focus, so that the arrow keys still move through them.
 */
export function InspectorBeside({ children }: { readonly children: ReactNode }) {
  const { isOpen, hasPageContent } = useInspector()
  const isShown = isOpen && hasPageContent
  const isWholePage = useStore(isWholePageStore) && isShown
  const area = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    isPlacedByPage.set(true)
    return () => isPlacedByPage.set(false)
  }, [])
  useEffect(() => {
    if (!isShown) return
    const onKeyDown = (event: KeyboardEvent) => {
      const grid = area.current?.querySelector<HTMLElement>('[role="grid"]')
      const isHere =
        event.target === document.body ||
        (event.target instanceof Node && area.current?.contains(event.target))
      const isModified = event.ctrlKey || event.metaKey || event.altKey
      if (!isHere || isModified || event.defaultPrevented || isTyping(event)) return
      if (isLetterKey(event, 'f')) toggleWholePage()
      else if (
        isWholePage &&
        event.target !== grid &&
        (event.key === 'ArrowDown' || event.key === 'ArrowUp')
      ) {
        grid?.focus()
        grid?.dispatchEvent(new KeyboardEvent('keydown', { key: event.key, bubbles: true, cancelable: true }))
      } else return
      event.preventDefault()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [isShown, isWholePage])
  return (
    <div ref={area} className={cx('inspector-beside fill-column', isWholePage && 'inspector-beside--whole')}>
      <SplitPane
        storageKey="inspector.share"
        label="Resize inspector"
        unit="%"
        initialSize={50}
        minSize={25}
        maxSize={70}
        main={children}
        side={
          isShown ? (
            <InspectorPanel>
              <IconButton
                isSmall
                label={isWholePage ? 'Show the list too' : 'Use the whole page'}
                shortcut="F"
                icon={isWholePage ? <Minimize2 size={13} /> : <Maximize2 size={13} />}
                onClick={toggleWholePage}
              />
            </InspectorPanel>
          ) : null
        }
      />
    </div>
  )
}

/**
 * The side panel that shows details of the selected row. The current page fills the panel by rendering an `Inspector`.
 * The children are further buttons in its corner.
 */
export function InspectorPanel({ children }: { readonly children?: ReactNode }) {
  const { setOpen } = useInspector()
  return (
    <aside className="inspector" aria-label="Inspector">
      <div className="inspector-content" ref={slotRefs.inspector} />
      <div className="inspector-close">
        {children}
        <IconButton
          isSmall
          label="Close inspector"
          shortcut="Esc"
          icon={<X size={14} />}
          onClick={() => setOpen(false)}
        />
      </div>
    </aside>
  )
}
