/**
 * The areas of the window whose content comes from the current page: the inspector, and the text at the left of the
 * status bar. The shell provides the elements, and pages render into them with React portals.
 */
import { useMediaQuery } from '@mantine/hooks'
import { type ReactNode, useEffect } from 'react'
import { createPortal } from 'react-dom'
import { createStore, useStore } from '../../lib/create-store.ts'
import { asBoolean, readStored, writeStored } from '../../lib/local-store.ts'

const inspectorElement = createStore<HTMLElement | null>(null)
const statusElement = createStore<HTMLElement | null>(null)
const mountedInspectorCount = createStore(0)
const isInspectorOpenStore = createStore(readStored('inspector.open', asBoolean) ?? false)

/** Renders content into the inspector. The content is visible only while the inspector is open. */
export function Inspector({ title, children }: { readonly title: ReactNode; readonly children: ReactNode }) {
  const element = useStore(inspectorElement)
  useEffect(() => {
    mountedInspectorCount.update((count) => count + 1)
    return () => mountedInspectorCount.update((count) => count - 1)
  }, [])
  return element === null
    ? null
    : createPortal(
        <>
          <InspectorTitle>{title}</InspectorTitle>
          {children}
        </>,
        element,
      )
}

function InspectorTitle({ children }: { readonly children: ReactNode }) {
  return <h2 className="inspector-title">{children}</h2>
}

export interface InspectorControl {
  readonly isOpen: boolean
  /** True if the current page has content for the inspector. */
  readonly hasPageContent: boolean
  readonly setOpen: (isOpen: boolean) => void
  readonly toggle: () => void
}

export function useInspector(): InspectorControl {
  const isOpen = useStore(isInspectorOpenStore)
  const hasPageContent = useStore(mountedInspectorCount) > 0
  return {
    isOpen,
    hasPageContent,
    setOpen: setInspectorOpen,
    toggle: () => setInspectorOpen(!isInspectorOpenStore.get()),
  }
}

export function setInspectorOpen(isOpen: boolean): void {
  isInspectorOpenStore.set(isOpen)
  writeStored('inspector.open', isOpen)
}

/** Returns true if the window is narrower than 1440 px. The inspector is then below the page, or in an `InspectorBeside`. */
export function useIsInspectorBelow(): boolean {
  return !useMediaQuery('(min-width: 1440px)', undefined, { getInitialValueInEffect: false })
}

/**
 * Renders its children into the left part of the status bar. Pages use it for the number of listed rows and the age of
 * the data.
 */
export function StatusBarText({ children }: { readonly children: ReactNode }) {
  const element = useStore(statusElement)
  return element === null ? null : createPortal(children, element)
}

/** The app shell uses these ref callbacks to register the portal targets. */
export const slotRefs = {
  inspector: (element: HTMLElement | null) => {
    inspectorElement.set(element)
    // When the panel moves, the new one can appear before the old one is removed.
    return () => inspectorElement.update((current) => (current === element ? null : current))
  },
  status: (element: HTMLElement | null) => statusElement.set(element),
} as const
