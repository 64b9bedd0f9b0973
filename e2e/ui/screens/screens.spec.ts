/**
 * Visits the daily screens and the main dialogs of a company's cluster once, in the default window. It reads their names as a
 * person does, also in a large window. It fails on two names that look the same, on text that is cut without a sign, and on a
 * name that is cut beside unused room. It then opens the inspector, and checks the layout and the accessibility.
 */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openAppCluster } from '../../../electron/testing/company/app-cluster.ts'
import {
  COMPANY_SIZES,
  type CompanyCluster,
  FURTHEST_BEHIND_GROUP,
  fillCompany,
} from '../../../electron/testing/company/company.ts'
import { LARGE_TOPICS } from '../../../electron/testing/company/large-topics.ts'
import {
  RUNNING_GROUP,
  RUNNING_PRODUCER,
  runCompanyClients,
} from '../../../electron/testing/company/running-clients.ts'
import { registerSchema } from '../../../electron/testing/company/service-calls.ts'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import { findViolations } from './accessibility.ts'
import {
  checkAccessibility,
  checkLayout,
  checkNames,
  checkWhole,
  DEFAULT_WINDOW,
  findButton,
  findProblems,
  inspectFirstRow,
  openScreen,
  showWindow,
  visitDialog,
  waitForContent,
} from './check-screen.ts'
import { DAILY_SCREENS, MIRROR_SCREENS, RARE_SCREENS } from './demo-screens.ts'
import {
  createLongNames,
  GROUP_PAGE,
  LONG_CLIENT,
  LONG_SCHEMA,
  LONG_SUBJECT,
  LONG_TOPIC,
  NAMING_DIALOGS,
  OTHER_DIALOGS,
  SUBJECT_PAGE,
  TOPIC_PAGE,
} from './long-names.ts'
import { findCutTexts, findUnreadable } from './names.ts'
import { saveScreenshot } from './screenshot.ts'
import { goTo, goToRoute, openView, waitForLocalCluster } from './shell.ts'

test.describe.configure({ mode: 'default', timeout: scaleTimeout(180_000) })
test.use({ sampleSeconds: 5 })

const TOPIC = 'prod.eu-west-1.billing.payment-authorization-events.v1'
const CONNECTOR = 'prod-eu-west-1-billing-customer-account-events-to-datalake-sink'
const TABLE = 'BILLING_PAYMENT_AUTHORIZATIONS_BY_EVENTTYPE_TOTALS'

const DIALOG = '[role="dialog"]'

/** Each route and a text that appears when its data has loaded. A page with names also lists its other views with names. */
const SCREENS: readonly (readonly [route: string, text: string, viewsWithNames?: readonly string[]])[] = [
  ['/c/local/topics', LARGE_TOPICS.avro, []],
  [`/c/local/topics/${TOPIC}?tab=consumers`, RUNNING_GROUP, ['Partitions', 'Messages']],
  [`/c/local/topics/${LARGE_TOPICS.json}?tab=messages&produce=true`, 'New record'],
  ['/c/local/groups', LARGE_TOPICS.json, []],
  [`/c/local/groups/${RUNNING_GROUP}`, TOPIC, ['Why stuck?', 'Access']],
  [`/c/local/groups/${FURTHEST_BEHIND_GROUP}?view=reset`, 'Earliest', []],
  ['/c/local/clients', RUNNING_PRODUCER, []],
  [`/c/local/clients/${RUNNING_PRODUCER}`, 'Records per batch', ['Details']],
  ['/c/local/brokers', '127.0.0.1', ['Replica map', 'Events']],
  ['/c/local/schemas', 'snapshots.v1-value', []],
  ['/c/local/acls', 'CN=billing-service-reader', ['List']],
  ['/c/local/connect', CONNECTOR, []],
  [`/c/local/connect/${CONNECTOR}`, 'Last record', []],
  ['/c/local/streams', TABLE, ['Tables']],
  [`/c/local/streams/CTAS_${TABLE}_1`, 'Topology', []],
  ['/c/local/sql', 'prod.eu-west-1.billing.', []],
  ['/c/local/overview', 'no members', []],
  ['/c/local/data-flow', 'One step further', []],
  ['/c/local/metrics', 'Sampled at'],
  ['/c/local/metrics?view=groups', 'listener', []],
  // A tab has a maximum width, so it cuts these names even beside unused room.
  [TOPIC_PAGE, 'c-1'],
  [SUBJECT_PAGE, 'cents'],
  ['/local-cluster', 'Broker 1'],
  ['/activity', 'changes made with Loupe'],
  ['/settings', 'Theme'],
  ['/welcome', 'Loupe'],
]

