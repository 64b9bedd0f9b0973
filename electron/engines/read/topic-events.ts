import type { ReadEvent } from '#contract/kafka/messages'

/** An event of one of several reads. `error` ends only the read of its topic. */
export type TopicEvent = { readonly topic: string } & (
  | ReadEvent
  | { readonly type: 'error'; readonly message: string }
)
