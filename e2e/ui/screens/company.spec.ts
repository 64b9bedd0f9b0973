/**
 * Reads the screens of a company's cluster as a person does, in the default window and in a large one. It fails on two names
 * that look the same, on text that is cut without a sign, and on a name that is cut beside unused room. A full run also
 * opens the other views of each page, and more dialogs. In a dialog or a plan, no text may be cut at all.
 */

import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openAppCluster } from '../../../electron/testing/company/app-cluster.ts'
import {
  COMPANY_SIZES,
  FURTHEST_BEHIND_GROUP,
  fillCompany,
} from '../../../electron/testing/company/company.ts'
import { LARGE_TOPICS } from '../../../electron/testing/company/large-topics.ts'
import {
  RUNNING_GROUP,
  RUNNING_PRODUCER,
  runCompanyClients,
} from '../../../electron/testing/company/running-clients.ts'
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { findCutTexts, findUnreadable } from './names.ts'
import { saveScreenshot } from './screenshot.ts'
import { goTo, goToRoute, openView, waitForLocalCluster } from './shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ sampleSeconds: 2 })

const DEFAULT_WINDOW = { width: 1280, height: 773 }
const LARGE_WINDOW = { width: 1920, height: 1080 }
const TOPIC = 'prod.eu-west-1.billing.payment-authorization-events.v1'
const CONNECTOR = 'prod-eu-west-1-billing-customer-account-events-to-datalake-sink'
const TABLE = 'BILLING_PAYMENT_AUTHORIZATIONS_BY_EVENTTYPE_TOTALS'

/** Each route, a text that appears when its data has loaded, and its views with names. */
const SCREENS: readonly (readonly [route: string, text: string, views?: readonly string[]])[] = [
  ['overview', 'no members'],
  ['topics', LARGE_TOPICS.avro],
  [`topics/${TOPIC}?tab=consumers`, RUNNING_GROUP, ['Partitions', 'Messages']],
  ['groups', LARGE_TOPICS.json],
  [`groups/${RUNNING_GROUP}`, TOPIC, ['Why stuck?', 'Access']],
  [`groups/${FURTHEST_BEHIND_GROUP}?view=reset`, 'Earliest'],
  ['clients', RUNNING_PRODUCER],
  [`clients/${RUNNING_PRODUCER}`, 'Records per batch', ['Details']],
  ['brokers?view=map', LARGE_TOPICS.avro, ['Events']],
  ['schemas', 'snapshots.v1-value'],
  ['acls', 'CN=billing-service-reader', ['List']],
  ['connect', CONNECTOR],
  [`connect/${CONNECTOR}`, 'Last record'],
  ['streams', TABLE, ['Tables']],
  [`streams/CTAS_${TABLE}_1`, 'Topology'],
  ['sql', 'prod.eu-west-1.billing.'],
  ['data-flow', 'One step further'],
  ['metrics?view=groups', 'listener'],
]

const stopClients = new AbortController()
let whenClientsEnd: Promise<void> = Promise.resolve()

test.afterAll(async () => {
  stopClients.abort()
  await whenClientsEnd
})

async function open(page: Page, route: string, text: string): Promise<void> {
  await goToRoute(page, `#/c/local/${route}`)
  const loaded = page.locator('main .page').getByText(text).filter({ visible: true }).first()
  await expect(loaded, route).toBeVisible({ timeout: scaleTimeout(15_000) })
}

async function expectReadable(page: Page, name: string): Promise<void> {
  for (const size of [LARGE_WINDOW, DEFAULT_WINDOW]) {
    await page.setViewportSize(size)
    await expect(page.locator('main .skeleton').filter({ visible: true })).toHaveCount(0)
    await page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
    )
    await expect
      .configure({ soft: true })
      .poll(() => findUnreadable(page), { message: `${name} at ${size.width}`, timeout: scaleTimeout(1_000) })
      .toEqual([])
    await saveScreenshot(page, `company-${name.replaceAll(/\W+/g, '-').slice(-60)}-${size.width}`)
  }
}

test('shows the names of a company so that they can be read', async ({ loupe: { page } }) => {
  test.setTimeout(scaleTimeout(300_000))
  await waitForLocalCluster(page)
  const cluster = await openAppCluster(
    await page.evaluate(() => `${location.origin}/#token=${sessionStorage.getItem('loupe.token')}`),
  )
  await fillCompany(cluster, COMPANY_SIZES.small)
  whenClientsEnd = runCompanyClients(cluster, stopClients.signal)
  for (const [route, text, views = []] of SCREENS) {
    await open(page, route, text)
    await expectReadable(page, route)
    for (const view of IS_FULL_RUN ? views : []) {
      await openView(page, view)
      await expectReadable(page, `${route} ${view}`)
    }
  }
})

