import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'

/** UI previews run without DuckDB, so they show only the empty and error states. */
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
