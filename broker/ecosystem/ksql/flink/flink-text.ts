/** Writes names, texts, types and times in Flink SQL. */
import { formatType, type SqlType } from '../types/sql-type.ts'

const UNITS = [
  ['DAY', 86_400_000],
  ['HOUR', 3_600_000],
  ['MINUTE', 60_000],
] as const

/** Always with backticks, because Flink reserves hundreds of words. */
export function quote(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

/** Returns Flink's name for a type. */
export function writeType(type: SqlType): string {
  switch (type.kind) {
    case 'TIME':
    case 'TIMESTAMP':
      return `${type.kind}(3)`
    case 'ARRAY':
      return `ARRAY<${writeType(type.item)}>`
    case 'MAP':
      return `MAP<${writeType(type.key)}, ${writeType(type.value)}>`
    case 'STRUCT':
      return `ROW<${type.fields.map((field) => `${quote(field.name)} ${writeType(field.type)}`).join(', ')}>`
    default:
      return formatType(type)
  }
}

/** Returns an interval literal. Its first field has two digits unless it says otherwise, and only DAY can say so. */
export function writeInterval(durationMs: number): string {
  const [unit, unitMs] = UNITS.find(([, sizeMs]) => durationMs >= sizeMs && durationMs % sizeMs === 0) ?? [
    'SECOND',
    1_000,
  ]
  if (durationMs / unitMs < 100) return `INTERVAL '${durationMs / unitMs}' ${unit}`
  const days = String(Math.floor(durationMs / UNITS[0][1]))
  const time = new Date(durationMs % UNITS[0][1]).toISOString().slice(11, 23)
  return `INTERVAL '${days} ${time}' DAY(${Math.max(2, days.length)}) TO SECOND(3)`
}

/** Converts a timestamp to milliseconds since 1970, for which Flink has no function. The session's time zone must be UTC. */
export function toMillis(time: string): string {
  return `(UNIX_TIMESTAMP(DATE_FORMAT(${time}, 'yyyy-MM-dd HH:mm:ss')) * 1000 + MOD(EXTRACT(MILLISECOND FROM ${time}), 1000))`
}

/** The reverse of `toMillis`. */
export function fromMillis(millis: string): string {
  return `CAST(TO_TIMESTAMP_LTZ(${millis}, 3) AS TIMESTAMP(3))`
}

/** Converts a date to days since 1970. */
export function toDays(date: string): string {
  return `TIMESTAMPDIFF(DAY, DATE '1970-01-01', ${date})`
}

/** The reverse of `toDays`. */
export function fromDays(days: string): string {
  return `TIMESTAMPADD(DAY, ${days}, DATE '1970-01-01')`
}
