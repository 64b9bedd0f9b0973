import { Task } from '../task/task.ts'
import { prepareSerdes, readBatch } from './read-batch.ts'
import type { RunContext } from './runner-types.ts'
import { closeQuietly, SOURCE_CONSUMER_OPTIONS } from './session.ts'
import { createHost } from './task-set.ts'
import { listOffsets, type TopicPlan } from './topic-plan.ts'

/** Reads the topics of the global tables until the runner stops. Calls `onLoaded` when it has reached their ends. */
export async function followGlobalTables(
  run: RunContext,
  plan: TopicPlan,
  onLoaded: () => void,
): Promise<void> {
  const { nodes, sourceTopics } = run.layout.global
  if (nodes.length === 0) return onLoaded()
  const task = new Task(nodes, { ...createHost(run), isCacheEnabled: false })
  const partitions = sourceTopics.flatMap((topic) => plan.partitionsOf(topic))
  const endOffsets = await listOffsets(run, partitions, 'stable-end')
  const consumer = run.options.client.consumer(SOURCE_CONSUMER_OPTIONS)
  try {
    consumer.assign(partitions.map((partition) => ({ ...partition, offset: 'earliest' })))
    for (;;) {
      if (
        partitions.every(
          ({ topic, partition }, index) =>
            (consumer.position(topic, partition) ?? 0) >= (endOffsets[index] ?? 0),
        )
      )
        onLoaded()
      for (const batch of await consumer.pollBatches({ signal: run.signal })) {
        const input = task.inputs.find(({ topic }) => topic.name === batch.topic)
        if (input === undefined) continue
        const records = readBatch(batch)
        await run.waitOutOutage(() => prepareSerdes(input, records))
        input.add(records)
        while (input.size > 0) task.process(input)
        for (const store of run.globalStores.values()) store.commit()
      }
      run.checkStateSize()
    }
  } finally {
    await closeQuietly(run, consumer.close())
  }
}
