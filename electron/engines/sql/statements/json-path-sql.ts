/** Follows a path into JSON that a text holds, with the rules of a filter (`value-view.ts`). */
import { quoteStringLiteral } from '#logic/sql/sql-text'

const OPENED_STRING = `coalesce(CASE WHEN json_type(j) = 'VARCHAR' THEN TRY_CAST(json_extract_string(j, '$') AS JSON) END, j)`

/**
 * Returns an expression for the text at the path, or NULL. A name that an object lacks matches in another letter case, the JSON
 * can be inside further strings, and `log.level` is also the one name "log.level".
 */
export function readJsonPathSql(textSql: string, path: readonly string[]): string {
  const exactPath = quoteStringLiteral(`$.${path.map((name) => JSON.stringify(name)).join('.')}`)
  const searches = listSpellings(path).map((names) => names.reduce(readChildSql, `${textSql}::JSON`))
  // The search parses the text several times, so it is only for the records that lack the path as it is written.
  return `CASE WHEN json_valid(${textSql}) THEN coalesce(json_extract_string(${textSql}, ${exactPath}), json_extract_string(coalesce(${searches.join(', ')}), '$')) END`
}

/** Like `readJsonPathSql`, but the path can pass lists and end in one. Returns an expression for the list of all texts, or NULL. */
export function readJsonListSql(textSql: string, path: readonly string[]): string {
  const toItems = (listSql: string) =>
    `flatten(list_transform(${listSql}, lambda j: if(json_type(j) = 'ARRAY', json_extract(j, '$[*]'), [j])))`
  const readChildren = (listSql: string, name: string) => {
    const parents = toItems(toItems(`list_transform(${listSql}, lambda j: ${OPENED_STRING})`))
    return `list_filter(list_transform(${parents}, lambda j: ${readChildSql('j', name)}), lambda j: j IS NOT NULL)`
  }
  const searches = listSpellings(path).map((names) => names.reduce(readChildren, `[${textSql}::JSON]`))
  const found = `list_filter([${searches.join(', ')}], lambda found: len(found) > 0)[1]`
  return `CASE WHEN json_valid(${textSql}) THEN list_transform(${toItems(found)}, lambda j: json_extract_string(j, '$')) END`
}

function listSpellings(path: readonly string[]): string[][] {
  return path.map((_, index) => [...path.slice(0, -1 - index), path.slice(-1 - index).join('.')])
}

function readChildSql(jsonSql: string, name: string): string {
  const opened = bind(jsonSql, OPENED_STRING)
  const literal = quoteStringLiteral(name)
  const key = `if(list_contains(json_keys(j), ${literal}), ${literal}, list_filter(json_keys(j), lambda k: lower(k) = lower(${literal}))[1])`
  return bind(opened, `json_extract(j, '/' || replace(replace(${key}, '~', '~0'), '/', '~1'))`)
}

/** Calls a value `j` in `body`, so that the length of the expression grows only linearly with the path. */
function bind(valueSql: string, body: string): string {
  return `list_transform([${valueSql}], lambda j: ${body})[1]`
}
