/** Runs the reads of many topics side by side. They start in one turn of the event loop, so they share their requests. */
import { setMaxListeners } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { ChangeNotifier, type Clock, describeError } from '#broker/base'
import type { ReadEvent, ScanInput } from '#contract/kafka/messages'
import type { TopicEvent } from '../topic-events.ts'

interface ReadOptions {
  readonly read: (input: ScanInput, signal: AbortSignal) => AsyncIterable<ReadEvent>
  readonly clock: Clock
  readonly signal: AbortSignal
}

/** Yields at most one event of each topic at a time, and a read waits until its event was taken. */
export async function* readTopics(
  inputs: readonly ScanInput[],
  options: ReadOptions,
): AsyncGenerator<TopicEvent[]> {
  const controller = new AbortController()
  const signal = AbortSignal.any([options.signal, controller.signal])
  setMaxListeners(0, signal) // a few for each topic
  const notifier = new ChangeNotifier()
  const reads = new Map(
    inputs.map((input) => [input.topic, options.read(input, signal)[Symbol.asyncIterator]()]),
  )
  const events: TopicEvent[] = []
  const pull = async (topic: string) => {
    try {
      const next = await reads.get(topic)?.next()
      if (next === undefined || next.done) reads.delete(topic)
      else events.push({ ...next.value, topic })
    } catch (error) {
      events.push({ type: 'error', topic, message: describeError(error) })
    }
    notifier.notify()
  }
  try {
    for (const topic of reads.keys()) void pull(topic)
    while (reads.size > 0) {
      await notifier.wait(options.clock, Number.POSITIVE_INFINITY, signal)
      await nextTurn() // for the other topics of the same response
      const taken = events.splice(0)
      if (taken.length > 0) yield taken
      for (const { topic } of taken) void pull(topic)
    }
  } finally {
    controller.abort()
    await Promise.allSettled([...reads.values()].map(async (read) => read.return?.()))
  }
}
