import { SENTENCE_FIELD, showQuotes } from '#broker/data'
import type { Transport } from '#contract/envelope'

const MAX_DEPTH = 16

/** Replaces the marks `⟦…⟧` in all messages of the back end, so that no page has to. Masking has used them by then. */
export function showQuotesIn(transport: Transport): Transport {
  return {
    send: (message) => transport.send(message),
    onMessage: (listener) =>
      transport.onMessage((message) => {
        replaceMarks(message, '', 0)
        listener(message)
      }),
    onClose: (listener) => transport.onClose(listener),
    close: () => transport.close(),
  }
}

/** Changes the value in place, because a copy of each page of records would cost time. */
function replaceMarks(value: unknown, field: string, depth: number): void {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || depth > MAX_DEPTH) return
  const isList = Array.isArray(value)
  for (const key of Object.keys(value)) {
    const item: unknown = Reflect.get(value, key)
    // A warning can be an object with a text.
    const name = isList || key === 'text' ? field : key
    if (typeof item !== 'string') replaceMarks(item, name, depth + 1)
    else if (item.includes('⟦') && SENTENCE_FIELD.test(name)) Reflect.set(value, key, showQuotes(item))
  }
}
