import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'

/** A fake SQL service. UI previews run without DuckDB, so the SQL page shows only its empty and error states. */
export function fakeSql(): AppClient['sql'] {
  const throwUnsupported = () => {
    throw new AppError('unsupported', 'The fake client cannot run SQL.')
  }
  const reject = async () => throwUnsupported()
  const returnEmptyList = async () => []
  return {
    run: throwUnsupported,
    rows: reject,
    export: reject,
    planProduce: reject,
    produce: reject,
    pin: reject,
    save: reject,
    deleteSnapshots: reject,
    explain: returnEmptyList,
    columns: returnEmptyList,
    functions: returnEmptyList,
    history: returnEmptyList,
    saved: returnEmptyList,
    catalog: async () => ({ kafkaTables: [], filesFolder: 'files', files: [] }),
  }
}
