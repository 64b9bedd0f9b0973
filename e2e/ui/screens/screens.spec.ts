/**
 * Opens the daily screens and the main dialogs in a window of the default size, with the demo's data, long names and the
 * inspector open. A full run opens every route and each of its views, also dark in a small window. It fails on a cut title
 * or header, on overlapping or clipped controls, on a needless scrollbar at the default size, on lost focus, and on a
 * serious finding of axe. No test depends on another.
 */
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { scaleTimeout } from '#broker/testing/time-limits'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { toResetInput } from '#logic/changes/single-change'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import { findViolations } from './accessibility.ts'
import { findClippedControls } from './clipping.ts'
import { createTopic } from './kafka-client.ts'
import { findCutHeadings, findLostFocus, findNeedlessScrollbars, findOverlaps, findSpills } from './layout.ts'
import { readBrokerAddress } from './local-cluster.ts'
import { readRegistryUrl, registerSchema } from './schema-registry.ts'
import { saveScreenshot } from './screenshot.ts'
import { goToRoute, openView, waitForLocalCluster } from './shell.ts'
import { callLocal, createConnector, mirrorToStandby, runSql } from './workloads.ts'

test.describe.configure({ mode: 'parallel' })
test.use({ brokerCount: 3, hasDemo: true, sampleSeconds: 5 })

/** Electron's window, without its menu bar. */
const DEFAULT_WINDOW = { width: 1280, height: 772, colorScheme: 'light' } as const
const SMALL_WINDOW = { width: 1100, height: 700, colorScheme: 'dark' } as const
const WINDOWS = IS_FULL_RUN ? [DEFAULT_WINDOW, SMALL_WINDOW] : [DEFAULT_WINDOW]

const TOPIC = 'eu-central-1.payments.settlement-reconciliation.card-authorisations.v12.dead-letters'
const GROUP = 'settlement-reconciliation-service.card-authorisations.eu-central-1.blue'
const CLIENT = 'settlement-reconciliation-service-card-authorisations-producer'
const CONNECTOR = 'card-authorisations-to-the-settlement-archive-eu-central-sink'
const TABLE = 'AUTHORISATIONS_BY_CUSTOMER_AND_SETTLEMENT_PERIOD'

const MIRROR = 'local-cluster-to-standby-source'

const TOPIC_PAGE = `/c/local/topics/${TOPIC}`
const GROUP_PAGE = `/c/local/groups/${GROUP}`
const QUERY = `CTAS_${TABLE}_1`

/** Marks a second visit of a page, whose other views need not be opened again. */
const ALREADY_SEEN = {}

/** Each route, a text that appears when its data has loaded, and such texts for some of the page's other views. */
type Screen = readonly [route: string, text: string, views?: Readonly<Record<string, string>>]

const DAILY_SCREENS: readonly Screen[] = [
  ['/c/local/overview', 'clicks'],
  ['/c/local/topics', 'orders.dead-letters'],
  [TOPIC_PAGE, 'c-1', { Partitions: 'Leader', Configuration: 'retention.ms' }],
  ['/c/local/topics/orders?tab=messages&produce=true', 'New record', ALREADY_SEEN],
  ['/c/local/groups', 'click-analytics'],
  [GROUP_PAGE, TOPIC],
  [`${GROUP_PAGE}?view=reset`, 'Earliest'],
  ['/c/local/clients', 'demo-payments', { Audit: 'Account for every record' }],
  [`/c/local/clients/${CLIENT}`, 'Records per batch'],
  [
    '/c/local/brokers',
    '127.0.0.1',
    {
      'Replica map': 'preferred',
      Balancer: 'Throttle',
      Events: 'Loupe checks the cluster',
      Transactions: 'Only open',
      Quorum: 'transaction.version',
    },
  ],
  ['/c/local/schemas', TOPIC],
  [`/c/local/schemas/${TOPIC}-value`, 'cents', { Evolve: 'No changes yet' }],
  ['/local-cluster', 'Broker 1'],
  ['/activity', 'changes made with Loupe'],
  ['/settings', 'Theme'],
  ['/welcome', 'Loupe'],
  ['/c/local/data-flow', 'AUTHORISATIONS'],
  ['/c/local/metrics', 'Sampled at', { Alerts: 'Tiered storage fails' }],
  ['/c/local/acls', 'Every client may'],
  ['/c/local/connect', CONNECTOR],
  ['/c/local/streams', TABLE],
  ['/c/local/sql', 'Run an example'],
]

