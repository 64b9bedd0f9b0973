import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { findNearestName, matchesFilter, plural } from '#broker/data'
import { approximate } from '#contract/caveat'
import { type ConnectorConfig, type ConnectorSetting } from '#contract/kafka/connect'
import { useClient } from '../../../bridge/client-context.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { LinkButton } from '../../../ui/button.tsx'
import { Fold } from '../../../ui/layout/fold.tsx'
import { useConnectCluster, usePlugins } from '../connect-cluster.ts'
import { listWarnings, SettingField } from './setting-field.tsx'
import { labelOf } from './setting-labels.ts'
import { type Checks } from './use-checks.ts'
import { type Draft } from './use-draft.ts'

/** Settings that a plugin passes on, and that a worker therefore does not list. */
const PASSED_ON =
  /^((key|value|header)\.converter|transforms|predicates|(producer|consumer|admin)\.override|topic\.creation|schema\.history\.internal|column\.(mask|truncate))\./
const FIRST_NAMES = ['name', 'topics', 'topic', 'kafka.topic', 'topic.prefix', 'value.converter']
/** A plugin can give them a default, such as localhost, that few users keep. */
const SERVER_NAMES =
  /^(connection\.(ur[il]|user(name)?|password)|database(\.(hostname|port|user|password|dbname))?|collection|mongodb\.connection\.string)$/
const WIDE_NAMES = /(url|uri|file|query|folder|\.string)$/
const MAIN = 'Main'
const ERRORS = 'Errors and retries'

interface SettingsFormProps {
  readonly draft: Draft
  readonly checks: Checks
  readonly filterText: string
  readonly isNew: boolean
  readonly focusedName: string
  readonly onFocus: (name: string) => void
}

/** Shows the required and important settings first. Settings that the plugin does not define are kept and shown too. */
export function SettingsForm({ draft, checks, filterText, isNew, focusedName, onFocus }: SettingsFormProps) {
  const { config } = draft
  const settings = useRequiredSettings(checks.settings, config)
  const topics = useQuery(topicQueries.list(useClient(), useConnectCluster().connectionId)).data ?? []
  const converters =
    usePlugins().data?.flatMap(({ type, className }) => (type === 'converter' ? className : [])) ?? []
  const knownNames = settings.flatMap(({ name, doc }) => (doc === '' ? [] : name))
  const unknownSettings = Object.keys(config)
    .filter((name) => !settings.some((each) => each.name === name))
    .map((name) => toUnknownSetting(name, knownNames.length > 0))
  const wanted = filterText.trim().toLowerCase()
  const rankOf = ({ name, isRequired }: ConnectorSetting) =>
    FIRST_NAMES.includes(name)
      ? FIRST_NAMES.indexOf(name) - FIRST_NAMES.length
      : (isRequired ? 0 : SERVER_NAMES.test(name) ? 1 : 2) + Number(name === 'key.converter')
  const visibleSettings = [...settings, ...unknownSettings]
    .filter(
      ({ name, isVisible, errors }) =>
        (isVisible || name in config || errors.length > 0) &&
        name !== 'connector.class' &&
        (isNew || name !== 'name'),
    )
    .filter((setting) =>
      [setting.name, labelOf(setting), setting.doc].some((text) => matchesFilter(text, wanted)),
    )
    .sort((a, b) => rankOf(a) - rankOf(b))
  const choicesOf = ({ name, choices }: ConnectorSetting) => {
    if (name === 'topics') return topics.flatMap((topic) => (topic.isInternal ? [] : topic.name))
    return /^(key|value)\.converter$/.test(name)
      ? converters.filter((each) => !each.includes('Header'))
      : choices
  }
  const remarkOf = ({ name, doc, caveats, fix }: ConnectorSetting) => {
    if (fix !== null && caveats.length > 0)
      return <LinkButton onClick={() => draft.setSettings(fix.settings)}>{fix.label}</LinkButton>
    if (name === 'value.converter' && checks.decodedCount > 0)
      return <span className="connector-good">✓ Fits the newest {plural(checks.decodedCount, 'record')}</span>
    const nearest = doc === '' && caveats.length > 0 ? findNearestName(name, knownNames) : null
    return (
      nearest !== null &&
      !(nearest in config) && (
        <LinkButton onClick={() => draft.setSettings({ [name]: '', [nearest]: config[name] ?? '' })}>
          Change to {nearest}
        </LinkButton>
      )
    )
  }
  const toFields = (members: readonly ConnectorSetting[]) => (
    <div className="connector-fields">
      {members.map((setting) => (
        <div
          key={setting.name}
          data-setting={setting.name}
          data-wide={WIDE_NAMES.test(setting.name)}
          data-marked={setting.name === focusedName}
          title={setting.doc}
          onFocusCapture={() => onFocus(setting.name)}
        >
          <SettingField
            setting={{ ...setting, choices: choicesOf(setting) }}
            value={config[setting.name] ?? ''}
            remark={remarkOf(setting)}
            onChange={(value) => draft.setSettings({ [setting.name]: value })}
          />
        </div>
      ))}
    </div>
  )
  const groups = Map.groupBy(visibleSettings, groupOf)
  return (
    <>
      {toFields(groups.get(MAIN) ?? [])}
      {[...groups]
        .filter(([group]) => group !== MAIN)
        .map(([group, members]) => (
          <Fold
            key={group}
            title={group}
            summary={
              group === ERRORS
                ? describeErrorHandling(config)
                : members.flatMap(({ name }) => (name in config ? name : [])).join(', ')
            }
            mustBeOpen={
              wanted !== '' ||
              members.some(
                (setting) =>
                  setting.name === checks.revealedName ||
                  setting.errors.length + listWarnings(setting).length > 0,
              )
            }
          >
            {toFields(members)}
          </Fold>
        ))}
    </>
  )
}

