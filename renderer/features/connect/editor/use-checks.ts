/** Stores typed passwords, and asks the worker about a draft. */

import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { type ConfigFix, type ConnectorConfig } from '#contract/kafka/connect'
import { listChangedSettings, listSecrets } from '#logic/connect/connector-secrets'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { untilWorkerExists, useConnectCluster } from '../connect-cluster.ts'
import type { Draft } from './use-draft.ts'

const CHECK_DELAY_MS = 300

export type Checks = ReturnType<typeof useChecks>

export function useChecks(draft: Draft, isNew: boolean) {
  const client = useClient()
  const cluster = useConnectCluster()
  const { config } = draft
  /** A config from the catalogue has only a name and a class. */
  const [startConfig] = useState(config)
  const latestDraft = useRef(draft)
  const [checkedConfig, setCheckedConfig] = useState(config)
  // A check logs in to the database, so it waits until a password is complete and stored.
  const [passwordNames, setPasswordNames] = useState<readonly string[]>([])
  const hasTypedSecret = listSecrets(config, new Set(passwordNames)).length > 0
  useEffect(() => {
    latestDraft.current = draft
  })
  useEffect(() => {
    const timer = hasTypedSecret ? undefined : setTimeout(() => setCheckedConfig(config), CHECK_DELAY_MS)
    return () => clearTimeout(timer)
  }, [config, hasTypedSecret])
  const secrets = useAction({
    run: async ({ client }) => {
      const stored = await client.connect.storeSecrets({ connectionId: cluster.connectionId, config })
      const { config: latest, isEdited, problem, setSettings, isOvertaken } = latestDraft.current
      const names = listChangedSettings(config, stored).filter((name) => latest[name] === config[name])
      if (isEdited && problem === null && !isOvertaken())
        setSettings(Object.fromEntries(names.map((name) => [name, stored[name] ?? ''])))
    },
  })
  const input = { ...cluster, config: checkedConfig, completes: isNew }
  const options = {
    placeholderData: keepPreviousData,
    retry: false,
    refetchOnWindowFocus: false,
    gcTime: 0,
    refetchInterval: untilWorkerExists,
  }
  const validation = useQuery({ ...contractQuery(client, 'connect.validate', input), ...options })
  const preview = useQuery({ ...contractQuery(client, 'connect.preview', input), ...options })
  const isCurrent = listChangedSettings(config, checkedConfig).length === 0 && !validation.isFetching
  const { records = [], suggestion = null } = (preview.isPlaceholderData ? undefined : preview.data) ?? {}
  useMatchingConverters(
    draft,
    isNew && listChangedSettings(config, checkedConfig).length === 0 ? suggestion : null,
  )
  const { revealedName, hasRevealed, reveal } = useReveal()
  const allSettings = validation.data?.settings ?? []
  const declaredPasswords = allSettings.flatMap(({ name, type }) => (type === 'PASSWORD' ? name : []))
  if (declaredPasswords.join() !== passwordNames.join()) setPasswordNames(declaredPasswords)
  // An error must not outlive its value, and a new form must not start red.
  const hasError = (name: string) =>
    isCurrent && (hasRevealed || !isNew || Boolean(config[name]) || Object.keys(startConfig).length > 2)
  return {
    revealedName,
    reveal,
    settings: allSettings.map((setting) => (hasError(setting.name) ? setting : { ...setting, errors: [] })),
    invalidNames: allSettings.flatMap(({ name, errors }) => (errors.length > 0 ? name : [])),
    /** The records of a sink's preview, if the converters fit all of them. */
    decodedCount:
      suggestion === null &&
      records.every(([first, second]) => first?.label.startsWith('offset') && second?.outcome === 'passed')
        ? records.length
        : 0,
    checkedConfig,
    validation,
    preview,
    isCurrent,
    error: secrets.error ?? validation.error,
    storeSecrets: () => hasTypedSecret && secrets.mutate(),
  }
}

/** Chooses the converters once for each choice of topics, unless the user has set one. */
function useMatchingConverters(
  { config, problem, setSettings, isOvertaken }: Draft,
  suggestion: ConfigFix | null,
): void {
  const chosen = useRef<{ topics: string | undefined; settings: ConnectorConfig }>({
    topics: undefined,
    settings: {},
  })
  useEffect(() => {
    if (isOvertaken()) return
    const topics = config['topics'] ?? config['topics.regex']
    const { settings } = chosen.current
    const isUsersChoice = Object.keys(config).some(
      (name) =>
        /^(key|value)\.converter/.test(name) &&
        !name.endsWith('.replace.null.with.default') &&
        config[name] !== settings[name],
    )
    if (suggestion === null || problem !== null || isUsersChoice || topics === chosen.current.topics) return
    const outdated = Object.keys(settings).filter(
      (name) => name.replace('.schemas.enable', '') in suggestion.settings,
    )
    chosen.current = { topics, settings: { ...settings, ...suggestion.settings } }
    setSettings({ ...Object.fromEntries(outdated.map((name) => [name, ''])), ...suggestion.settings })
  })
}

/** Opens the fold of a setting, and focuses its field. */
function useReveal() {
  const [revealedName, setRevealedName] = useState<string | null>(null)
  const reveal = (name: string) => {
    flushSync(() => setRevealedName(name))
    document.querySelector<HTMLElement>(`[data-setting="${CSS.escape(name)}"] input`)?.focus()
    setRevealedName('')
  }
  return { revealedName, hasRevealed: revealedName !== null, reveal }
}