const RARE_SCREENS: readonly Screen[] = [
  [`${TOPIC_PAGE}/dead-letters`, 'Send back'],
  ['/c/local/topics/orders?tab=statistics', 'records', ALREADY_SEEN],
  ['/c/local/topics/orders.dead-letters/dead-letters', 'sent back'],
  ['/c/local/groups/click-analytics', 'clicks', ALREADY_SEEN],
  ['/c/local/brokers/1', 'Broker 1', ALREADY_SEEN],
  ['/c/local/my-access', 'This cluster allows everything'],
  ['/c/local/configuration', 'No files are open', { Compare: 'Choose a source' }],
  ['/c/local/copy/new', 'Choose the source topic'],
  [`/c/local/connect/${CONNECTOR}`, 'Running'],
  ['/c/local/new-connector', 'Postgre'],
  [`/c/local/mirrors/${MIRROR}`, 'Group offsets'],
  ['/c/local/new-mirror', 'Checks'],
  [`/c/local/streams/${QUERY}`, 'Hold the rows'],
  [`/c/local/streams/new/${TOPIC}`, 'KAFKA_TOPIC'],
  ['/c/local/dry-run/1', 'Dry run'],
  ['/c/local/sql/2', 'Run an example'],
  ['/c/local/sql-example', 'wallet'],
  ['/experiments', 'acks'],
  ['/manual/guides.health', 'check_health'],
]

const SCREENS = [...DAILY_SCREENS, ...RARE_SCREENS]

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
    page.viewportSize()?.width === DEFAULT_WINDOW.width ? findNeedlessScrollbars(page) : [],
    findClippedControls(page).then((names) => names.map((name) => `clipped: ${name}`)),
  ])
  return problems.flat()
}

