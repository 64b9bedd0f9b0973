import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'

/** Previews have no DuckDB. They show the empty page and its errors. */
export function fakeSql(): AppClient['sql'] {
  const unsupported = () => {
    throw new AppError('unsupported', 'The preview cannot run SQL.')
  }
  const reject = async () => unsupported()
  const empty = async () => []
  return {
    run: unsupported,
    rows: reject,
    export: reject,
    produce: reject,
    pin: reject,
    save: reject,
    deleteSnapshots: reject,
    explain: empty,
    columns: empty,
    functions: empty,
    history: empty,
    saved: empty,
    catalog: async () => ({ kafkaTables: [], filesFolder: 'files', files: [] }),
  }
}
