import { guardRoundedColumns } from './guard-rounded-columns.ts'
import type { ReaderCall, ReaderCorrection } from './reader-call.ts'

/**
 * Guards the decimals with more than 38 digits, which DuckDB reads only as DOUBLE. Also guards each column that is FLOAT or
 * DOUBLE in one file, and has too many digits for that type in another. Without statistics, a column can have any value.
 */
export async function checkParquetNumbers(call: ReaderCall): Promise<ReaderCorrection | null> {
  const { connection, files } = call
  const columns = (await call.describe(call.print())).filter(({ type }) => /DOUBLE|FLOAT/.test(String(type)))
  if (columns.length === 0) return null
  const digitsOf = (bound: string) => `TRY_CAST(regexp_replace(${bound}, '[-.]', '', 'g') AS HUGEINT)`
  const reader = await connection.runAndReadAll(`
    WITH chunks AS (SELECT *, type IN ('FLOAT', 'DOUBLE') AS is_float FROM parquet_metadata(${files}))
    SELECT DISTINCT path_in_schema, 'has a decimal type with more than 38 digits, which can only be read rounded to about 15 digits.'
    FROM chunks JOIN parquet_schema(${files}) field USING (file_name, type)
    WHERE field.precision > 38 AND ends_with(', ' || path_in_schema, ', ' || field.name)
    UNION ALL
    SELECT min(path_in_schema), 'is ' || min(type) FILTER (is_float)
      || ' in some files, which would round the long numbers of other files. For exact values, read these files separately.'
    FROM chunks
    GROUP BY lower(path_in_schema)
    HAVING bool_or(is_float) AND NOT bool_or(type = 'BYTE_ARRAY')
      AND max(coalesce(greatest(${digitsOf('stats_min_value')}, ${digitsOf('stats_max_value')}), if(type = 'INT32', 1::HUGEINT << 32, 1::HUGEINT << 64)))
        FILTER (NOT is_float AND stats_null_count IS DISTINCT FROM num_values)
        > 1::HUGEINT << if(bool_or(type = 'DOUBLE'), 53, 24)`)
  const fields = reader.getRows().flatMap(([pathText, problem]) =>
    columns
      .filter(({ name }) => `${String(pathText)}, `.toLowerCase().startsWith(`${name.toLowerCase()}, `))
      .map((column) => ({
        column,
        path: String(pathText).slice(column.name.length).split(', ').slice(1),
        problem: String(problem),
      })),
  )
  return guardRoundedColumns(fields, call)
}
