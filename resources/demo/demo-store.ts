/** Remembers what the demo has created. Everything else is the user's. */
import path from 'node:path'
import { z } from 'zod'
import { silentLogger } from '#broker/base'
import { DemoService } from '#contract/kafka/local-cluster'
import { JsonStore } from '../../electron/store/json-store.ts'

const DemoFile = z.object({
  /**
   * The id of each topic. An id is null from just before the topic is created, so that a crash loses no topic. The
   * whole is null if the demo has stored nothing.
   */
  topicIds: z.record(z.string(), z.string().nullable()).nullable(),
  /** The demo adds each part once, so that a connector or query that the user deletes stays deleted. */
  addedServices: z.array(DemoService),
  /** The topics that the demo no longer uses, because an application of the user writes to them. */
  givenTopicIds: z.array(z.string()).default([]),
})
type DemoFile = z.infer<typeof DemoFile>

export function readDemoFile(directory: string): DemoFile {
  return openStore(directory).value
}

export function updateDemoFile(directory: string, change: Partial<DemoFile>): void {
  const store = openStore(directory)
  store.save({ ...store.value, ...change })
}

function openStore(directory: string) {
  return new JsonStore({
    file: path.join(directory, 'demo.json'),
    schema: DemoFile,
    initialValue: { topicIds: null, addedServices: [], givenTopicIds: [] },
    migrations: [(topicIds) => ({ topicIds, addedServices: [] })],
    logger: silentLogger,
  })
}
