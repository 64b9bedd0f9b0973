import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { KafkaClient } from '#broker/client'
import type { Application } from '#broker/model/applications/application'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readDemoFile, updateDemoFile } from './demo-store.ts'
import { watchVisitors } from './watch-visitors.ts'

const application = (name: string, kind: 'reads' | 'writes', topic: string, isOwn = false) =>
  ({ name, isOwn, reads: [], writes: [], [kind]: [{ topic }] }) as unknown as Application // the watcher reads no more

it.each(['shop', 'loupe'])(
  'tells of a reader, and gives up a topic and its own limits for the writer %s',
  async (writer) => {
    const directory = createTemporaryFolder('visitors')
    updateDemoFile(directory, { topicIds: { orders: 'id-1', clicks: 'id-2' } })
    const removedConfigs: string[] = []
    const configs = [
      { name: 'retention.ms', value: '1200000' },
      { name: 'retention.bytes', value: '77' }, // the user's own value
    ]
    const admin = {
      describeConfigs: async () => [{ error: null, configs }],
      alterConfigs: async (topic: { name: string }, changes: { name: string }[]) =>
        removedConfigs.push(...changes.map(({ name }) => `${topic.name} ${name}`)),
    }
    const clock = new ManualClock()
    const sentences: string[] = []
    const applications = [
      application('demo-storefront', 'writes', 'orders'),
      application('loupe', 'reads', 'orders', true),
      application('billing', 'writes', 'invoices'),
    ]
    const watching = watchVisitors(
      { admin } as unknown as KafkaClient, // the watcher calls no more
      {
        directory,
        clock,
        ownTopics: new Set(['orders', 'clicks']),
        listApplications: async () => applications,
        onVisitor: (sentence) => sentences.push(sentence),
      },
      new AbortController().signal,
    )
    const check = async (...visitors: Application[]) => {
      applications.push(...visitors)
      clock.advance(5_000)
      await new Promise(setImmediate)
      return sentences.splice(0).join()
    }

    expect(await check()).toBe('')
    expect(await check(application('reports', 'reads', 'clicks'))).toMatch(/^reports reads clicks/)
    expect(removedConfigs).toEqual([])
    expect(await check(application(writer, 'writes', 'orders', writer === 'loupe'))).toContain(
      `${writer} writes to orders`,
    )
    await watching
    expect(removedConfigs).toEqual(['orders retention.ms'])
    expect(readDemoFile(directory).givenTopicIds).toEqual(['id-1'])
  },
)
