import { Plus } from 'lucide-react'
import { useState } from 'react'
import type { ConnectionSecurity } from '#contract/app/connections'
import { Button } from '../../ui/button.tsx'
import { revealField } from '../../ui/fields/reveal-field.ts'
import { TextField } from '../../ui/fields/text-field.tsx'
import { SecretField, type SecurityFieldsProps } from './secret-field.tsx'

type FieldName = Extract<keyof ConnectionSecurity, `ksqlDb${string}` | `flink${string}`>

/** The fields for a ksqlDB server and a Flink SQL Gateway. They are hidden until the user clicks a button. */
export function EngineFields(props: SecurityFieldsProps) {
  const { draft, problems, onChange } = props
  const { security } = draft
  const hasFlink = Boolean(security.flinkUrl || security.flinkWebUrl || security.flinkBootstrapServers)
  const [isExpanded, setIsExpanded] = useState(hasFlink || Boolean(security.ksqlDbUrl))
  if (!isExpanded)
    return (
      <div className="row">
        <Button
          icon={<Plus size={14} aria-hidden="true" />}
          onClick={(event) => revealField(event.currentTarget, () => setIsExpanded(true))}
        >
          Use ksqlDB or Flink
        </Button>
      </div>
    )
  const field = (name: FieldName, label: string, placeholder: string) => (
    <TextField
      label={label}
      value={security[name] ?? ''}
      onChange={(value) => onChange({ security: { ...security, [name]: value } })}
      placeholder={placeholder}
      error={problems[name]}
      isData
    />
  )
  return (
    <>
      {field('ksqlDbUrl', 'ksqlDB server (optional)', 'http://ksqldb.example.org:8088')}
      {Boolean(security.ksqlDbUrl) && (
        <div className="form-columns">
          {field('ksqlDbUsername', 'ksqlDB user name', 'None')}
          <SecretField {...props} name="ksqlDbPassword" label="ksqlDB password or token" />
        </div>
      )}
      {field('flinkUrl', 'Flink SQL Gateway (optional)', 'http://gateway.example.org:8083')}
      {hasFlink && (
        <>
          <div className="form-columns">
            {field('flinkUsername', 'Flink user name', 'None')}
            <SecretField {...props} name="flinkPassword" label="Flink password or token" />
          </div>
          <div className="form-columns">
            {field('flinkWebUrl', 'Flink web UI, to see why jobs fail', 'http://flink.example.org:8081')}
            {field('flinkBootstrapServers', 'Bootstrap servers for Flink', 'The same as above')}
          </div>
        </>
      )}
    </>
  )
}