test('notices names that look the same, a cut without a sign, and a cut beside unused room', async ({
  loupe: { page },
}) => {
  await open(page, 'topics', LARGE_TOPICS.avro)
  const faults = [
    [
      '.table .name > span { display: block; max-width: 20ch; overflow: hidden; text-overflow: ellipsis }',
      'same look: ',
    ],
    ['.table .name > span { margin-left: -4ch }', 'no sign: '],
    ['.table-row { --columns: 34px 250px 400px repeat(7, 40px) 1fr }', 'unused room: '],
  ] as const
  for (const [content, problem] of faults) {
    const style = await page.addStyleTag({ content })
    await expect.poll(async () => (await findUnreadable(page)).join('\n')).toContain(problem)
    await style.evaluate((element) => element.parentNode?.removeChild(element))
  }
})

test('names the topic of the group that is furthest behind, and gives a cut name whole', async ({
  loupe: { page },
}) => {
  await open(page, 'groups', LARGE_TOPICS.json)
  const grid = page.getByRole('grid', { name: 'Consumer groups' })
  await expect(grid.getByRole('row').nth(1)).toContainText(FURTHEST_BEHIND_GROUP)
  await expect(grid.getByRole('row').nth(1).getByRole('link').last()).toHaveText(LARGE_TOPICS.json)

  // The order by lag changes while the clients run.
  await grid.getByRole('button', { name: 'Group', exact: true }).click()
  await grid.press('End')
  await grid.press('ArrowUp')
  const cutName = grid.getByRole('row').nth(-2).locator('.name[data-cut]')
  const whole = (await cutName.getAttribute('title')) ?? ''
  expect(whole).toMatch(/^prod\.eu-west-1\./)
  await expect(page.locator('.whole-names')).toHaveText(whole)
  await cutName.selectText()
  expect(await page.evaluate(() => getSelection()?.toString().trim())).toBe(whole)

  await page.getByRole('button', { name: /^Columns \+\d/ }).click()
  await page.getByRole('menuitem', { name: 'Members no room' }).click()
  await page.keyboard.press('Escape')
  await expect(grid.getByRole('columnheader', { name: 'Members' })).toBeInViewport()
})

test('starts Data flow at a problem or the highest lag, and grows from a chosen one', async ({
  loupe: { page },
}) => {
  await open(page, 'data-flow', 'One step further')
  // While the dead letters of this topic are new, their topic comes first.
  await expect(page.locator(`[data-node^="topic:${LARGE_TOPICS.json}"]`).first()).toBeInViewport({ ratio: 1 })
  await page.getByRole('textbox', { name: 'Find a node' }).fill(TOPIC)
  await page.getByRole('treeitem', { name: TOPIC }).first().click()
  await expect(page.locator(`[data-node="group:${RUNNING_GROUP}"]`)).toBeInViewport()
  await expect(page.locator(`[data-node="topic:${TABLE}"]`)).toHaveCount(0)
  await page.getByRole('button', { name: 'One step further' }).click()
  await expect(page.locator(`[data-node="topic:${TABLE}"]`)).toBeVisible()
})

test('shows the retention of the topic that a new one is similar to', async ({ loupe: { page } }) => {
  await open(page, `topics/${LARGE_TOPICS.json}?tab=partitions`, 'Leader')
  await page.getByRole('button', { name: 'Topic actions' }).click()
  await page.getByRole('menuitem', { name: /similar/ }).click()
  await expect(page.getByRole('dialog').getByLabel('Retention')).toHaveValue('5 d')
  await expect(page.getByRole('dialog').getByLabel('More configs')).toHaveValue('')
})

const DIALOG = '[role="dialog"]'
const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).last().click()

async function expectWhole(page: Page, name: string, selector = DIALOG): Promise<void> {
  await expect(page.locator(selector).last(), name).toBeVisible()
  await expect
    .configure({ soft: true })
    .poll(() => findCutTexts(page, selector), { message: name, timeout: scaleTimeout(1_000) })
    .toEqual([])
  await saveScreenshot(page, `company-whole-${name.replaceAll(/\W+/g, '-')}`)
}

