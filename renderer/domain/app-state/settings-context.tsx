import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useState } from 'react'
import { DEFAULT_SETTINGS, type Settings } from '#contract/settings'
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
  const { latest } = useLatest(openStream)
  const [unsavedChanges, setUnsavedChanges] = useState<Partial<Settings>>({})
  const settings = useMemo(
    () => ({ ...DEFAULT_SETTINGS, ...latest, ...unsavedChanges }),
    [latest, unsavedChanges],
  )
  const { mutateAsync: save } = useAction({
    run: ({ client }, change: Partial<Settings>) => client.settings.update(change),
  })
  const update = useCallback(
    async (change: Partial<Settings>) => {
      setUnsavedChanges((current) => ({ ...current, ...change }))
      try {
        await save(change)
      } finally {
        setUnsavedChanges((current) => omitSavedChanges(current, change))
      }
    },
    [save],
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

function omitSavedChanges(current: Partial<Settings>, savedChanges: Partial<Settings>): Partial<Settings> {
  return Object.fromEntries(Object.entries(current).filter(([key]) => !(key in savedChanges)))
}
