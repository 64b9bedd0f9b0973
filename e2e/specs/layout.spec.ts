/**
 * Opens every route of the app's router, each of its views and the main dialogs, in a small and a usual window, with long
 * names and the inspector open. It fails on a cut title or header, on overlapping controls, and on lost focus.
 */
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { KafkaClient, systemRuntime } from '#broker'
import { scaleTimeout } from '#broker/testing/time-limits'
import { toResetInput } from '#contract/logic/single-change'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { expect, test } from '../fixtures.ts'
import { findClippedControls } from '../screens/clipping.ts'
import { createTopic } from '../screens/kafka-client.ts'
import { findCutHeadings, findLostFocus, findOverlaps, findSpills } from '../screens/layout.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, openView, waitForLocalCluster } from '../screens/shell.ts'
import { callLocal, createConnector, mirrorToStandby, runSql } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })

const SIZES = [
  { width: 1100, height: 700 },
  { width: 1440, height: 900 },
] as const

const TOPIC = 'eu-central-1.payments.settlement-reconciliation.card-authorisations.v12.dead-letters'
const GROUP = 'settlement-reconciliation-service.card-authorisations.eu-central-1.blue'
const CLIENT = 'settlement-reconciliation-service-card-authorisations-producer'
const CONNECTOR = 'card-authorisations-to-the-settlement-archive-eu-central-sink'
const TABLE = 'AUTHORISATIONS_BY_CUSTOMER_AND_SETTLEMENT_PERIOD'

/** The value of each parameter of a route. A new parameter fails the test until it is listed. */
const PARAMETERS: Readonly<Record<string, string>> = {
  connectionId: 'local',
  topic: TOPIC,
  groupId: GROUP,
  client: CLIENT,
  subject: `${TOPIC}-value`,
  connector: CONNECTOR,
  queryId: `CTAS_${TABLE}_1`,
  broker: '1',
  name: 'Authorisations by customer, settlement period and acquiring bank',
  number: '1',
  id: 'new',
  guide: 'guides.compare',
}
const MIRROR = 'local-cluster-to-standby-source'

const TOPIC_PAGE = `/c/local/topics/${TOPIC}`
const GROUP_PAGE = `/c/local/groups/${GROUP}`
/** Parts of pages that no route and no tab opens. */
const PANELS = [`${TOPIC_PAGE}?tab=messages&produce=true`, `${GROUP_PAGE}?view=reset`]

/** The page, the button that opens the dialog, and the entry of that button's menu. */
const DIALOGS: readonly (readonly [route: string, button: string | RegExp, menuItem?: string])[] = [
  ['/c/local/topics', 'New topic'],
  ['/c/local/topics', /^Connection/, 'Add connection'],
  ['/c/local/topics', 'Help', 'Keyboard shortcuts'],
  ['/c/local/topics', /^Go to/],
  [TOPIC_PAGE, 'Topic actions', 'Add partitions'],
  [TOPIC_PAGE, 'Topic actions', 'Delete all records'],
  [TOPIC_PAGE, 'Topic actions', 'Delete topic'],
  [`${TOPIC_PAGE}/dead-letters`, /^Send back/],
  [`${TOPIC_PAGE}/dead-letters`, 'Headers…'],
  ['/c/local/groups', 'New group'],
  [GROUP_PAGE, 'Group actions', 'Clone'],
  [GROUP_PAGE, 'Group actions', 'Delete group'],
  [`/c/local/clients/${CLIENT}`, 'Derive ACLs'],
  ['/c/local/schemas', 'New schema'],
  [`/c/local/schemas/${TOPIC}-value`, 'Schema actions', 'Change compatibility'],
  ['/c/local/metrics?view=alerts', 'New rule'],
  ['/c/local/metrics?view=alerts', 'More actions', 'Metrics endpoints'],
  ['/c/local/acls?view=quotas', 'New quota'],
  ['/c/local/acls?view=users', 'New user'],
  ['/local-cluster', 'New cluster'],
  ['/local-cluster', 'Client settings'],
]

async function findProblems(page: Page): Promise<string[]> {
  const problems = await Promise.all([
    findCutHeadings(page),
    findOverlaps(page),
    findSpills(page),
    findLostFocus(page),
    findClippedControls(page).then((names) => names.map((name) => `clipped: ${name}`)),
  ])
  return problems.flat()
}

