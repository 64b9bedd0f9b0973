/** Adds the connectors and the query when they are asked for, keeps the source busy, and limits their disk use. */

import { delay, describeError, SECOND_MS } from '#broker/base'
import { systemRuntime } from '#broker/system'
import type { DemoService } from '#contract/kafka/local-cluster'
import { limitAge, type ServiceContext } from './claim-topics.ts'
import { addDemoConnectors } from './connectors.ts'
import { readDemoFile, updateDemoFile } from './demo-store.ts'
import { changeOffsetSegments } from './offset-topics.ts'
import { addDemoQuery, INTERNAL_QUERY_TOPIC } from './query.ts'
import { addDeliveries, deleteOldSinkFiles } from './warehouse.ts'

const ADD_SERVICE = { connect: addDemoConnectors, ksql: addDemoQuery }
const TICK_MS = SECOND_MS
/** The interval of the clean-up, and of deliveries while no window is visible. */
const SLOW_TICK_COUNT = 10

/** Runs until the signal aborts. A failure does not stop the shop; `onResult` receives it, or null. */
export async function runServices(
  context: ServiceContext,
  {
    pendingServices,
    isWatched,
    onResult,
  }: {
    readonly pendingServices: Set<DemoService>
    readonly isWatched: () => boolean
    readonly onResult: (error: string | null) => void
  },
): Promise<void> {
  const { directory, folder, services, signal } = context
  const { clock, random } = systemRuntime
  const addedServices = new Set(readDemoFile(directory).addedServices)
  const limitedTopicIds = new Set<string>()
  const work = async (isSlowTick: boolean) => {
    if (addedServices.has('connect') && (isSlowTick || isWatched())) addDeliveries(folder, random)
    if (addedServices.has('connect') && isSlowTick) deleteOldSinkFiles(folder, clock.nowMs())
    if (addedServices.has('ksql') && isSlowTick) await limitQueryTopics(context, limitedTopicIds)
    for (const name of pendingServices) {
      const endpoint = services?.[name]?.endpoint
      if (endpoint && !addedServices.has(name) && (await ADD_SERVICE[name](context, endpoint)))
        updateDemoFile(directory, { addedServices: [...addedServices.add(name)] })
      pendingServices.delete(name)
    }
    if (isSlowTick) await changeOffsetSegments(context, 'set').catch(() => {}) // a node is down; a later tick tries again
  }
  for (let tick = 0; !signal.aborted; tick += 1) {
    const error = await work(tick % SLOW_TICK_COUNT === 0).then(() => null, describeError)
    if (!signal.aborted) onResult(error)
    await delay(clock, error === null ? TICK_MS : SLOW_TICK_COUNT * TICK_MS, signal).catch(() => {}) // rejects only on abort
  }
}

/** The query creates these topics in the background, and again when it is reprocessed. */
async function limitQueryTopics(context: ServiceContext, limitedTopicIds: Set<string>): Promise<void> {
  const { topics } = await context.client.metadata({ fresh: true, signal: context.signal })
  for (const [name, { topicId }] of topics) {
    if (topicId === null || !INTERNAL_QUERY_TOPIC.test(name) || limitedTopicIds.has(topicId)) continue
    await limitAge(context, name)
    limitedTopicIds.add(topicId)
  }
}
