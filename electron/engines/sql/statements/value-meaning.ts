/**
 * Decides what the values of a text column are: numbers, times, durations or words. A column is text if its values are inside a
 * string, if JSON has no type for them, or if their encoding differs between records. The forms are those that a filter reads.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { NUMBER_KINDS } from '#broker/data/serde'
import { DOUBLE_DIGITS, MAX_DECIMAL_DIGITS } from '../topics/shape.ts'
import type { Origin } from './origin-paths.ts'

export type Meaning =
  /** `areEpochs` is true if the numbers can also be times. */
  | { readonly kind: 'number'; readonly type: string; readonly areEpochs: boolean }
  /** `needsMacro` is true if a cast cannot read all of them. */
  | {
      readonly kind: 'time'
      readonly type: 'DATE' | 'TIMESTAMP' | 'TIMESTAMP_NS'
      readonly needsMacro: boolean
    }
  | { readonly kind: 'duration' }
  | { readonly kind: 'text' }
  /** The value is possibly a field with a meaning. The statement fails with `message` if the value is a text. */
  | { readonly kind: 'guess'; readonly message: string }
  /** `cast` has `x` for the column. */
  | { readonly kind: 'unclear'; readonly reason: string; readonly cast: string }

/** Digits with a leading zero are a code, such as that of a town, unless they have a fraction. */
const NUMBER = String.raw`-?(?:(?:0|[1-9]\d*)(?:\.\d+)?|\d*\.\d+)(?:[eE][-+]?\d{1,2})?`
/** The digits tell the unit, as in `parseEpoch`. */
const EPOCH = String.raw`(?:\d{9,10}|\d{12,13}|\d{15,16}|\d{18,19})(?:\.\d+)?`
const DATE = String.raw`\d{4}-\d\d-\d\d`
const ISO_TIME = String.raw`${DATE}(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z| UTC|[+-]\d\d(?::?\d\d)?)?(?:\[[\w/+-]+\])?)?`
/** Jackson's `[2026,3,2,10,0]`. */
const TIME_ARRAY = String.raw`\[?(?:19|2\d)\d\d(?:, ?\d\d?){2}(?:(?:, ?\d\d?){2}(?:, ?\d\d?(?:, ?\d{1,9})?)?)?\]?`
const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*'
const OTHER_TIME = String.raw`(?:\w{3},? )?(?:\d\d?[/.]\d\d?[/.]\d{4}|\d\d?[ /-]${MONTH}[ /-]\d{4}|${MONTH} \d\d?,? \d{4})(?:[ ,:T].{0,30})?`
/** Such as `1,250.50`, `9,5` and `$9.50`. */
const FORMATTED_NUMBER = String.raw`-?[$€£] ?\d[\d.,]*|-?\d[\d.,]* ?[€%]|-?\d{1,3}(?:,\d{3})+(?:\.\d+)?|-?\d[\d.]*,\d\d?`
const DURATION_PART = String.raw`(\d+(?:\.\d+)?) ?(ns|us|µs|ms|min|s|m|h|d)`
const DURATION = String.raw`-?(?:(?:${DURATION_PART} ?)+|P(?:0M)?(?:\d+D(?:T(?:[\d.]+[HMS])+)?|T(?:[\d.]+[HMS])+))`
const UNIT_NANOS =
  "MAP {'ns': 1, 'us': 1e3, 'µs': 1e3, 'ms': 1e6, 's': 1e9, 'm': 6e10, 'min': 6e10, 'h': 36e11, 'd': 864e11}"

/** A column whose first values are all words is not read to its end. */
const SAMPLE_ROWS = 2_000
const MAX_INT64_DIGITS = 18
/** A number with more decimals than this, and no more digits than a double prints, was a double. */
const MAX_MONEY_SCALE = 9

/** A JSON text has quotation marks, and a list of one value has brackets. */
const AS_TEXT = `if(typeof(x) = 'VARCHAR', x::VARCHAR, trim(x::VARCHAR, '[]"'''))`

const matches = (pattern: string, sql = 't') => `regexp_full_match(${sql}, '${pattern}')`
const arrayPart = (index: number) => `coalesce(string_split(trim(t, '[]'), ',')[${index}]::BIGINT, 0)`

