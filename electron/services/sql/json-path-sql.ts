/** Follows a path into JSON that a text holds, with the rules of a filter (`value-view.ts`). */
import { quoteStringLiteral } from '#contract/logic/sql/sql-text'

/**
 * Returns an expression for the text at the path, or NULL. A name that an object lacks matches in another letter case, the JSON
 * can be inside further strings, and `log.level` is also the one name "log.level".
 */
export function readJsonPathSql(textSql: string, path: readonly string[]): string {
  const exactPath = quoteStringLiteral(`$.${path.map((name) => JSON.stringify(name)).join('.')}`)
  const spellings = path.map((_, index) => [...path.slice(0, -1 - index), path.slice(-1 - index).join('.')])
  const searches = spellings.map((names) => names.reduce(readChildSql, `${textSql}::JSON`))
  // The search parses the text several times, so it is only for the records that lack the path as it is written.
  return `CASE WHEN json_valid(${textSql}) THEN coalesce(json_extract_string(${textSql}, ${exactPath}), json_extract_string(coalesce(${searches.join(', ')}), '$')) END`
}

function readChildSql(jsonSql: string, name: string): string {
  const opened = bind(
    jsonSql,
    `coalesce(CASE WHEN json_type(j) = 'VARCHAR' THEN TRY_CAST(json_extract_string(j, '$') AS JSON) END, j)`,
  )
  const literal = quoteStringLiteral(name)
  const key = `if(list_contains(json_keys(j), ${literal}), ${literal}, list_filter(json_keys(j), lambda k: lower(k) = lower(${literal}))[1])`
  return bind(opened, `json_extract(j, '/' || replace(replace(${key}, '~', '~0'), '/', '~1'))`)
}

/** Calls a value `j` in `body`, so that the length of the expression grows only linearly with the path. */
function bind(valueSql: string, body: string): string {
  return `list_transform([${valueSql}], lambda j: ${body})[1]`
}
