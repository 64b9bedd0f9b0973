/** Converts the dates of logs, tools and programming languages to ISO 8601. */

const MONTHS = 'january february march april may june july august september october november december'.split(
  ' ',
)

const WEEKDAY = '(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6},? )?'
const MONTH = '(?<month>[a-z]{3,9})'
const CLOCK = String.raw`(?<time>\d\d?:\d\d(?::\d\d(?:[.,]\d{1,9})?)?)(?![\d:.])(?: ?(?<half>[ap]m)\b)?`
const TIME = `(?:(?:[T:]|,? (?:@ |at )?)${CLOCK}(?<zone>.*))?`

// Pattern cost: every repetition but the last has a small limit.
const FORMS = [
  String.raw`(?<year>\d{4})[/.-](?<month>\d\d|[a-z]{3})[/.-](?<day>\d\d)${TIME}`,
  String.raw`(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)T(?<time>\d{6}(?:\.\d{1,9}(?!\d))?)(?<zone>.*)`,
  // HTTP, e-mail, the access logs of web servers, and Oracle.
  String.raw`${WEEKDAY}(?<day>\d\d?)[ /-]${MONTH}[ /-](?<year>\d{4})${TIME}`,
  // Kibana, and a `Date` in JavaScript.
  String.raw`${WEEKDAY}${MONTH} (?<day>\d\d?),? (?<year>\d{4})${TIME}`,
  // A `Date` in Java, and syslog, which has no year.
  String.raw`${WEEKDAY}${MONTH} {1,2}(?<day>\d\d?),? ${CLOCK}(?:(?<zone> \S{1,6})? (?<year>\d{4}))?`,
  String.raw`(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4})${TIME}`,
  String.raw`(?<first>\d\d?)/(?<second>\d\d?)/(?<year>\d{4})${TIME}`,
].map((source) => new RegExp(`^${source}$`, 'i'))

/** Jackson writes a `LocalDate` or a `LocalDateTime` as its parts, of which the last is nanoseconds. */
const TIME_ARRAY =
  /^\[\s*(?:19|2\d)\d\d(?:,\s*\d\d?){2}(?:(?:,\s*\d\d?){2}(?:,\s*\d\d?(?:,\s*\d{1,9})?)?)?\s*\]$/

/** What a date does not always say itself. */
export interface DateHints {
  /** For a date without a year. */
  readonly year?: number
  /** For a date such as `03/02/2026`. */
  readonly isDayFirst?: boolean | undefined
}

/** Returns the empty text if the text has none of the forms, or two meanings. The caller checks the date and the zone. */
export function toIsoForm(text: string, hints: DateHints = {}): string {
  if (isTimeArray(text)) {
    const [year, month, day, hour, minute, second = '00', nanos = ''] = text.match(/\d+/g)?.map(pad) ?? []
    return `${year}-${month}-${day}${hour ? `T${hour}:${minute}:${second}.${nanos.padStart(9, '0')}` : ''}`
  }
  const bareText = text.replace(/^\[(.*)\]$/, '$1').replaceAll('\u202f', ' ')
  const groups = FORMS.find((form) => form.test(bareText))?.exec(bareText)?.groups
  if (groups === undefined) return ''
  const { year = hints.year, first, second, time, half, zone = '' } = groups
  const isDayFirst = findDayOrder(bareText) ?? hints.isDayFirst ?? (first === second ? true : undefined)
  if (year === undefined || isDayFirst === undefined) return ''
  const { day = isDayFirst ? first : second, month = (isDayFirst ? second : first) ?? '' } = groups
  const monthIndex = MONTHS.findIndex((name) => name.startsWith(month.toLowerCase()))
  const date = `${year}-${pad(monthIndex < 0 ? month : monthIndex + 1)}-${pad(day ?? '')}`
  if (time === undefined) return date
  const clock = time
    .replace(/^(\d\d)(\d\d)(\d\d)/, '$1:$2:$3')
    .replace(/^\d+/, (hour) => pad(half ? (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0) : hour))
  return `${date}T${clock}${zone.replace(/^ GMT([+-]\d{4})(?: \(.*\))?$/, '$1')}`
}

/** Returns true for `15/03/2026`, false for `03/15/2026`, and undefined if the text does not tell. */
export function findDayOrder(text: string): boolean | undefined {
  const [, first, second] = /^(\d\d?)\/(\d\d?)\/\d{4}/.exec(text) ?? []
  return Number(first) > 12 || (Number(second) > 12 ? false : undefined)
}

/** Returns true for JSON such as `[2026,3,2,10,15]`. */
export function isTimeArray(text: string): boolean {
  return TIME_ARRAY.test(text)
}

function pad(digits: string | number): string {
  return String(digits).padStart(2, '0')
}
