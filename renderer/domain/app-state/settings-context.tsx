import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useState } from 'react'
import { DEFAULT_SETTINGS, type Settings } from '#contract/app/settings'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { densityStore } from '../../ui/density.ts'

export interface SettingsControl {
  readonly settings: Settings
  /** False until the settings are loaded. Until then, the settings have default values. */
  readonly isLoaded: boolean
  /** Applies the change immediately and saves it. */
  readonly update: (change: Partial<Settings>) => Promise<void>
}

const SettingsContext = createContext<SettingsControl>({
  settings: DEFAULT_SETTINGS,
  isLoaded: false,
  update: () => Promise.resolve(),
})

export function SettingsProvider({ children }: { readonly children: ReactNode }) {
  const openStream = useContractStream('settings.watch', {})
  const { latest, refresh } = useLatest(openStream)
  // The stream can be behind the response to a save, so the response applies until the stream's next item.
  const [stored, setStored] = useState({ streamItem: latest, settings: latest })
  if (stored.streamItem !== latest) setStored({ streamItem: latest, settings: latest })
  const [unsavedChanges, setUnsavedChanges] = useState<Partial<Settings>>({})
  const settings = useMemo(
    () => ({ ...DEFAULT_SETTINGS, ...stored.settings, ...unsavedChanges }),
    [stored.settings, unsavedChanges],
  )
  const { mutateAsync: save } = useAction({
    run: ({ client }, change: Partial<Settings>) => client.settings.update(change),
  })
  const update = useCallback(
    async (change: Partial<Settings>) => {
      setUnsavedChanges((current) => ({ ...current, ...change }))
      try {
        const savedSettings = await save(change)
        setStored((current) => ({ ...current, settings: savedSettings }))
        refresh() // a delayed response can also be behind the stream
      } finally {
        setUnsavedChanges((current) => omitSavedChanges(current, change))
      }
    },
    [save, refresh],
  )
  useEffect(() => {
    densityStore.set(settings.density)
    document.documentElement.dataset['density'] = settings.density
  }, [settings.density])
  const value = useMemo(
    () => ({ settings, isLoaded: latest !== undefined, update }),
    [settings, latest, update],
  )
  return <SettingsContext value={value}>{children}</SettingsContext>
}

export function useSettings(): SettingsControl {
  return useContext(SettingsContext)
}

/** Keeps a later change of the same setting, which is still being saved. */
function omitSavedChanges(current: Partial<Settings>, savedChanges: Partial<Settings>): Partial<Settings> {
  const savedValues = new Map(Object.entries(savedChanges))
  return Object.fromEntries(Object.entries(current).filter(([key, value]) => savedValues.get(key) !== value))
}