/** The conversions fail for a value of another form, so that no row is dropped. */
export const MEANING_MACROS = `
  CREATE OR REPLACE TEMP MACRO loupe_text(x) AS ${AS_TEXT};
  CREATE OR REPLACE TEMP MACRO loupe_unquote(x) AS if(typeof(x) = 'JSON', x::VARCHAR ->> '$', x::VARCHAR);
  CREATE OR REPLACE TEMP MACRO loupe_billionths(t) AS
    split_part(t, '.', 1)::HUGEINT * 1000000000 + rpad(split_part(t, '.', 2), 9, '0')::HUGEINT;
  CREATE OR REPLACE TEMP MACRO loupe_text_nanos(t) AS CASE WHEN t IS NULL THEN NULL
    WHEN ${matches(EPOCH)} THEN loupe_billionths(t) // (10 ** (3 * (length(split_part(t, '.', 1)) // 3 - 3)))::HUGEINT
    WHEN ${matches(TIME_ARRAY)} THEN epoch_us(make_timestamp(${[1, 2, 3, 4, 5, 6].map(arrayPart).join(', ')}))::HUGEINT * 1000 + ${arrayPart(7)}
    WHEN ${matches(ISO_TIME)} THEN epoch_us(regexp_replace(t, '\\.\\d+|\\[.*', '', 'g')::TIMESTAMPTZ)::HUGEINT * 1000
      + rpad(regexp_extract(t, '\\.(\\d+)', 1), 9, '0')::HUGEINT
    ELSE error('The value ' || left(t, 60) || ' is used as a time, but it is no date and no number of seconds, milliseconds, microseconds or nanoseconds since 1970. Convert it, for example with epoch_ms or to_timestamp.') END;
  CREATE OR REPLACE TEMP MACRO loupe_nanos(x) AS loupe_text_nanos(loupe_text(x));
  CREATE OR REPLACE TEMP MACRO loupe_text_duration(t) AS CASE WHEN t IS NULL THEN NULL
    WHEN ${matches(String.raw`\d+(?:\.\d+)?s`)} THEN loupe_billionths(rtrim(t, 's'))
    WHEN ${matches(DURATION)} THEN if(t[1] = '-', -1, 1) * list_sum(list_transform(regexp_extract_all(lower(t), '${DURATION_PART}'),
      lambda part: loupe_billionths(regexp_extract(part, '[\\d.]+')) * (${UNIT_NANOS})[regexp_extract(part, '[a-zµ]+')]::HUGEINT)) // 1000000000
    ELSE error('The value ' || left(t, 60) || ' is used as a duration, but it is none.') END;
  CREATE OR REPLACE TEMP MACRO loupe_duration_nanos(x) AS loupe_text_duration(loupe_text(x))`

const toWhole = (pattern: string) => new RegExp(`^(?:${pattern})$`)
const FORMS = { number: toWhole(NUMBER), time: toWhole(`${ISO_TIME}|${EPOCH}`), duration: toWhole(DURATION) }
const MAX_LITERAL_LENGTH = 64

/** True if the text of a literal is a value of this kind. */
export function fitsMeaning(text: string, kind: keyof typeof FORMS): boolean {
  return text.length <= MAX_LITERAL_LENGTH && FORMS[kind].test(text)
}

