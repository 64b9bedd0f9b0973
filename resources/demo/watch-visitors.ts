/** Notices when the user or one of their applications uses a topic of the demo, and leaves it the topics that it writes. */

import { type Clock, delay } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { Application } from '#broker/model'
import { isDemoClient } from '#logic/demo-shop'
import { liftLimits } from './claim-topics.ts'
import { readDemoFile, updateDemoFile } from './demo-store.ts'

/** Far shorter than the retention of the demo, so that no record of the user expires before the check. */
const CHECK_INTERVAL_MS = 5_000

export interface VisitorOptions {
  /** The data directory of the cluster. */
  readonly directory: string
  readonly listApplications: () => Promise<readonly Application[]>
  /** Gets a sentence for the user at each check, while a topic of the demo is in use. */
  readonly onVisitor: (sentence: string) => void
}

/** Resolves when the demo has given up a topic, and must start again without it. */
export async function watchVisitors(
  client: KafkaClient,
  {
    directory,
    listApplications,
    onVisitor,
    ownTopics,
    clock,
  }: VisitorOptions & { readonly ownTopics: ReadonlySet<string>; readonly clock: Clock },
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    await delay(clock, CHECK_INTERVAL_MS, signal)
    const visitors = (await listApplications()).filter(({ name }) => !isDemoClient(name))
    const findUse = (kind: 'reads' | 'writes') =>
      visitors
        // Records that the user writes with Loupe must not expire either.
        .filter(({ isOwn }) => !isOwn || kind === 'writes')
        .flatMap(({ name, [kind]: uses }) => uses.map(({ topic }) => ({ name, topic })))
        .find(({ topic }) => ownTopics.has(topic))
    const [write, read] = [findUse('writes'), findUse('reads')]
    if (write !== undefined) {
      await liftLimits(client, write.topic, signal)
      const { topicIds, givenTopicIds } = readDemoFile(directory)
      updateDemoFile(directory, { givenTopicIds: [...givenTopicIds, topicIds?.[write.topic] ?? ''] })
      return onVisitor(
        `${write.name} writes to ${write.topic}, a topic of the demo shop. The demo has stopped using it, but its records are still there.`,
      )
    }
    if (read !== undefined)
      onVisitor(`${read.name} reads ${read.topic}, so it gets the records of the demo shop.`)
  }
}