/** The texts that appear when the data of a view has loaded. */
const TEXTS_BY_VIEW: Readonly<Record<string, string>> = { 'Replica map': LARGE_TOPICS.avro }

const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).last().click()

/** A failure ends the worker process, so each process prepares one app. */
let whenFilled: Promise<CompanyCluster> | undefined
let whenNamed: Promise<void> | undefined
const stopClients = new AbortController()
let whenClientsEnd: Promise<void> = Promise.resolve()

test.afterAll(async () => {
  stopClients.abort()
  await whenClientsEnd
})

test.beforeEach(async ({ loupe }, { title }) => {
  const cluster = await (whenFilled ??= createCompany(loupe))
  // The longest names belong to dead letters and a stopped group, where Data flow would start.
  if (!title.startsWith('starts Data flow')) await (whenNamed ??= addLongNames(loupe.page, cluster))
})

async function createCompany({ page }: LoupeApp): Promise<CompanyCluster> {
  await showWindow(page, DEFAULT_WINDOW)
  await waitForLocalCluster(page)
  await goTo(page, 'Settings') // this page does not follow the changes of the cluster
  const cluster = await openAppCluster(
    await page.evaluate(() => `${location.origin}/#token=${sessionStorage.getItem('loupe.token')}`),
  )
  await fillCompany(cluster, COMPANY_SIZES.small)
  whenClientsEnd = runCompanyClients(cluster, stopClients.signal)
  return cluster
}

async function addLongNames(page: Page, cluster: CompanyCluster): Promise<void> {
  await registerSchema(cluster.registry, LONG_SUBJECT, { schema: LONG_SCHEMA })
  await createLongNames(page, cluster.openClient(LONG_CLIENT))
}

test('starts Data flow at a problem or the highest lag, and grows from a chosen one', async ({
  loupe: { page },
}) => {
  // The page chooses its start once, so it needs a sample of the groups, which the Overview waits for.
  await openScreen(page, '/c/local/overview', 'no members')
  await openScreen(page, '/c/local/data-flow', 'One step further')
  // While the dead letters of this topic are new, their topic comes first.
  await expect(page.locator(`[data-node^="topic:${LARGE_TOPICS.json}"]`).first()).toBeInViewport({ ratio: 1 })
  await page.getByRole('textbox', { name: 'Find a node' }).fill(TOPIC)
  await page.getByRole('treeitem', { name: TOPIC }).first().click()
  await expect(page.locator(`[data-node="group:${RUNNING_GROUP}"]`)).toBeInViewport()
  await expect(page.locator(`[data-node="topic:${TABLE}"]`)).toHaveCount(0)
  await page.getByRole('button', { name: 'One step further' }).click()
  await expect(page.locator(`[data-node="topic:${TABLE}"]`)).toBeVisible()
})

