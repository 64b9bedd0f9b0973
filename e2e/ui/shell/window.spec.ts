import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import type { Page } from '@playwright/test'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import { addConnection } from '../screens/connections.ts'
import { openDesktop } from '../screens/desktop.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

const COMMAND = path.join(import.meta.dirname, '../../../dist/main/loupe.js')

async function readBootstrap(page: Page): Promise<string> {
  await waitForLocalCluster(page)
  const text = await page
    .getByRole('row', { name: /^Broker \d/ })
    .first()
    .innerText()
  return /127[.]0[.]0[.]1:\d+/.exec(text)?.[0] ?? ''
}

/** Creates a topic with the values `value-0` to `value-4`, and copies the link to the fourth. */
async function copyRecordLink({ page, desktop }: LoupeApp, name: string): Promise<string> {
  const values = [0, 1, 2, 3, 4].map((number) => Buffer.from(`value-${number}`))
  await withKafkaClient(await readBootstrap(page), (client) => createTopic(client, { name, values }))
  await goToRoute(page, `#/c/local/topics/${name}`)
  if (desktop === undefined) await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('gridcell', { name: 'value-3' }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Copy link' }).click()
  await expect.poll(() => readClipboard(page)).toContain(name)
  return readClipboard(page)
}

function readClipboard(page: Page): Promise<string> {
  return page.evaluate(() => navigator.clipboard.readText())
}

async function openInPalette(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox', { name: 'Go to anything' }).fill(text)
  await page.keyboard.press('Enter')
}

async function expectLinkedRecord(page: Page): Promise<void> {
  await expect(page.getByRole('gridcell', { name: /^value-/ })).toHaveText(['value-3', 'value-4'])
}

test('names the connection in the title, and runs the items of the menu bar @electron', async ({ loupe }) => {
  const { page, clickMenuItem } = loupe
  const choose = (label: string, keys: string) => clickMenuItem?.(label) ?? page.keyboard.press(keys)
  await waitForLocalCluster(page)
  await expect(page).toHaveTitle('Local cluster – Loupe')
  await choose('Settings…', 'ControlOrMeta+,')
  await expect(page).toHaveURL(/#\/settings/)
  if (clickMenuItem) {
    await clickMenuItem('Tutorial')
    await expect(page).toHaveURL(/#\/manual\/tutorial/)
  }
  await choose('Keyboard Shortcuts', '?')
  await expect(page.getByRole('dialog')).toContainText('Open the settings')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toBeHidden()
  await choose('Add Connection…', 'ControlOrMeta+Shift+N')
  await expect(page.getByRole('dialog')).toContainText('Bootstrap')
})

test('copies links to a record and a page, and opens them from the palette @electron', async ({ loupe }) => {
  const { page } = loupe
  await page.keyboard.press('Escape')
  const bootstrap = await readBootstrap(page)
  const link = await copyRecordLink(loupe, 'linked')
  expect(link).toMatch(/^loupe:[/][/]cluster[/][\w-]{22}[/]topics[/]linked[?]record=0-3&topicId=/)
  await page.evaluate(() => navigator.clipboard.writeText(''))
  await page.locator('.page-tab--active').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Copy link' }).click()
  await expect.poll(() => readClipboard(page)).toBe(link)
  await goTo(page, 'Settings')
  await openInPalette(page, link)
  await expectLinkedRecord(page)
  await expect(page.getByRole('alert')).toBeHidden()
  await page.getByRole('gridcell', { name: 'value-3' }).click()
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme })
    await expect(page.locator('.page-tab--active')).toHaveCSS('outline-style', 'solid')
    await saveScreenshot(page, `forced-colors-${colorScheme}`)
  }
  await page.emulateMedia({ forcedColors: null, colorScheme: null })
  await withKafkaClient(bootstrap, async (client) => {
    const producer = client.transactionalProducer({ transactionalId: 'linked' })
    await producer.begin()
    await producer.send({ topic: 'linked', key: null, value: Buffer.from('aborted') })
    await producer.abort()
  })
  for (const [text, message] of [
    [link.replace('0-3', '0-5'), 'a transaction that was aborted'],
    [link.replace('0-3', '0-9'), 'The offset is outside the log'],
    [link.replace(/topicId=.*/, 'topicId=AAAAAAAAAAAAAAAAAAAAAQ'), 'created again'],
    [link.replace(/topics.*/, 'connect?url=other'), 'a Connect cluster that the connection'],
    [`${link}&dialog=delete`, 'parameter “dialog”'],
    ['loupe://cluster/other/topics', 'cluster other'],
  ] as const) {
    await openInPalette(page, text)
    await expect(page.locator('.shell-center > [role=alert]')).toContainText(message)
  }
  await saveScreenshot(page, 'link-refused')
  await page.getByRole('button', { name: 'Dismiss' }).click()
})

