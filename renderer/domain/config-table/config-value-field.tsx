import { conversionHint, readConfigValue } from '#logic/changes/config-units'
import { TextField, type TextFieldProps } from '../../ui/fields/text-field.tsx'

export interface ConfigValueFieldProps extends TextFieldProps {
  readonly config: { readonly name: string; readonly type?: string }
}

/** A field for the value of a config. It shows how it understands a size or a duration, with the unit. */
export function ConfigValueField({ config: { name, type }, ...props }: ConfigValueFieldProps) {
  return (
    <TextField
      {...props}
      isData
      help={conversionHint(name, props.value, type) ?? '\u00a0'}
      problem={readConfigValue(name, props.value, type).problem}
    />
  )
}
