import { isSecretSetting } from '#broker/data'
import { listMessages } from '#contract/caveat'
import { type ConnectorSetting } from '#contract/kafka/connect'
import { CONNECTOR_MASK } from '#logic/connect/connector-secrets'
import { LinkButton } from '../../../ui/button.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { SuggestField } from '../../../ui/fields/suggest-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { choiceLabelOf, labelOf } from './setting-labels.ts'

interface SettingFieldProps {
  readonly setting: ConnectorSetting
  readonly value: string
  /** Replaces the documentation: what a check has found, or a correction. */
  readonly remark: React.ReactNode
  readonly onChange: (value: string) => void
}

/** Returns the messages of a setting, without mere advice. */
export function listWarnings({ caveats }: ConnectorSetting): string[] {
  return listMessages(caveats.filter(({ effect }) => effect !== 'advice'))
}

/** Chooses the control by the type of the setting. */
export function SettingField({ setting, value, remark, onChange }: SettingFieldProps) {
  const { name, type, errors, caveats, defaultValue } = setting
  const choices = type === 'BOOLEAN' ? ['true', 'false'] : setting.choices
  const error = errors.join(' ') || undefined
  const label = (
    <>
      <span>{labelOf(setting)}</span>{' '}
      <span className="connector-key mono truncate" title={name}>
        {name.replace(/^(transforms|predicates)\.[^.]+\./, '')}
      </span>
    </>
  )
  const help =
    caveats.length > 0 ? (
      <span className={listWarnings(setting).length > 0 ? 'connector-warning' : undefined}>
        {listMessages(caveats).join(' ')} {remark}
      </span>
    ) : (
      remark || <span className="connector-doc">{setting.doc}</span>
    )
  const field = { label, value, onChange, help }
  const placeholder = (type !== 'PASSWORD' && defaultValue) || (setting.isRequired ? 'Required' : '')
  if (name === 'topics' || (type === 'LIST' && choices.length > 0)) {
    const start = value.slice(0, value.lastIndexOf(',') + 1)
    return (
      <SuggestField
        {...field}
        placeholder={placeholder}
        suggestions={choices.map((choice) => start + choice)}
        help={error ? <span className="connector-error">{error}</span> : help}
      />
    )
  }
  if (choices.length > 0) {
    const current =
      choices.find((choice) => `.${choice}`.toLowerCase().endsWith(`.${value}`.toLowerCase())) ?? value
    const unset = defaultValue ? `${choiceLabelOf(name, defaultValue)} (default)` : 'Not set'
    const options = [...new Set(['', ...choices, current])].map((each) => ({
      value: each,
      label: each === '' ? unset : choiceLabelOf(name, each),
    }))
    return <SelectField {...field} value={current} options={options} error={error} />
  }
  const isSecret = type === 'PASSWORD' || isSecretSetting(name)
  if (!isSecret || (value !== CONNECTOR_MASK && !/^\$\{loupe:.*\}$/.test(value)))
    return (
      <TextField
        {...field}
        placeholder={placeholder}
        error={error}
        isData
        isSecret={isSecret && !value.startsWith('${')}
      />
    )
  return (
    <TextField
      {...field}
      isData
      isReadOnly
      error={error}
      help={
        <>
          {value === CONNECTOR_MASK ? 'The worker keeps its password.' : 'Kept in the secret store.'}{' '}
          <LinkButton onClick={() => onChange('')}>Replace</LinkButton>
        </>
      }
    />
  )
}