test('shows each name of a plan and of staged changes whole', async ({ loupe: { page, dataDirectory } }) => {
  await expectWhole(page, 'similar topic')
  await page.keyboard.press('Escape')
  const file = path.join(dataDirectory, 'billing-payment-authorization.yaml')
  const head = (kind: string, name: string) =>
    `apiVersion: kafka.strimzi.io/v1\nkind: ${kind}\nmetadata: {name: "${name}"}\nspec:`
  const acl = (name: string, patternType: string) =>
    `{resource: {type: topic, name: "${name}", patternType: ${patternType}}, operations: [Write], type: deny}`
  const documents = [
    `${head('KafkaTopic', TOPIC)} {config: {message.timestamp.before.max.ms: 86400000}}`,
    `${head('KafkaUser', 'checkout-service-payment-authorization-reader')} {authorization: {type: simple, acls: [${acl(TOPIC, 'prefix')}, ${acl('payments.', 'prefix')}]}}`,
  ]
  fs.writeFileSync(file, documents.join('\n---\n'))
  await goTo(page, 'Config as code')
  await click(page, 'Open file or folder')
  await page.getByLabel('Path').fill(file)
  await click(page, 'Open')
  await expect(page.locator(DIALOG)).toBeHidden()
  await click(page, 'Plan')
  await expect(page.getByRole('region', { name: 'Plan' })).toContainText('payments.*')
  await expectWhole(page, 'plan', '.configuration-plan-lines')
  await click(page, /^Stage \d+ changes/)
  await expect(page.getByRole('region', { name: 'Staged changes' })).toContainText('payments.*')
  await expectWhole(page, 'staged changes', '.changes')
  const style = await page.addStyleTag({
    content:
      '.change-line .name { display: block; white-space: nowrap; overflow: hidden; text-overflow: ellipsis } wbr { display: none }',
  })
  expect((await findCutTexts(page, '.changes')).join()).toContain('cut: ')
  await style.evaluate((element) => element.parentNode?.removeChild(element))
  await click(page, /^Apply \d/)
  await click(page, 'Done')
  await goToRoute(page, '#/activity')
  for (const name of ['Connection', 'Before and after', 'Result'])
    await expect(page.getByRole('columnheader', { name })).toBeInViewport({ ratio: 1 })
  await saveScreenshot(page, 'company-activity')
})

const SUBJECT = 'prod.eu-west-1.billing.payment-authorization-snapshots.v1-value'

/** Each route, a text of its page, its menu, and the entries that open a dialog. */
const DIALOGS = [
  [
    `topics/${TOPIC}?tab=partitions`,
    'Leader',
    'Topic actions',
    ['Add partitions', 'Delete all records', 'Delete topic'],
  ],
  [`groups/${FURTHEST_BEHIND_GROUP}`, LARGE_TOPICS.json, 'Group actions', ['Clone group', 'Delete group']],
  [`schemas/${SUBJECT}`, 'acquiringBank', 'Schema actions', ['Change compatibility', 'Delete']],
] as const

releaseTest(
  'shows each name and reason of a dialog, of Evolve and of a new mirror whole',
  async ({ loupe: { page } }) => {
    test.setTimeout(scaleTimeout(120_000))
    for (const [route, text, menu, entries] of DIALOGS) {
      await open(page, route, text)
      for (const entry of entries) {
        await click(page, menu)
        await page.getByRole('menuitem', { name: entry }).first().click()
        await expectWhole(page, entry)
        await page.keyboard.press('Escape')
        await expect(page.locator(DIALOG)).toBeHidden()
      }
    }
    await saveScreenshot(page, 'company-versions')
    await openView(page, 'Evolve')
    await page.locator('.monaco-editor').first().click()
    await page.keyboard.press('ControlOrMeta+a')
    const fields = [{ name: 'acquiringBankSettlementReferenceOfTheOriginalAuthorization', type: 'long' }]
    await page.keyboard.press('Delete')
    await page.keyboard.insertText(
      JSON.stringify({ type: 'record', name: 'Snapshot', namespace: 'com.example.platform.events', fields }),
    )
    await expect(page.locator('.result-reason').first()).toContainText('OfTheOriginalAuthorization')
    await expectWhole(page, 'evolve', '.evolve-results')

    await goTo(page, 'Local clusters')
    await click(page, 'New cluster')
    await page.getByLabel('Name').fill('standby')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('radio', { name: /Running.*standby/ })).toBeChecked({
      timeout: scaleTimeout(60_000),
    })
    await goToRoute(page, '#/c/local/new-mirror')
    await page.getByRole('textbox', { name: 'Topics' }).fill(TOPIC)
    await expect(page.getByRole('table', { name: 'Topics to copy' })).toContainText(TOPIC, {
      timeout: scaleTimeout(30_000),
    })
    await expectWhole(page, 'mirror', '[aria-label="Checks"]')
  },
)
