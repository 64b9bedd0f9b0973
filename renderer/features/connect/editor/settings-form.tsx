import { isSecretSetting } from '#broker/base/config-secrets'
import type { ConnectorSetting } from '#contract/connect'
import { CONNECTOR_MASK } from '#contract/logic/connector-secrets'
import { groupBy } from '#contract/logic/group-by'
import { findNearestName } from '#contract/logic/nearest-name'
import { Button } from '../../../ui/button.tsx'
import { Fold } from '../../../ui/fold.tsx'
import { SuggestField } from '../../../ui/suggest-field.tsx'
import { TextField } from '../../../ui/text-field.tsx'
import type { Draft } from './use-draft.ts'

/** Settings that a plugin passes on, and that a worker therefore does not list. */
const PASSED_ON =
  /^((key|value|header)\.converter|transforms|predicates|(producer|consumer|admin)\.override|topic\.creation)\./
const MAIN_GROUP = 'Main settings'

interface SettingsFormProps {
  readonly draft: Draft
  readonly settings: readonly ConnectorSetting[]
  readonly filterText: string
  readonly isNew: boolean
  readonly onFocus: (name: string) => void
}

/** Shows the required and important settings first. Settings that the plugin does not define are kept and shown too. */
export function SettingsForm({ draft, settings, filterText, isNew, onFocus }: SettingsFormProps) {
  const { config } = draft
  const knownNames = settings.map(({ name }) => name)
  const unknownSettings = Object.keys(config)
    .filter((name) => !knownNames.includes(name))
    .map((name) => toUnknownSetting(name, knownNames))
  const wanted = filterText.trim().toLowerCase()
  const visibleSettings = [...settings, ...unknownSettings].filter(
    ({ name, doc, isVisible, errors }) =>
      (isVisible || name in config || errors.length > 0) &&
      (isNew || name !== 'name') &&
      `${name} ${doc}`.toLowerCase().includes(wanted),
  )
  const groups = groupBy(visibleSettings, ({ name, group, isRequired, isImportant }) => {
    if (/^(transforms|predicates)\b/.test(name)) return 'Transforms'
    if (/^(key|value|header)\.converter/.test(name)) return 'Converters'
    return isRequired || isImportant || name === 'topics' ? MAIN_GROUP : (group ?? 'More settings')
  })
  return [...groups]
    .sort(([a], [b]) => Number(b === MAIN_GROUP) - Number(a === MAIN_GROUP))
    .map(([group, members]) => (
      <Fold
        key={group}
        title={group}
        summary={members.flatMap(({ name }) => (name in config ? name : [])).join(', ')}
        mustBeOpen={
          group === MAIN_GROUP ||
          (group === 'Transforms' && 'transforms' in config) ||
          wanted !== '' ||
          members.some(({ errors, warnings }) => errors.length + warnings.length > 0)
        }
      >
        <div className="connector-fields">
          {members.map((setting) => (
            <div
              key={setting.name}
              data-setting={setting.name}
              title={setting.doc}
              onFocusCapture={() => onFocus(setting.name)}
            >
              <SettingField
                setting={setting}
                value={config[setting.name] ?? ''}
                onChange={(value) => draft.setSettings({ [setting.name]: value })}
              />
            </div>
          ))}
        </div>
      </Fold>
    ))
}

function SettingField(props: {
  readonly setting: ConnectorSetting
  readonly value: string
  readonly onChange: (value: string) => void
}) {
  const { setting, value, onChange } = props
  const { name, type, errors, warnings } = setting
  const choices = type === 'BOOLEAN' ? ['true', 'false'] : setting.choices
  const error = errors.join(' ') || undefined
  const help =
    warnings.length > 0 ? (
      <span className="connector-warning">{warnings.join(' ')}</span>
    ) : (
      <span className="connector-doc">{setting.doc}</span>
    )
  const field = {
    label: name,
    value,
    onChange,
    help,
    placeholder: setting.defaultValue ?? (setting.isRequired ? 'Required' : ''),
  }
  if (choices.length > 0)
    return (
      <SuggestField
        {...field}
        suggestions={choices}
        help={error ? <span className="connector-error">{error}</span> : help}
      />
    )
  const isSecret = type === 'PASSWORD' || isSecretSetting(name)
  const isStored = isSecret && (value === CONNECTOR_MASK || /^\$\{loupe:.*\}$/.test(value))
  if (!isStored)
    return <TextField {...field} error={error} isData isSecret={isSecret && !value.startsWith('${')} />
  return (
    <TextField
      {...field}
      isData
      isReadOnly
      error={error}
      help={
        <>
          {value === CONNECTOR_MASK ? 'The worker keeps its password.' : 'Kept in the secret store.'}{' '}
          <Button variant="quiet" isSmall onClick={() => onChange('')}>
            Replace
          </Button>
        </>
      }
    />
  )
}

function toUnknownSetting(name: string, knownNames: readonly string[]): ConnectorSetting {
  const isExpected =
    knownNames.length === 0 || PASSED_ON.test(name) || name === 'name' || name === 'connector.class'
  const nearestName = findNearestName(name, knownNames)
  const warning = `The plugin does not list this setting. It is kept.${nearestName === null ? '' : ` Did you mean ${nearestName}?`}`
  return {
    name,
    type: 'STRING',
    isRequired: name === 'name',
    isImportant: knownNames.length === 0,
    isVisible: true,
    defaultValue: null,
    doc: '',
    group: 'Other settings',
    choices: [],
    errors: [],
    warnings: isExpected ? [] : [warning],
  }
}
