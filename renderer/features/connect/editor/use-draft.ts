/** The config that the user edits. The form and the JSON text are one document. It survives a restart. */

import { useRef, useState } from 'react'
import { z } from 'zod'
import { ConnectorConfig } from '#contract/kafka/connect'
import { maskSecrets, withSettings } from '#logic/connect/connector-secrets'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { useConnectCluster } from '../connect-cluster.ts'
import { formatConfig, parseConfig } from './config-text.ts'

const NO_CONFIG: ConnectorConfig = {}

/** Version 1 is a bare config. */
const StoredDraft = z.union([
  z.object({ version: z.literal(2), config: ConnectorConfig, base: ConnectorConfig.nullable() }),
  ConnectorConfig.transform((config) => ({ config, base: null })),
])

export type Draft = ReturnType<typeof useDraft>

/** `connector` is empty for a new one. Until the first edit, the draft follows `current`. */
export function useDraft(connector: string, current: ConnectorConfig | undefined) {
  const { connectionId, connectUrl = '' } = useConnectCluster()
  const key = `connector-draft.${connectionId}/${connectUrl}/${connector}`
  const [edit, setEdit] = useState(() => {
    const stored = readStored(key, (value) => StoredDraft.safeParse(value).data ?? null)
    return (
      stored && {
        config: stored.config,
        base: stored.base,
        text: formatConfig(stored.config),
        problem: null as string | null,
      }
    ) // the cast only widens the type
  })
  const config = edit?.config ?? current ?? NO_CONFIG
  const base = edit === null ? (current ?? null) : edit.base
  /** The text of the latest key, unless another change has followed it. */
  const typedText = useRef<string | null>(null)
  const update = (next: ConnectorConfig, text = formatConfig(next)) => {
    typedText.current = null
    setEdit({ config: next, base, text, problem: null })
    writeStored(key, { version: 2, config: maskSecrets(next), base: base && maskSecrets(base) })
  }
  return {
    /** The last valid state of the text. */
    config,
    /** The config at the first edit. Null for a new connector, and in a draft of version 1. */
    base,
    text: edit?.text ?? formatConfig(config),
    /** Why the text is not a config. */
    problem: edit?.problem ?? null,
    isEdited: edit !== null,
    /** True if the user has typed since this render, so that a change that is based on it would drop the keys. */
    isOvertaken: () => typedText.current !== null && typedText.current !== edit?.text,
    setConfig: (next: ConnectorConfig) => update(next),
    /** An empty value removes a setting, except the name. */
    setSettings: (settings: ConnectorConfig) => update(withSettings(config, settings)),
    setText: (text: string) => {
      const result = parseConfig(text)
      if (typeof result === 'string') setEdit({ config, base, text, problem: result })
      else update(result, text)
      typedText.current = text
    },
    discard: () => {
      typedText.current = null
      setEdit(null)
      writeStored(key, undefined)
    },
  }
}
