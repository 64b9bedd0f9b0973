/** Stores typed passwords, and asks the worker about a draft. */

import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { type RefObject, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { type ConfigFix, type ConnectorConfig, type ConnectorSetting } from '#contract/connect'
import { listChangedSettings, listSecrets } from '#contract/logic/connect/connector-secrets'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { untilWorkerExists, useConnectCluster } from '../connect-cluster.ts'
import type { Draft } from './use-draft.ts'

const CHECK_DELAY_MS = 300
const REPLACE_NULL = /^(value\.converter|transforms\.[^.]+)\.replace\.null\.with\.default$/
const IGNORES_IT_ON_JAVA = /Flatten|EventRouter/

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
  const input = { ...cluster, config: checkedConfig }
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
  /** The converter that the editor has named, so that Java reads its settings. */
  const namedConverter = useRef<ConnectorConfig>({})
  useMatchingConverters(
    draft,
    isNew && listChangedSettings(config, checkedConfig).length === 0 ? suggestion : null,
    namedConverter,
  )
  const { revealedName, hasRevealed, reveal } = useReveal()
  const allSettings = validation.data?.settings ?? []
  useKeptNulls(
    draft,
    isNew && isCurrent && !validation.isPlaceholderData ? validation.data?.settings : undefined,
    namedConverter,
  )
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
  namedConverter: RefObject<ConnectorConfig>,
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
        !REPLACE_NULL.test(name) &&
        config[name] !== (settings[name] ?? namedConverter.current[name]),
    )
    if (suggestion === null || problem !== null || isUsersChoice || topics === chosen.current.topics) return
    const outdated = Object.keys(settings).filter(
      (name) => name.replace('.schemas.enable', '') in suggestion.settings,
    )
    chosen.current = { topics, settings: { ...settings, ...suggestion.settings } }
    setSettings({ ...Object.fromEntries(outdated.map((name) => [name, ''])), ...suggestion.settings })
  })
}

/** Kafka's plugins turn null into the default of a field. This tells each one not to, once, so the user can undo it. */
function useKeptNulls(
  { config, problem, setSettings, isOvertaken }: Draft,
  settings: readonly ConnectorSetting[] | undefined,
  namedConverterRef: RefObject<ConnectorConfig>,
): void {
  const addedNames = useRef(new Set<string>())
  useEffect(() => {
    if (settings === undefined || problem !== null || isOvertaken()) return
    const listed = settings.filter(
      ({ name, doc }) =>
        REPLACE_NULL.test(name) &&
        doc !== '' &&
        !IGNORES_IT_ON_JAVA.test(config[name.replace(/replace\.null\.with\.default$/, 'type')] ?? ''),
    )
    const changes: ConnectorConfig = {}
    for (const name of addedNames.current)
      if (!listed.some((each) => each.name === name)) {
        addedNames.current.delete(name)
        changes[name] = ''
      }
    for (const { name, defaultValue } of listed)
      if (defaultValue === 'true' && config[name] === undefined && !addedNames.current.has(name)) {
        addedNames.current.add(name)
        changes[name] = 'false'
      }
    if (changes['value.converter.replace.null.with.default'] && !config['value.converter']) {
      namedConverterRef.current = settings.find(({ name }) => name === 'value.converter')?.fix?.settings ?? {}
      Object.assign(changes, namedConverterRef.current)
    }
    if (Object.keys(changes).length > 0) setSettings(changes)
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