test('lets an assistant create a topic once it is allowed, and undoes that on the Activity page', async ({
  loupe,
}) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await goTo(page, 'Settings')
  const configuration = await page.getByLabel('MCP configuration', { exact: true }).innerText()
  const assistant = new Client({ name: 'test', version: '1' })
  await assistant.connect(new StdioClientTransport(JSON.parse(configuration).mcpServers.loupe))
  const createDrafts = () =>
    assistant.callTool({ name: 'create_topic', arguments: { connection: 'Local cluster', topic: 'drafts' } })
  try {
    expect((await createDrafts()).isError).toBe(true)
    const change = page
      .getByRole('radiogroup', { name: 'Access of assistants to Local cluster' })
      .getByRole('radio', { name: 'Change' })
    await change.click()
    await expect(change).toBeChecked() // it shows the stored setting
    expect((await createDrafts()).isError).toBeUndefined()
  } finally {
    await assistant.close()
  }
  await page.keyboard.press('ControlOrMeta+j')
  const row = page.getByRole('row').filter({ hasText: 'Create topic' })
  await expect(row).toContainText('Local cluster')
  await row.getByRole('button', { name: 'Undo' }).click()
  await expect(row).toContainText('Undone')
})

test('offers to reload after an uncaught error of the page', async ({ loupe: { page } }) => {
  await page.evaluate(() =>
    window.dispatchEvent(new ErrorEvent('error', { error: new TypeError('Planted.') })),
  )
  await expect(page.getByRole('alert')).toContainText('Planted.')
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()])
  await page.getByRole('button', { name: 'Help' }).click()
  const whenDownloaded = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: 'Save support file' }).click()
  expect(fs.readFileSync(await (await whenDownloaded).path(), 'utf8')).toMatch(/^Loupe \d.*\nnode \d/)
})

test('finds the connection of a link after a restart, and asks which of two', async ({ loupe }) => {
  const link = await copyRecordLink(loupe, 'remote')
  const bootstrap = await readBootstrap(loupe.page)
  await addConnection(loupe.page, { name: 'Staging', bootstrap, environment: 'Development' })
  await expect(loupe.page.getByText('Connected', { exact: true })).toBeVisible()
  await goToRoute(loupe.page, '#/c/local/topics')
  await expect(loupe.page.getByRole('button', { name: 'Connection: Local cluster' })).toBeVisible()
  const { page } = await loupe.restart()
  await waitForLocalCluster(page)
  await openInPalette(page, link)
  await page.getByRole('alert').getByRole('button', { name: 'Staging' }).click()
  await expectLinkedRecord(page)
  await expect(page).toHaveTitle('Staging – Loupe')
})

