/**
 * Opens every route and each of its views, with the demo's data, long names and the inspector open. It checks their layout in
 * the default window and in a small, dark one, and their accessibility in one of these. It leaves out what `screens.spec.ts`
 * checks. No test depends on another.
 */
import path from 'node:path'
import type { Page } from '@playwright/test'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import {
  checkAccessibility,
  checkLayout,
  checkWhole,
  DEFAULT_WINDOW,
  inspectFirstRow,
  openScreen,
  SMALL_WINDOW,
  showWindow,
  visitDialog,
  waitForContent,
} from './check-screen.ts'
import {
  ALREADY_SEEN,
  CONNECTOR,
  DAILY_SCREENS,
  MIRROR_SCREENS,
  RARE_SCREENS,
  type Screen,
  TABLE,
} from './demo-screens.ts'
import { readBrokerAddress } from './local-cluster.ts'
import {
  createLongNames,
  LONG_CLIENT,
  LONG_SCHEMA,
  LONG_SUBJECT,
  LONG_TOPIC,
  NAMING_DIALOGS,
  OTHER_DIALOGS,
} from './long-names.ts'
import { readRegistryUrl, registerSchema } from './schema-registry.ts'
import { closeOtherTabs, openView, waitForLocalCluster } from './shell.ts'
import { createConnector, mirrorToStandby, runSql } from './workloads.ts'

test.use({ brokerCount: 3, hasDemo: true, sampleSeconds: 5 })

const preparedApps = new WeakSet<LoupeApp>()

test.beforeEach(async ({ loupe }) => {
  test.setTimeout(scaleTimeout(180_000))
  if (!preparedApps.has(loupe)) await createResources(loupe)
  preparedApps.add(loupe)
  await closeOtherTabs(loupe.page)
})

for (const screen of DAILY_SCREENS)
  test(`shows ${screen[0].replace(LONG_TOPIC, 'topic')}`, async ({ loupe: { page } }) => {
    await showWindow(page, SMALL_WINDOW)
    await openScreen(page, screen[0], screen[1])
    await inspectFirstRow(page)
    await checkLayout(page, screen[0])
    await checkAccessibility(page, screen[0])
    await checkOtherViews(page, screen)
  })

for (const screen of RARE_SCREENS)
  test(`shows ${screen[0].replace(LONG_TOPIC, 'topic')}`, ({ loupe: { page } }) => checkScreen(page, screen))

test('lays out the main dialogs in the small window', async ({ loupe: { page } }) => {
  await showWindow(page, SMALL_WINDOW)
  for (const dialog of [...NAMING_DIALOGS, ...OTHER_DIALOGS])
    await visitDialog(page, dialog, (name) => checkLayout(page, name))
})

// This test is the last one, because a second cluster and a mirror would slow down the others.
test('shows a comparison and a mirror, and each name of a new mirror whole', async ({ loupe: { page } }) => {
  await showWindow(page, DEFAULT_WINDOW)
  await mirrorToStandby(page)
  for (const screen of MIRROR_SCREENS) await checkScreen(page, screen)
  await showWindow(page, DEFAULT_WINDOW)
  await page.getByRole('textbox', { name: 'Topics' }).fill(LONG_TOPIC)
  await expect(page.getByRole('table', { name: 'Topics to copy' })).toContainText(LONG_TOPIC)
  await checkWhole(page, 'mirror', '[aria-label="Checks"]')
})

async function checkScreen(page: Page, screen: Screen): Promise<void> {
  await openScreen(page, screen[0], screen[1])
  await checkBothWindows(page, screen[0])
  await checkOtherViews(page, screen)
}

async function checkOtherViews(page: Page, [route, , textsByView = {}]: Screen): Promise<void> {
  const otherViews = textsByView === ALREADY_SEEN ? [] : (await listViews(page)).slice(1)
  expect(otherViews).toEqual(expect.arrayContaining(Object.keys(textsByView)))
  for (const view of otherViews) {
    await openView(page, view)
    await waitForContent(page, textsByView[view])
    await checkBothWindows(page, `${route} ${view}`)
  }
}

/** Begins with the current window, because resizing is slow. The views share most colours, so axe sees only that theme. */
async function checkBothWindows(page: Page, name: string): Promise<void> {
  await inspectFirstRow(page)
  await checkLayout(page, name)
  await checkAccessibility(page, name)
  await showWindow(page, page.viewportSize()?.width === SMALL_WINDOW.width ? DEFAULT_WINDOW : SMALL_WINDOW)
  await checkLayout(page, name)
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

async function createResources({ page, dataDirectory }: LoupeApp): Promise<void> {
  await showWindow(page, DEFAULT_WINDOW)
  await waitForLocalCluster(page)
  const bootstrapServers = [await readBrokerAddress(page)]
  await registerSchema(await readRegistryUrl(page), LONG_SUBJECT, { schema: LONG_SCHEMA })
  await createLongNames(
    page,
    new KafkaClient({ bootstrapServers, clientId: LONG_CLIENT, runtime: systemRuntime }),
  )
  await runSql(
    page,
    `CREATE STREAM orders (customer STRING) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
    CREATE TABLE ${TABLE} AS SELECT customer, COUNT(*) AS n FROM orders GROUP BY customer;`,
  )
  await createConnector(page, CONNECTOR, {
    'connector.class': 'FileStreamSink',
    topics: LONG_TOPIC,
    file: path.join(dataDirectory, 'connect', 'files', 'out.txt'),
    'key.converter': 'StringConverter',
    'value.converter': 'StringConverter',
  })
}