/** Checks both sizes, beginning with the current one. Resizing is the slow part. */
async function checkSizes(page: Page, name: string): Promise<void> {
  for (const size of page.viewportSize()?.width === SIZES[0].width ? SIZES : SIZES.toReversed()) {
    await page.setViewportSize(size)
    await waitForFrames(page)
    await expect
      .configure({ soft: true })
      .poll(() => findProblems(page), { message: `${name} at ${size.width}`, timeout: scaleTimeout(1_000) })
      .toEqual([])
    await saveScreenshot(
      page,
      `layout-${name.replaceAll(TOPIC, 'topic').replaceAll(/\W+/g, '-')}-${size.width}`,
    )
  }
}

function waitForFrames(page: Page): Promise<unknown> {
  return page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
}

async function waitForContent(page: Page): Promise<void> {
  await waitForFrames(page)
  await expect(page.locator('main h1')).toBeVisible()
  await expect(page.locator('main .skeleton')).toHaveCount(0)
}

async function open(page: Page, route: string): Promise<void> {
  await goToRoute(page, `#${route}`)
  await waitForContent(page)
}

/** Shows the first row of the page's table in the inspector, if the page has these. */
async function inspectFirstRow(page: Page): Promise<void> {
  const grid = page.locator('main [data-grid]:has([role="gridcell"])').first()
  if (!(await grid.isVisible()) || (await page.locator('.inspector').isVisible())) return
  await grid.press('ArrowDown')
  await waitForFrames(page)
}

async function listViews(page: Page): Promise<string[]> {
  const tabs = await page
    .locator('.page-tabs [role="tab"]')
    .evaluateAll((all) => all.map((tab) => tab.firstChild?.textContent ?? ''))
  const more = page.locator('.page-tabs-more')
  if (!(await more.isVisible())) return tabs
  await more.click()
  await expect(page.getByRole('menuitem').first()).toBeFocused()
  const entries = await page.getByRole('menuitem').allTextContents()
  await page.keyboard.press('Escape')
  await expect(more).toBeFocused()
  return [...tabs, ...entries.map((entry) => entry.replace(/ \(.*/, ''))]
}

function findButton(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true }).first()
}

test('creates resources with long names', async ({ loupe: { page, dataDirectory } }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await waitForLocalCluster(page)
  const bootstrapServers = (await readBrokerAddress(page)).split(',')
  const client = new KafkaClient({ bootstrapServers, clientId: CLIENT, runtime: systemRuntime })
  const values = ['c-1', 'c-2'].map((customer) =>
    Buffer.from(JSON.stringify({ customer, acquiringBankSettlementReference: 1 })),
  )
  await createTopic(client, { name: TOPIC, values })
  await createTopic(client, { name: 'orders', values })
  await client.close()
  const offsets = [{ topic: TOPIC, partition: 0, expectedOffset: null, offset: 1 }]
  await callLocal(
    page,
    'changes.apply',
    toResetInput({ connectionId: LOCAL_CONNECTION_ID, groupId: GROUP, offsets, reason: 'Test' }),
  )
  const schema = '{"type":"record","name":"Authorisation","fields":[{"name":"cents","type":"long"}]}'
  await registerSchema(await readRegistryUrl(page), `${TOPIC}-value`, { schema })
  await runSql(
    page,
    `CREATE STREAM orders (customer STRING) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
    CREATE TABLE ${TABLE} AS SELECT customer, COUNT(*) AS n FROM orders GROUP BY customer;`,
  )
  await createConnector(page, CONNECTOR, {
    'connector.class': 'FileStreamSink',
    topics: TOPIC,
    file: path.join(dataDirectory, 'connect', 'files', 'out.txt'),
    'key.converter': 'StringConverter',
    'value.converter': 'StringConverter',
  })
  await mirrorToStandby(page)
  await open(page, TOPIC_PAGE)
  await page.getByRole('gridcell').filter({ hasText: 'c-1' }).first().dblclick()
  await expect(page.locator('.inspector')).toBeVisible() // it stays open on every page that fills it
})