/**
 * Many Java plugins declare nothing as required, and report a missing value only as an error. Such a setting stays
 * required, so that its field does not move while the user fills it.
 */
function useRequiredSettings(
  settings: readonly ConnectorSetting[],
  config: ConnectorConfig,
): ConnectorSetting[] {
  const [names, setNames] = useState<readonly string[]>([])
  const missingNames = settings.flatMap(({ name, errors, isRequired, defaultValue }) =>
    !isRequired &&
    !defaultValue &&
    errors.some((text) => /required|missing|must be (set|specified)/i.test(text)) &&
    !config[name] &&
    !names.includes(name)
      ? name
      : [],
  )
  if (missingNames.length > 0) setNames([...names, ...missingNames])
  return settings.map((setting) =>
    names.includes(setting.name) ? { ...setting, isRequired: true } : setting,
  )
}

function groupOf({ name, group, isRequired, isImportant }: ConnectorSetting): string {
  const [, list, alias] = /^(transforms|predicates)\.([^.]+)\./.exec(name) ?? []
  if (alias !== undefined) return `${list === 'transforms' ? 'Transform' : 'Predicate'} ${alias}`
  if (FIRST_NAMES.includes(name) || SERVER_NAMES.test(name) || name === 'key.converter') return MAIN
  if (/^(key|value|header)\.converter/.test(name)) return 'Formats'
  if (name.startsWith('errors.')) return ERRORS
  if (['transforms', 'predicates', 'topics.regex', 'tasks.max'].includes(name) || group === 'Common')
    return 'Tasks and steps'
  return isRequired || isImportant ? MAIN : (group ?? 'Other settings')
}

function describeErrorHandling({
  'errors.tolerance': tolerance,
  'errors.deadletterqueue.topic.name': topic,
}: ConnectorConfig): string {
  if (tolerance !== 'all') return 'Stop at the first bad record'
  return topic ? `Send bad records to ${topic}` : 'Skip bad records, without a dead letter topic'
}

function toUnknownSetting(name: string, hasDefinitions: boolean): ConnectorSetting {
  const isExpected = !hasDefinitions || PASSED_ON.test(name) || name === 'name'
  return {
    name,
    label: name,
    type: 'STRING',
    isRequired: name === 'name',
    isImportant: !hasDefinitions,
    isVisible: true,
    defaultValue: null,
    doc: '',
    group: null,
    choices: [],
    errors: [],
    caveats: isExpected
      ? []
      : [approximate('ignored', 'The plugin does not list this setting. Loupe keeps it anyway.')],
    fix: null,
  }
}