test('notices names that look the same, a cut without a sign, and a cut beside unused room', async ({
  loupe: { page },
}) => {
  await openScreen(page, '/c/local/topics', LARGE_TOPICS.avro)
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

test('finds every route among the screens of all-views.spec.ts', async ({ loupe: { page } }) => {
  // TanStack Router publishes itself under this name.
  const patterns = await page.evaluate<string[]>('Object.keys(__TSR_ROUTER__.routesByPath)')
  const screens = [...DAILY_SCREENS, ...RARE_SCREENS, ...MIRROR_SCREENS]
  const isOpened = (pattern: string) =>
    screens.some(([route]) => new RegExp(`^${pattern.replaceAll(/\$\w+/g, '[^/]+')}($|\\?)`).test(route))
  expect(patterns).toContain('/c/$connectionId/topics/$topic')
  // The root only redirects.
  expect(patterns.filter((pattern) => !isOpened(pattern))).toEqual(['/'])
})

test('shows the daily screens', async ({ loupe: { page } }) => {
  for (const [route, text, viewsWithNames] of SCREENS)
    await test.step(route, async () => {
      await openScreen(page, route, text)
      if (viewsWithNames !== undefined) await checkNames(page, route)
      await inspectFirstRow(page)
      await checkLayout(page, route)
      await checkAccessibility(page, route)
      for (const view of viewsWithNames ?? []) {
        await openView(page, view)
        await waitForContent(page, TEXTS_BY_VIEW[view])
        await checkNames(page, `${route} ${view}`)
      }
    })
})

test('notices a cut title, overlapping controls, a scrollbar, faint text and lost focus', async ({
  loupe: { page },
}) => {
  await openScreen(page, TOPIC_PAGE)
  await expect.poll(() => findProblems(page)).toEqual([])
  const faults = [
    ['.page-title { width: 60px; overflow: hidden; white-space: nowrap }', `cut: ${LONG_TOPIC}`],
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

test('lays out the main dialogs, shows their names whole, and returns the focus', async ({
  loupe: { page },
}) => {
  for (const dialog of [...NAMING_DIALOGS, ...OTHER_DIALOGS])
    await visitDialog(page, dialog, async (name) => {
      await checkLayout(page, name)
      if (NAMING_DIALOGS.includes(dialog)) await checkWhole(page, name, DIALOG)
    })
})

test('moves the focus to a needed field, and returns it after a save', async ({ loupe: { page } }) => {
  await openScreen(page, `${GROUP_PAGE}?view=reset`)
  await page.getByRole('radio', { name: 'Offset' }).click()
  await expect(page.getByRole('textbox', { name: 'Offset', exact: true })).toBeFocused()

  await openScreen(page, `${TOPIC_PAGE}?tab=configuration&config=retention`)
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

test('names the topic of the group that is furthest behind, and gives a cut name whole', async ({
  loupe: { page },
}) => {
  await openScreen(page, '/c/local/groups', LARGE_TOPICS.json)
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

test('shows the retention of the topic that a new one is similar to', async ({ loupe: { page } }) => {
  await openScreen(page, `/c/local/topics/${LARGE_TOPICS.json}?tab=partitions`, 'Leader')
  await page.getByRole('button', { name: 'Topic actions' }).click()
  await page.getByRole('menuitem', { name: /similar/ }).click()
  await expect(page.getByRole('dialog').getByLabel('Retention')).toHaveValue('5 d')
  await expect(page.getByRole('dialog').getByLabel('More configs')).toHaveValue('')
  await checkWhole(page, 'similar topic', DIALOG)
  await page.keyboard.press('Escape')
})

test('shows each name of a plan and of staged changes whole', async ({ loupe: { page, dataDirectory } }) => {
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
  await checkWhole(page, 'plan', '.configuration-plan-lines')
  await click(page, /^Stage \d+ changes/)
  await expect(page.getByRole('region', { name: 'Staged changes' })).toContainText('payments.*')
  await checkWhole(page, 'staged changes', '.changes')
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

test('shows the reasons of Evolve whole', async ({ loupe: { page } }) => {
  await openScreen(
    page,
    '/c/local/schemas/prod.eu-west-1.billing.payment-authorization-snapshots.v1-value?tab=evolve',
  )
  await page.locator('.monaco-editor').first().click()
  await page.keyboard.press('ControlOrMeta+a')
  const fields = [{ name: 'acquiringBankSettlementReferenceOfTheOriginalAuthorization', type: 'long' }]
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(
    JSON.stringify({ type: 'record', name: 'Snapshot', namespace: 'com.example.platform.events', fields }),
  )
  await expect(page.locator('.result-reason').first()).toContainText('OfTheOriginalAuthorization')
  await checkWhole(page, 'evolve', '.evolve-results')
})