test('pastes from the menus of a text field and of the editor @desktop', async ({ loupe }) => {
  const { page } = loupe
  const desktop = await openDesktop(loupe)
  await waitForLocalCluster(page)
  await goTo(page, 'Topics')
  const field = page.locator('[data-filter-box] input')
  await field.fill('moved')
  await page.evaluate(() => navigator.clipboard.writeText('other')) // with an empty clipboard, Paste is disabled
  await field.selectText()
  await field.click({ button: 'right', position: { x: 10, y: 10 } })
  await expect.poll(desktop.readMenu).toEqual(['cut', 'copy', 'paste', 'selectall'])
  await desktop.chooseRole('cut')
  await expect(field).toHaveValue('')
  await field.click({ button: 'right' })
  await expect.poll(desktop.readMenu).toEqual(['paste'])
  await desktop.chooseRole('paste')
  await expect(field).toHaveValue('moved')
  await page.getByRole('button', { name: 'Clear filter' }).last().click()
  await expect(page).not.toHaveURL(/moved/)
  await goToRoute(page, '#/c/local/sql-example?run=false&statement=SELECT')
  await page.locator('.view-lines').click({ button: 'right' })
  // Monaco ignores a click in the first moments of its menu.
  await page.getByRole('menuitem', { name: 'Paste' }).click({ delay: 300 })
  await expect(page.locator('.view-lines')).toContainText('moved')
})

test('has its own origin, few permissions and the theme of the settings @desktop', async ({ loupe }) => {
  const { page } = loupe
  const { electron } = await openDesktop(loupe)
  expect(await page.evaluate(() => location.origin)).toBe('https://loupe.invalid')
  expect(
    await page.evaluate(async () => (await navigator.permissions.query({ name: 'geolocation' })).state),
  ).toBe('denied')
  const statusOf = (file: string) =>
    electron.evaluate(async ({ net }, url) => (await net.fetch(url)).status, `https://loupe.invalid/${file}`)
  expect([await statusOf('index.html'), await statusOf('..%2Fmain%2Fmain.js')]).toEqual([200, 404])
  await openInPalette(page, '>Use dark theme')
  await expect.poll(() => electron.evaluate(({ nativeTheme }) => nativeTheme.themeSource)).toBe('dark')
})

test('opens a link and a file at a second and at a first start @desktop', async ({ loupe }) => {
  const { page, dataDirectory } = loupe
  const { startAgain, electron } = await openDesktop(loupe)
  const link = await copyRecordLink(loupe, 'shared')
  const file = path.join(dataDirectory, 'café copy.LOUPE')
  const words = 'local-copy local --record shared-0@3 --exact --to-file'.split(' ')
  await promisify(execFile)(process.execPath, [COMMAND, ...words, file, '--data-dir', dataDirectory])
  const expectPreview = async (shownPage: Page, text: string) => {
    await expect(shownPage.getByRole('dialog')).toContainText(text)
    await saveScreenshot(shownPage, 'opened-file')
    await shownPage.getByRole('button', { name: 'Cancel' }).click()
    await expect(
      shownPage.getByRole('radiogroup', { name: 'Local clusters' }).getByRole('radio'),
    ).toHaveCount(1)
  }
  await goTo(page, 'Settings')
  await startAgain(link)
  await expectLinkedRecord(page)
  await startAgain(`${link}&q=${'x'.repeat(20_000)}`)
  await expect(page.getByText('longer than 8000 characters')).toBeVisible()
  await startAgain(path.basename(file), dataDirectory)
  await expectPreview(page, 'shared')
  // macOS sends these events instead of starting the app again.
  fs.writeFileSync(path.join(dataDirectory, 'empty.loupe'), '')
  const emit = (name: string, text: string) =>
    electron.evaluate(({ app }, event) => app.emit(event.name, { preventDefault: () => {} }, event.text), {
      name,
      text,
    })
  await emit('open-file', path.join(dataDirectory, 'empty.loupe'))
  await expect(page.getByRole('dialog')).toContainText('It is empty')
  await emit('open-url', 'loupe://app/settings')
  await expect(page.getByText('a dialog was open')).toBeVisible()
  await expectPreview(page, 'It is empty')
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  await expect(page).toHaveURL(/#[/]settings/)

  const second = await loupe.restart(link)
  await expectLinkedRecord(second.page)
  await expectPreview((await second.restart(file)).page, 'shared')
})

test('asks before it stops a connected client, and goes on in the tray @desktop', async ({ loupe }) => {
  const desktop = await openDesktop(loupe)
  await withKafkaClient(await readBootstrap(loupe.page), async (client) => {
    await client.admin.listGroups()
    await desktop.closeWindow()
    await desktop.answer(/Local cluster: the cluster, with the clients e2e\n/, 'Cancel')
    await goTo(loupe.page, 'Topics')
    await desktop.closeWindow()
    await desktop.answer(/e2e/, 'Keep Running in the Tray')
    await expect.poll(desktop.countWindows).toBe(0)
    await createTopic(client, { name: 'from-the-tray', values: [Buffer.from('kept')] })
    // On Wayland, a window can get no `ready-to-show`.
    await desktop.electron.evaluate(({ app }) => {
      app.once('browser-window-created', (_event, window) =>
        setImmediate(() => window.removeAllListeners('ready-to-show')),
      )
    })
    const isVisible = () =>
      desktop.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible())
    await desktop.startAgain('--no-demo')
    await expect.poll(desktop.readPageText).toContain('from-the-tray')
    await expect.poll(isVisible).toBe(true)
    await desktop.electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.hide())
    await desktop.startAgain('--no-demo')
    await expect.poll(isVisible).toBe(true)
    await desktop.closeWindow()
    await desktop.answer(/e2e/, 'Keep Running in the Tray')
    await expect.poll(desktop.countWindows).toBe(0)
    // On macOS, the menu bar stays without a window.
    await loupe.clickMenuItem?.('Settings…')
    await expect.poll(desktop.readPageText).toContain('Theme')
    await desktop.closeWindow()
    await Promise.all([desktop.electron.waitForExit(), desktop.answer(/e2e/, 'Quit')])
  })
  const unused = await loupe.restart()
  await waitForLocalCluster(unused.page)
  const { electron, closeWindow } = await openDesktop(unused)
  await Promise.all([electron.waitForExit(), closeWindow()])
  await unused.restart()
})