/** Checks each window, beginning with the current one, because resizing is slow. So is axe, which sees the first `axeCount`. */
async function checkWindows(page: Page, name: string, axeCount: number): Promise<void> {
  const windows = page.viewportSize()?.width === DEFAULT_WINDOW.width ? WINDOWS : WINDOWS.toReversed()
  for (const [index, { colorScheme, ...size }] of windows.entries()) {
    await page.setViewportSize(size)
    await page.emulateMedia({ colorScheme })
    await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', colorScheme)
    await waitForFrames(page)
    await expect
      .configure({ soft: true })
      .poll(() => findProblems(page), { message: `${name} at ${size.width}`, timeout: scaleTimeout(1_000) })
      .toEqual([])
    if (index < axeCount) expect.soft(await findViolations(page), `${name}, ${colorScheme}`).toEqual([])
    await saveScreenshot(page, `${name.replaceAll(TOPIC, 'topic').replaceAll(/\W+/g, '-')}-${size.width}`)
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

async function createResources({ page, dataDirectory }: LoupeApp): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await waitForLocalCluster(page)
  const bootstrapServers = (await readBrokerAddress(page)).split(',')
  const client = new KafkaClient({ bootstrapServers, clientId: CLIENT, runtime: systemRuntime })
  const values = ['c-1', 'c-2'].map((customer) =>
    Buffer.from(JSON.stringify({ customer, acquiringBankSettlementReference: 1 })),
  )
  await createTopic(client, { name: TOPIC, values })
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
  if (IS_FULL_RUN) await mirrorToStandby(page)
  await open(page, TOPIC_PAGE)
  await page.getByRole('gridcell').filter({ hasText: 'c-1' }).first().dblclick()
  await expect(page.locator('.inspector')).toBeVisible() // it stays open on every page that fills it
}

const preparedApps = new WeakSet<LoupeApp>()

test.beforeEach(async ({ loupe }) => {
  test.setTimeout(scaleTimeout(180_000))
  if (!preparedApps.has(loupe)) await createResources(loupe)
  preparedApps.add(loupe)
})

test('notices a cut title, overlapping controls, a scrollbar, faint text and lost focus', async ({
  loupe: { page },
}) => {
  await page.setViewportSize({ width: DEFAULT_WINDOW.width, height: DEFAULT_WINDOW.height })
  await open(page, TOPIC_PAGE)
  await expect.poll(() => findProblems(page)).toEqual([])
  const faults = [
    ['.page-title { width: 60px; overflow: hidden; white-space: nowrap }', `cut: ${TOPIC}`],
    ['[role="columnheader"] { max-width: 12px; overflow: hidden }', 'cut: '],
    ['.page-actions > :last-child { margin-left: -30px }', 'overlap: Produce and Topic actions'],
    ['.side-nav { overflow: auto } .side-link { min-width: calc(100% + 30px) }', 'scrollbar: '],
    ['.page-actions { width: 20px }', 'Produce sticks out'],
    ['.side-nav::after { content: ""; position: fixed; inset: 0; z-index: 99 }', 'overlap: Produce and '],
  ] as const
  for (const [content, problem] of faults) {
    const style = await page.addStyleTag({ content })
    expect((await findProblems(page)).join('\n')).toContain(problem)
    await style.evaluate((element) => element.parentNode?.removeChild(element))
  }
  // The first call loads axe, and the second one uses it again.
  await findViolations(page)
  const faintTitle = await page.addStyleTag({
    content: '.page-title, .page-title * { color: #888 !important; background: #808080 }',
  })
  expect((await findViolations(page)).join()).toContain('color-contrast')
  await faintTitle.evaluate((element) => element.parentNode?.removeChild(element))
  await page.locator(':focus').blur()
  expect(await findProblems(page)).toContain('focus: lost')
  await page.locator('main').focus()
})

test('has a screen for every route', async ({ loupe: { page } }) => {
  // TanStack Router publishes itself under this name.
  const patterns = await page.evaluate<string[]>('Object.keys(__TSR_ROUTER__.routesByPath)')
  const isOpened = (pattern: string) =>
    SCREENS.some(([route]) => new RegExp(`^${pattern.replaceAll(/\$\w+/g, '[^/]+')}($|\\?)`).test(route))
  expect(patterns).toContain('/c/$connectionId/topics/$topic')
  // The root only redirects.
  expect(patterns.filter((pattern) => !isOpened(pattern))).toEqual(['/'])
})

for (const [route, text, textsByView = {}] of IS_FULL_RUN ? SCREENS : DAILY_SCREENS)
  test(`shows ${route.replace(TOPIC, 'topic')}`, async ({ loupe: { page } }) => {
    const check = async (name: string, loadedText: string | undefined) => {
      await waitForContent(page)
      // The tabs that are not in front keep their hidden pages.
      if (loadedText !== undefined)
        await expect(page.getByText(loadedText).filter({ visible: true }).first(), name).toBeVisible()
      await inspectFirstRow(page)
      // The other views share most colours with the first, so one theme is enough for them.
      await checkWindows(page, name, name === route ? WINDOWS.length : 1)
    }
    await goToRoute(page, `#${route}`)
    await check(route, text)
    if (!IS_FULL_RUN) return
    const otherViews = textsByView === ALREADY_SEEN ? [] : (await listViews(page)).slice(1)
    expect(otherViews).toEqual(expect.arrayContaining(Object.keys(textsByView)))
    for (const view of otherViews) {
      await openView(page, view)
      await check(`${route} ${view}`, textsByView[view])
    }
  })

test('lays out the main dialogs, and returns the focus from each', async ({ loupe: { page } }) => {
  for (const [route, buttonName, menuItem] of DIALOGS) {
    await open(page, route)
    const button = findButton(page, buttonName)
    await expect(button).toBeEnabled()
    await button.press('Enter')
    if (menuItem !== undefined) await page.getByRole('menuitem', { name: menuItem }).first().click()
    await expect(page.getByRole('dialog')).toBeVisible()
    await checkWindows(page, `dialog ${menuItem ?? buttonName}`, 0)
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
