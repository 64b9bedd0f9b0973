/** Measures the page Data flow in Chromium, on a cluster with 2,000 topics and 500 groups that read four topics each. */
import type { Page } from 'playwright'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { goToRoute } from '../../e2e/ui/screens/shell.ts'
import type { Metric } from '../metric.ts'
import { measureInApp, measureMs, watchFrames } from '../window/app-page.ts'

const TOPIC_COUNT = 2_000
const GROUP_COUNT = 500
/** With this many name prefixes, the folded map is close to the most nodes that the page draws. */
const TEAM_COUNT = 125
const PAN_STEPS = 240
/** Longer than two samples of the app, so that the page has all groups and their rates. */
const SETTLE_MS = 25_000

/** Returns null if Chromium is not installed. */
export function run(): Promise<readonly Metric[] | null> {
  return measureInApp(async (page, bootstrap) => {
    await fillCluster(bootstrap)
    await page.waitForTimeout(SETTLE_MS)
    const openMs = await measureMs(async () => {
      await goToRoute(page, '#/c/local/data-flow')
      await page.waitForFunction(() => document.querySelector('[data-node]') !== null)
    })
    await page.getByText(`${GROUP_COUNT} groups`).waitFor()
    await page.getByRole('button', { name: 'Whole map' }).click()
    await page.locator('[data-fold]').first().waitFor()
    const nodeCount = await page.locator('[data-node]').count()
    return [
      { metric: 'Data flow of 2,000 topics and 500 groups: open', unit: 'ms', value: openMs, budget: 2_000 },
      {
        metric: `Data flow: pan, ${nodeCount} nodes drawn`,
        unit: 'frames/s',
        value: await pan(page),
        budget: 50,
      },
    ]
  })
}

async function fillCluster(bootstrap: string): Promise<void> {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  const topics = Array.from({ length: TOPIC_COUNT }, (_, index) => `team${index % TEAM_COUNT}.topic${index}`)
  const results = await client.admin.createTopics(
    topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
    { timeoutMs: 120_000 },
  )
  for (const { error } of results) if (error !== null) throw error
  const producer = client.producer({})
  await Promise.all(topics.map((topic) => producer.send({ topic, key: null, value: Buffer.from('{}') })))
  await producer.close()
  const topicsPerGroup = TOPIC_COUNT / GROUP_COUNT
  for (let index = 0; index < GROUP_COUNT; index += 1)
    await client.admin.alterGroupOffsets(
      `team${index % TEAM_COUNT}.group${index}`,
      topics
        .slice(index * topicsPerGroup, (index + 1) * topicsPerGroup)
        .map((topic) => ({ topic, partition: 0, offset: 0 })),
    )
  await client.close()
}

/** Drags the background of the map up and down, and returns the frames per second. */
async function pan(page: Page): Promise<number> {
  const map = page.getByRole('group', { name: 'Data flow map' })
  const { x = 0, y = 0, height = 0 } = (await map.boundingBox()) ?? {}
  const [left, top, bottom] = [x + 4, y + 20, y + height - 30]
  await page.mouse.move(left, bottom)
  await page.mouse.down()
  const readFrameStats = await watchFrames(page)
  for (const to of [top, bottom, top]) await page.mouse.move(left, to, { steps: PAN_STEPS / 3 })
  const { perSecond } = await readFrameStats()
  await page.mouse.up()
  if ((await map.evaluate(({ scrollTop }) => scrollTop)) === 0) throw new TypeError('the map did not move')
  return perSecond
}