test('reloads a killed and a hanging page with its draft, and survives an uncaught error @desktop', async ({
  loupe,
}) => {
  const { page, dataDirectory } = loupe
  const { electron, answer, readPageText } = await openDesktop(loupe)
  await waitForLocalCluster(page)
  await goToRoute(page, '#/c/local/sql-example?run=false&statement=SELECT')
  await page.locator('.view-lines').click()
  await page.keyboard.insertText('_kept_draft')
  const folder = path.join(dataDirectory, 'workspace')
  const readStored = () =>
    fs
      .globSync(`${folder}/*.json`)
      .map((file) => fs.readFileSync(file, 'utf8'))
      .join()
  await expect.poll(readStored).toContain('_kept_draft')
  const readPid = () =>
    electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getOSProcessId())
  const killedPid = await readPid()
  expect(killedPid).toBeGreaterThan(0)
  process.kill(Number(killedPid), 'SIGKILL')
  await answer(/The page has crashed/, 'Reload')
  await expect.poll(readPageText).toContain('_kept_draft')

  const hangingPid = await readPid()
  await electron.evaluate(({ BrowserWindow }) => {
    const contents = BrowserWindow.getAllWindows()[0]?.webContents
    void contents?.executeJavaScript('for (;;);')
    contents?.emit('unresponsive') // Chromium reports no hang while a debugger is attached
  })
  await answer(/does not respond/, 'Reload')
  await expect.poll(readPid).not.toBe(hangingPid)
  await expect.poll(readPageText).toContain('_kept_draft')

  const file = path.join(dataDirectory, 'support.txt')
  await electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = async () => ({ canceled: false, filePath })
    setTimeout(() => JSON.parse('canary_record'))
  }, file)
  await answer(/unexpected error.*canary_record/s, 'Save Support File…')
  await answer(/unexpected error/, 'Continue')
  const text = fs.readFileSync(file, 'utf8')
  expect(text).toMatch(/electron \d.*the page has crashed cause=killed.*uncaught error/s)
  expect(text).not.toMatch(/canary|_kept_draft/)
})
