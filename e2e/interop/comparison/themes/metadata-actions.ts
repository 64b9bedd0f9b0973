/** Short forms of the actions that need nothing from the response. */
import type { AnyApiCodec } from '#broker/protocol/codec'
import type { Message } from '../request-shapes.ts'
import type { Action, SendOptions, Sequence } from '../sequence.ts'

export function createMetadataActions(s: Sequence) {
  const ask = (api: AnyApiCodec, draft: Message, options?: SendOptions) =>
    s.ask(api, draft, { brokerId: 1, ...options })
  return {
    read: (api: AnyApiCodec, createDraft: () => Message, options?: SendOptions): Action => ({
      api,
      run: () => ask(api, createDraft(), options),
    }),
    /** Also waits until every broker knows the change. */
    change: (api: AnyApiCodec, createDraft: () => Message, options?: SendOptions): Action => ({
      api,
      run: async () => {
        await ask(api, createDraft(), options)
        await s.settle()
      },
    }),
  }
}