/** Reads the values. */
export async function findMeaning(
  connection: DuckDBConnection,
  origins: readonly Origin[],
): Promise<Meaning> {
  const values = `SELECT x AS t FROM (${origins.map(({ query }) => `SELECT ${AS_TEXT} AS x FROM (${query})`).join(' UNION ALL ')}) WHERE x IS NOT NULL`
  const hasJsonNumbers = origins.some(({ shape }) => shape.kinds & NUMBER_KINDS)
  const read = async (query: string) => (await connection.runAndReadAll(query)).getRows()[0] ?? []
  const anyForm = [NUMBER, ISO_TIME, TIME_ARRAY, OTHER_TIME, DURATION, FORMATTED_NUMBER].join('|')
  if (!hasJsonNumbers) {
    const [hasForm] = await read(`SELECT bool_or(${matches(anyForm)}) FROM (${values} LIMIT ${SAMPLE_ROWS})`)
    if (hasForm === false) return { kind: 'text' }
  }
  const counted = (form: string) => `count(*) FILTER (form = '${form}')`
  const row =
    await read(`SELECT count(*), ${['number', 'iso', 'array', 'duration', 'other', 'formatted'].map(counted).join(', ')},
      count(*) FILTER (form = 'number' AND ${matches(EPOCH)}), count(*) FILTER (form = 'iso' AND length(t) = 10),
      count(*) FILTER (form = 'iso' AND regexp_matches(t[11:], '[+-]')), count(*) FILTER (regexp_matches(t, '\\.\\d{6}0*[1-9]')),
      count(*) FILTER (form = 'number' AND contains(lower(t), 'e')),
      max(length(split_part(ltrim(t, '-'), '.', 1))), max(length(split_part(t, '.', 2))), max(length(trim(replace(t, '.', ''), '-0')))
    FROM (SELECT t, CASE WHEN ${matches(NUMBER)} THEN 'number' WHEN ${matches(ISO_TIME)} THEN 'iso' WHEN ${matches(DURATION)} THEN 'duration'
      WHEN ${matches(TIME_ARRAY)} THEN 'array' WHEN ${matches(OTHER_TIME)} THEN 'other'
      WHEN ${matches(FORMATTED_NUMBER)} THEN 'formatted' END AS form FROM (SELECT DISTINCT t FROM (${values})))`)
  const [
    all = 0,
    numbers = 0,
    isos = 0,
    arrays = 0,
    durations = 0,
    others = 0,
    formatted = 0,
    epochs = 0,
    ...details
  ] = row.map(Number)
  const [dates = 0, zoned = 0, nanos = 0, exponents = 0, digits = 0, scale = 0, significant = 0] = details
  const times = isos + arrays + epochs
  // As a number, the version `1.10` would become 1.1.
  const isVersion =
    scale > 0 && !hasJsonNumbers && origins.every(({ query }) => /version|release/i.test(query))
  if (numbers === all && isVersion) return { kind: 'text' }
  if (numbers === all && origins.some(({ isDoubtful }) => isDoubtful))
    return { kind: 'unclear', reason: 'has numbers with more than one reading', cast: 'x::DOUBLE' }
  if (numbers === all) {
    const wasDouble = scale > MAX_MONEY_SCALE && significant <= DOUBLE_DIGITS + 2
    // The common type of two decimals of the greatest width has the smaller scale, so `greatest` would round.
    const width = Math.min(MAX_DECIMAL_DIGITS, Math.max(digits, MAX_INT64_DIGITS + 1) + scale)
    const exactType = scale === 0 && digits <= MAX_INT64_DIGITS ? 'BIGINT' : `DECIMAL(${width}, ${scale})`
    if (exponents > 0 || wasDouble || digits + scale <= MAX_DECIMAL_DIGITS)
      return {
        kind: 'number',
        type: exponents > 0 || wasDouble ? 'DOUBLE' : exactType,
        areEpochs: epochs === all,
      }
    const reason = `has numbers of more than ${MAX_DECIMAL_DIGITS} digits`
    return hasJsonNumbers || scale > 0 ? { kind: 'unclear', reason, cast: 'x::DOUBLE' } : { kind: 'text' }
  }
  if (times === all) {
    const type = dates === all ? 'DATE' : nanos > 0 ? 'TIMESTAMP_NS' : 'TIMESTAMP'
    return { kind: 'time', type, needsMacro: isos < all }
  }
  if (durations === all) return { kind: 'duration' }
  // Ids and names can be digits by chance. The counts are those of distinct values, so a placeholder such as `n/a` counts once.
  const isMost = (count: number) => count > 1 && 2 * count >= all
  if (origins.every(({ isRecordPart }) => isRecordPart)) return { kind: 'text' }
  if (formatted > 0 && isMost(formatted + numbers))
    return {
      kind: 'unclear',
      reason: 'has numbers with separators or symbols',
      cast: "replace(x, ',', '')::DOUBLE",
    }
  if (isMost(others))
    return { kind: 'unclear', reason: 'has dates that are not in ISO 8601', cast: "strptime(x, '…')" }
  if (isMost(times) && (zoned > 0 || isos < times))
    return { kind: 'unclear', reason: 'has times and other values', cast: 'TRY_CAST(x AS TIMESTAMPTZ)' }
  if (isMost(durations))
    return { kind: 'unclear', reason: 'has durations and other values', cast: 'TRY_CAST(x AS INTERVAL)' }
  return (hasJsonNumbers && numbers > 0) || isMost(numbers)
    ? { kind: 'unclear', reason: 'has numbers and other values', cast: 'TRY_CAST(x AS DOUBLE)' }
    : { kind: 'text' }
}
