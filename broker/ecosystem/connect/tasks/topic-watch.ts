/** Notices that a topic of a sink was deleted, or created again. A consumer would continue at its old offsets. */
import type { SinkTask } from '../plugin.ts'
import type { TaskContext } from './task-context.ts'

/** The name of the topic follows. The value is its id. */
export const TOPIC_NOTE_PREFIX = 'topic/'

/** Compares the ids of topics with those that this task, and before it the connector, has seen. */
export class TopicWatch {
  readonly #context: TaskContext
  readonly #ids = new Map<string, string>()

  constructor(context: TaskContext) {
    this.#context = context
  }

  /** Returns the topics that are missing, and those that were replaced while this task read them. */
  async check(
    task: SinkTask,
    names: readonly string[],
    options: { readonly fresh: boolean; readonly signal?: AbortSignal },
  ): Promise<Record<'missing' | 'replaced', string[]>> {
    const { client, notes, send } = this.#context
    const result: Record<'missing' | 'replaced', string[]> = { missing: [], replaced: [] }
    if (names.length === 0) return result
    // While the brokers are down, the consumer waits for them, and nothing can be committed.
    const metadata = await client.metadata({ topics: [...new Set(names)], ...options }).catch(() => null)
    for (const name of new Set(names)) {
      const { topicId = null, error = null } = metadata?.topics.get(name) ?? {}
      if (error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') result.missing.push(name)
      if (error !== null || topicId === null) continue
      if (topicId !== (this.#ids.get(name) ?? topicId)) result.replaced.push(name)
      if (topicId !== (notes.entries.get(TOPIC_NOTE_PREFIX + name) ?? topicId)) {
        await task.checkRecreatedTopic?.(name)
        send({
          type: 'warning',
          text: `The topic ${name} was deleted and created again. The sink reads the new topic, and lacks what it had not read of the old one.`,
        })
      }
      this.#ids.set(name, topicId)
      notes.set(TOPIC_NOTE_PREFIX + name, topicId)
    }
    return result
  }
}
