import { formatInteger } from '#contract/logic/format-number'
import { MissingValue } from '../../domain/values/values.tsx'

/** Shows a record count in the monospaced font, so that it matches the offsets in the same table. */
export function RecordCount({ value }: { readonly value: number | null }) {
  return value === null ? <MissingValue /> : <span className="mono figure">{formatInteger(value)}</span>
}
