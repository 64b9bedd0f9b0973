/** Corrects the types that DuckDB chooses for JSON files, if these would change a value. */
import { checkJsonNumbers, MAY_ROUND_NUMBER } from './check-json-numbers.ts'
import { checkJsonTimes, MAY_CHANGE_TIME } from './check-json-times.ts'
import type { ReaderCall, ReaderCorrection } from './reader-call.ts'

const LAYOUT_OPTION = /^(format|compression|ignore_errors|maximum_object_size)$/

/** Returns null if the call chooses the types. */
export async function checkJsonValues(call: ReaderCall): Promise<ReaderCorrection | null> {
  if (call.options.has('columns') || call.usedNames?.length === 0) return null
  const layout = [...new Map([['format', "'auto'"], ...call.options])]
    .filter(([name]) => LAYOUT_OPTION.test(name))
    .map(([name, value]) => `, ${name} = ${value}`)
  const source = `read_json_objects(${call.files}${layout.join('')})`
  if ((await call.describe(source)).length === 0) return null
  // The types need another read of all rows, which most files are spared.
  const candidate = `FROM ${source} WHERE regexp_matches(json, '${MAY_CHANGE_TIME}') OR ${MAY_ROUND_NUMBER} LIMIT 1`
  if ((await call.connection.run(candidate)).rowCount === 0) return null
  const columns = await call.describe(call.print())
  const numbers = await checkJsonNumbers(call, source, columns)
  const times = await checkJsonTimes(call, source, columns)
  return times === null ? numbers : { expressions: new Map(), ...numbers, ...times }
}
