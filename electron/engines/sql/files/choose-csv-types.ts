/**
 * Chooses the types of the CSV files that DuckDB reads, from all their values. After its sample, DuckDB reads 1.5 as 2 and
 * 007 as 7. Even with `sample_size = -1`, it rounds long numbers, drops nanoseconds and zones, and guesses the order of dates.
 */
import { approximate, type Caveat } from '#contract/caveat'
import { describeVersions } from '#logic/files/column-spelling'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { CsvColumn } from './csv-column.ts'
import { restoreExportedText } from './exported-text.ts'
import type { ReaderCall, ReaderCorrection } from './reader-call.ts'

const TYPE_OPTION = /^(all_varchar|columns|(column_|d)?types|auto_type_candidates|sample_size)$/
const FALSE = /false|'f'|^0$/i
/** Without it, DuckDB drops the columns that only later files have, and applies `types` by the positions in the first file. */
const UNION = { union_by_name: 'true' }
/** The values of these rows are the examples in notes, and reveal version numbers. */
const EXAMPLE_ROW_COUNT = 1_000

/** Returns null if the call chooses the types. */
export async function chooseCsvTypes(call: ReaderCall): Promise<ReaderCorrection | null> {
  const { connection, options, usedNames } = call
  const hasOption = (pattern: RegExp) => options.keys().some((name) => pattern.test(name))
  if (hasOption(TYPE_OPTION) || FALSE.test(options.get('union_by_name') ?? '')) return null
  const guessedColumns = await call.describe(call.print(UNION))
  const textSource = call.print({ ...UNION, all_varchar: 'true' })
  const textColumns = await call.describe(textSource)
  const fileColumns = await call.describe(
    call.print({ ...UNION, all_varchar: 'true', filename: 'false', hive_partitioning: 'false' }),
  )
  const columns = guessedColumns
    .map(({ name, type }) => ({ name, guess: String(type), values: new CsvColumn() }))
    // A column that keeps its type comes from a folder name.
    .filter((_, index) => String(textColumns[index]?.type) === 'VARCHAR')
    .filter(({ name }) => fileColumns.some((column) => column.name === name))
    .filter(({ name }) => usedNames?.includes(name.toLowerCase()) ?? true)
    .filter(({ guess }) => !(guess === 'DATE' && hasOption(/^date_?format$/)))
    .filter(({ guess }) => !(guess.startsWith('TIMESTAMP') && hasOption(/^timestamp_?format$/)))
  const typedColumns = columns.filter(({ guess }) => guess !== 'VARCHAR')
  const textOf = ({ name, guess }: (typeof columns)[number]) => {
    const text = `trim(${quoteIdentifier(name)})`
    if (!hasOption(/^(thousands|decimal_separator)$/) || /^(DATE|TIME)/.test(guess)) return text
    return `replace(replace(${text}, ${options.get('thousands') ?? "''"}, ''), ${options.get('decimal_separator') ?? "'.'"}, '.')`
  }
  const texts = `SELECT ${typedColumns.map((column, index) => `${textOf(column)} AS c${index}`).join(', ')} FROM ${textSource}`
  const addValues = async (source: string, toValue: (text: string) => string) => {
    if (typedColumns.length === 0) return
    const indexes = [...typedColumns.keys()]
    const result = await connection.stream(`SELECT DISTINCT * FROM (SELECT unnest([${indexes.join(', ')}]),
      unnest([${indexes.map((index) => toValue(`c${index}`)).join(', ')}]) FROM (${source}))`)
    for await (const rows of result.yieldRows())
      for (const [index, value] of rows)
        if (typeof value === 'string') typedColumns[Number(index)]?.values.add(value)
  }
  await addValues(`${texts} LIMIT ${EXAMPLE_ROW_COUNT}`, (text) => text)
  const versionNotes = new Map(
    typedColumns.map(({ name, values }) => [name, describeVersions(name, values.sample)]),
  )
  await addValues(texts, representativeSql)
  const names = guessedColumns.map(({ name }) => name)
  const types: string[] = []
  const expressions = new Map<string, string>()
  const caveats: Caveat[] = []
  for (const column of columns) {
    const { name, values } = column
    const versionNote = versionNotes.get(name)
    const { expression, note } = versionNote
      ? { expression: '', note: versionNote }
      : values.chooseType(quoteIdentifier(name), ',')
    // The reader itself can only cast. It cannot convert local dates or digits in groups.
    const needsConversion = /^(strptime|translate)\(/.test(expression)
    const castType = /::([A-Z]+(?:\(\d+, \d+\))?)$/.exec(expression)?.[1]
    const type = (needsConversion ? undefined : castType) ?? 'VARCHAR'
    const replacement = needsConversion
      ? values.chooseType(textOf(column), ',').expression
      : type === 'VARCHAR' && restoreExportedText(name, names)
    if (replacement) expressions.set(name, replacement)
    // Each file has its own guess, so an unchanged type is needed too.
    types.push(`${quoteStringLiteral(name)}: '${type}'`)
    if (note)
      caveats.push({
        ...approximate('assumed', `The column ${name} ${note}`),
        ...(castType === undefined && { data: { textColumn: [name] } }),
      })
  }
  if (guessedColumns.length === 0) return null
  return {
    options: { ...UNION, ...(types.length > 0 && { types: `{${types.join(', ')}}` }) },
    expressions,
    caveats,
  }
}

/** Replaces a common number or time with another that needs the same type, so that few values are distinct. */
function representativeSql(text: string): string {
  const matches = (pattern: string) => `regexp_full_match(${text}, '${pattern}')`
  const isValid = (type: string) => `TRY_CAST(${text} AS ${type}) IS NOT NULL`
  const dateTime = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d{1,6})?`
  return `CASE
    WHEN ${matches(String.raw`-?(0|[1-9]\d{0,17})`)} THEN repeat('9', least(strlen(${text}), 18))
    WHEN strlen(${text}) <= 16 AND ${matches(String.raw`-?(0|[1-9]\d*)\.\d+`)}
      THEN repeat('9', strpos(${text}, '.') - 1) || '.' || repeat('9', strlen(${text}) - strpos(${text}, '.'))
    WHEN ${matches(String.raw`-?(0|[1-9]\d*)\.\d\d+`)} AND TRY_CAST(${text} AS DOUBLE)::VARCHAR = ${text}
      THEN rpad('1', strpos(${text}, '.')::INT - 1, '0') || '.' || repeat('0', strlen(${text}) - strpos(${text}, '.'))
    WHEN ${matches(dateTime)} AND ${isValid('TIMESTAMP')} THEN '2000-01-01 00:00:00'
    WHEN ${matches(String.raw`${dateTime}(Z|[+-]\d\d(:?\d\d)?)`)} AND ${isValid('TIMESTAMP')} THEN '2000-01-01 00:00:00Z'
    WHEN ${matches(String.raw`-?[1-9]\d{18}`)} AND ${isValid('BIGINT')} THEN '9223372036854775807'
    ELSE ${text} END`
}
