import type { ConnectorConfig } from '#contract/kafka/connect'
import { listChangedSettings } from '#logic/connect/connector-secrets'

/** Applies the edits that lead from `base` to `draft` to the current config, which another client can have changed. */
export function mergeDraft({ base, draft, current }: Record<'base' | 'draft' | 'current', ConnectorConfig>) {
  const editedNames = listChangedSettings(base, draft)
  const config: ConnectorConfig = Object.fromEntries(
    Object.keys({ ...draft, ...current }).flatMap((name) => {
      const value = (editedNames.includes(name) ? draft : current)[name]
      return value === undefined ? [] : [[name, value]]
    }),
  )
  return {
    config,
    foreignNames: listChangedSettings(base, current).filter((name) => current[name] !== draft[name]),
  }
}
