/** Keeps a warning about each row of a table from flooding the worker. */
import { BoundedCache } from '../../../base/index.ts'
import type { SourceContext } from '../plugin.ts'

const MAX_REMEMBERED_WARNINGS = 10_000

/** Returns a function that passes on each text once. */
export function warnOnce(context: Pick<SourceContext, 'warn'>): (text: string) => void {
  const texts = new BoundedCache<string, true>(MAX_REMEMBERED_WARNINGS)
  return (text) => {
    if (texts.has(text)) return
    texts.set(text, true)
    context.warn(text)
  }
}
