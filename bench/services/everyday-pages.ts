/** The everyday jobs of the window, for `everyday.bench.ts`. Each opens a page on a connection that has read nothing. */
import type { Page } from 'playwright'
import { goToRoute } from '../../e2e/ui/screens/shell.ts'
import { connectorAt, orderAt, range, topicAt } from '../../electron/testing/everyday/fill-cluster.ts'
import type { Facts } from '../../electron/testing/everyday/jobs.ts'
import { measureMs } from '../window/app-page.ts'

export interface PageJob {
  readonly name: string
  readonly route: string
  /** A text of the first content. */
  readonly first: string | RegExp
  /** Runs after the first content, and is not timed. */
  readonly prepare?: (page: Page) => Promise<unknown>
  /** Ends when the job is done. By default, that is when the page shows nothing as loading. */
  readonly finish?: (page: Page) => Promise<unknown>
  readonly facts: Facts
}

const show = (page: Page, text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor()

async function copyAll(page: Page, written: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Start copying' }).click()
  await page.getByRole('region', { name: 'Progress', exact: true }).getByText(written).first().waitFor()
}

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click()

async function exportCluster(page: Page): Promise<void> {
  await click(page, 'Export cluster')
  await click(page, 'Export')
  await page.locator('.view-lines').getByText('apiVersion').first().waitFor()
}

/** In a route, it stands for the id of a second connection to the same servers. */
export const OTHER_CONNECTION = '{other}'

export const PAGE_JOBS: readonly PageJob[] = [
  {
    name: 'Overview',
    route: 'overview',
    first: /partitions have a leader|127\.0\.0\.\d|orders-json/,
    facts: 'health',
    finish: (page) => Promise.all([show(page, /^billing$/), show(page, 'orders-avro')]),
  },
  { name: 'Topics', route: 'topics', first: 'orders-avro', facts: 'topics' },
  { name: 'a topic, Avro', route: 'topics/orders-avro', first: /^order-\d/, facts: 'last' },
  { name: 'a topic, many schema ids', route: 'topics/events', first: /^order-\d/, facts: 'lastOfManyIds' },
  { name: 'dead letters', route: 'topics/orders-json-dlt/dead-letters', first: /order-\d/, facts: 'last' },
  {
    name: 'Produce panel',
    route: 'topics/orders-avro?tab=messages&produce=true',
    first: /^Send/,
    facts: 'produceOne',
    finish: (page) =>
      page
        .getByRole('region', { name: 'Produce to orders-avro' })
        .getByText(/^Schema v\d/)
        .first()
        .waitFor(),
  },
  {
    name: 'Copy 100,000 records',
    route: 'topics/orders-json',
    first: /^order-\d/,
    facts: 'copy',
    finish: async (page) => {
      await page.getByRole('button', { name: 'Copy records', exact: true }).click()
      const target = page.getByRole('region', { name: 'To', exact: true })
      await target.getByRole('combobox', { name: 'Topic' }).fill('copied-in-window')
      await page.keyboard.press('Tab')
      await copyAll(page, /100.000 written/)
    },
  },
  {
    name: 'Import 10,000 rows as Avro',
    route: `topics/${topicAt(1)}`,
    first: topicAt(1),
    facts: 'produce',
    finish: async (page) => {
      await page.getByRole('button', { name: 'Topic actions' }).waitFor()
      const lines = range(10_000).map((id) => `${JSON.stringify(orderAt(id))}\n`)
      await page.evaluate((text) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File([text], 'orders.ndjson'))
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
      }, lines.join(''))
      await copyAll(page, /10.000 written/)
    },
  },
  { name: 'Groups', route: 'groups', first: 'billing', facts: 'groups' },
  { name: 'a group', route: 'groups/billing', first: 'orders-json', facts: 'group' },
  {
    name: 'a group with a tenth of the topics',
    route: 'groups/team0-archive',
    first: /shipment-\d/,
    facts: 'group',
  },
  { name: 'Schemas', route: 'schemas', first: 'orders-avro-value', facts: 'subjects' },
  {
    name: 'Schemas, filtered by type and name',
    route: 'schemas',
    first: 'orders-avro-value',
    facts: 'subjects',
    finish: async (page) => {
      await page.getByRole('radio', { name: /^Avro/ }).click()
      await page.getByLabel('Filter schemas').fill('shipment-198')
      await page.getByRole('radio', { name: /^Avro\s*\d/ }).waitFor()
      await show(page, topicAt(198))
    },
  },
  {
    name: 'Config as code, Export cluster',
    route: 'configuration',
    first: 'Export cluster',
    facts: 'everything',
    finish: exportCluster,
  },
  {
    name: 'Config as code, Plan',
    route: 'configuration',
    first: 'Export cluster',
    facts: 'everything',
    // The files of the previous job are still open, unless that job was not selected.
    prepare: async (page) =>
      (await page.getByRole('button', { name: 'Close file' }).isVisible()) || exportCluster(page),
    finish: async (page) => {
      await click(page, 'Plan')
      await show(page, 'The cluster matches the files.')
    },
  },
  {
    name: 'Config as code, Compare',
    route: `configuration?view=compare&source=${OTHER_CONNECTION}`,
    first: 'Make a local copy',
    facts: 'everything',
    finish: (page) => show(page, 'No differences'),
  },
  { name: 'a subject', route: 'schemas/orders-avro-value', first: 'extra3', facts: 'subject' },
  { name: 'Connect', route: 'connect', first: connectorAt(0), facts: 'connectors' },
  { name: 'a connector', route: `connect/${connectorAt(0)}`, first: topicAt(0), facts: 'connectors' },
  { name: 'ACLs', route: 'acls', first: /team0/, facts: 'acls' },
  { name: 'My access', route: 'my-access', first: /ANONYMOUS|All topics|Topics/, facts: 'topics' },
  { name: 'Brokers', route: 'brokers', first: /127\.0\.0\.\d/, facts: 'topics' },
  {
    name: 'Data flow',
    route: 'data-flow',
    first: /\d topics/,
    facts: 'health',
    finish: (page) => show(page, /\d+ groups/),
  },
  {
    name: 'Topics, sorted by size',
    route: 'topics',
    first: 'orders-avro',
    facts: 'topics',
    finish: async (page) => {
      await page.getByRole('columnheader', { name: /^Size/ }).click()
      await page
        .getByRole('row')
        .nth(1)
        .getByText(/^(orders|copied|plain)/)
        .waitFor()
    },
  },
  {
    name: 'reset preview of a group with a tenth of the topics',
    route: 'groups/team0-archive?view=reset',
    first: /shipment-\d/,
    facts: 'group',
  },
  ...[
    { name: 'topic', text: 'SELECT * FROM ordersj', option: /orders-json/ },
    { name: 'column', text: 'FROM "orders-json" SELECT amo', option: /amount/ },
  ].map(
    ({ name, text, option }): PageJob => ({
      name: `SQL, completion of a ${name}`,
      route: 'sql',
      first: 'Run',
      facts: name === 'topic' ? 'topics' : 'last',
      finish: async (page) => {
        await page.locator('.monaco-editor').first().click()
        await page.keyboard.press('ControlOrMeta+a')
        await page.keyboard.insertText(text)
        await page.keyboard.press('Control+Space')
        await page.locator('.suggest-widget').getByText(option).first().waitFor()
      },
    }),
  ),
  {
    name: 'command palette',
    route: 'my-access',
    first: /ANONYMOUS|All topics|Topics/,
    facts: 'topics',
    finish: async (page) => {
      await page.keyboard.press('ControlOrMeta+k')
      await page.keyboard.type('shipment-199')
      await page
        .getByRole('option', { name: /shipment-199/ })
        .first()
        .waitFor()
    },
  },
]

/** Returns the times until the first content, and until the job is done. */
export async function timePage(
  page: Page,
  connectionId: string,
  job: PageJob,
): Promise<{ firstMs: number; doneMs: number }> {
  const firstMs = await measureMs(async () => {
    await goToRoute(page, `#/c/${connectionId}/${job.route}`)
    await show(page, job.first)
  })
  await job.prepare?.(page)
  const restMs = await measureMs(async () => {
    await (job.finish?.(page) ??
      page.getByRole('main').locator('[aria-busy="true"]').first().waitFor({ state: 'detached' }))
  })
  await page.keyboard.press('Escape')
  return { firstMs, doneMs: firstMs + restMs }
}