test('notices a cut title, overlapping controls and lost focus', async ({ loupe: { page } }) => {
  await page.setViewportSize(SIZES[1])
  await expect.poll(() => findProblems(page)).toEqual([])
  const faults = [
    ['.page-title { width: 60px; overflow: hidden; white-space: nowrap }', `cut: ${TOPIC}`],
    ['[role="columnheader"] { max-width: 12px; overflow: hidden }', 'cut: '],
    ['.page-actions > :last-child { margin-left: -30px }', 'overlap: Produce and Topic actions'],
    ['.page-actions { width: 20px }', 'Produce sticks out'],
    ['.side-nav::after { content: ""; position: fixed; inset: 0; z-index: 99 }', 'overlap: Produce and '],
  ] as const
  for (const [content, problem] of faults) {
    const style = await page.addStyleTag({ content })
    expect((await findProblems(page)).join('\n')).toContain(problem)
    await style.evaluate((element) => element.parentNode?.removeChild(element))
  }
  await page.locator(':focus').blur()
  expect(await findProblems(page)).toContain('focus: lost')
  await page.locator('main').focus()
})

test('lays out every route and each of its views', async ({ loupe: { page } }) => {
  test.setTimeout(scaleTimeout(180_000))
  // TanStack Router publishes itself under this name.
  const patterns = await page.evaluate<string[]>('Object.keys(__TSR_ROUTER__.routesByPath)')
  expect(patterns).toContain('/c/$connectionId/topics/$topic')
  const fill = (pattern: string) =>
    pattern.replaceAll(/\$(\w+)/g, (_, name: string) => {
      expect(PARAMETERS, `a value for ${pattern}`).toHaveProperty(name)
      return encodeURIComponent(
        pattern.endsWith('mirrors/$connector') && name === 'connector' ? MIRROR : (PARAMETERS[name] ?? ''),
      )
    })
  const seenViews = new Set<string>()
  let screenCount = 0
  for (const route of [...patterns.map(fill), ...PANELS]) {
    await open(page, route)
    await inspectFirstRow(page)
    await checkSizes(page, route)
    const views = await listViews(page)
    // Several routes lead to the same page.
    const otherViews = seenViews.has(views.join()) ? [] : views.slice(1)
    seenViews.add(views.join())
    for (const view of otherViews) {
      await openView(page, view)
      await waitForContent(page)
      await inspectFirstRow(page)
      await checkSizes(page, `${route} ${view}`)
    }
    screenCount += 1 + otherViews.length
  }
  test
    .info()
    .annotations.push({ type: 'screens', description: `${screenCount} of ${patterns.length} routes` })
})

test('lays out the main dialogs, and returns the focus from each', async ({ loupe: { page } }) => {
  for (const [route, buttonName, menuItem] of DIALOGS) {
    await open(page, route)
    const button = findButton(page, buttonName)
    await expect(button).toBeEnabled()
    await button.press('Enter')
    if (menuItem !== undefined) await page.getByRole('menuitem', { name: menuItem }).first().click()
    await expect(page.getByRole('dialog')).toBeVisible()
    await checkSizes(page, `dialog ${menuItem ?? buttonName}`)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect.soft(button, `after ${menuItem ?? buttonName}`).toBeFocused({ timeout: scaleTimeout(1_000) })
  }
})

test('moves the focus to a needed field, and returns it after a save', async ({ loupe: { page } }) => {
  await open(page, `${GROUP_PAGE}?view=reset`)
  await page.getByRole('radio', { name: 'Offset' }).click()
  await expect(page.getByRole('textbox', { name: 'Offset', exact: true })).toBeFocused()

  await open(page, `${TOPIC_PAGE}?tab=configuration&config=retention`)
  const value = page.getByRole('button', { name: /^Edit retention\.ms/ })
  await expect(value).toBeFocused()
  await page.keyboard.press('Enter')
  await page.getByRole('textbox', { name: 'retention.ms' }).fill('30 d')
  await page.keyboard.press('Enter')
  await expect(value).toContainText('30 d')
  await expect(value).toBeFocused()

  await findButton(page, 'Topic actions').click()
  await page.getByRole('menuitem', { name: 'Add partitions' }).click()
  await page.getByRole('dialog').getByRole('button', { name: /^Add/ }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(findButton(page, 'Topic actions')).toBeFocused()
})
