/**
 * Uses the packaged app on a real desktop: Openbox, the tray of tint2, and the icons of PCManFM. Nothing in the app is
 * replaced, and the desktop entry and the file type are those of the deb.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, type Page, test } from '@playwright/test'
import { build } from 'electron-builder'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { readInstallerOptions } from '../../../scripts/packaging/installers.ts'
import { openDisplay } from '../../ui/display.ts'
import { openPackagedLauncher, PACKAGED_APP, SANDBOX_FLAGS } from '../../ui/launch-app.ts'
import { createTopic, withKafkaClient } from '../../ui/screens/kafka-client.ts'
import { readBrokerAddress } from '../../ui/screens/local-cluster.ts'
import { waitForLocalCluster } from '../../ui/screens/shell.ts'

const PROGRAMS = [
  'openbox',
  'tint2',
  'pcmanfm',
  'wmctrl',
  'xdotool',
  'xwd',
  'xdg-open',
  'update-desktop-database',
]
const COMMAND = path.join(import.meta.dirname, '../../../dist/main/loupe.js')
/** The panel has only the tray, and stands in the upper right corner of the display. */
const PANEL =
  'panel_items = S\npanel_size = 40 40\npanel_position = top right horizontal\npanel_padding = 0 0 0\n'
const TRAY_ICON = [1660, 20] as const
const FIRST_DESKTOP_ICON = [50, 70] as const

const resources = new AsyncDisposableStack()
test.afterAll(() => resources.disposeAsync())

/** Installs the deb's desktop entry and file type for one user. The entry starts `command` instead of the installed app. */
async function registerApp(home: string, command: string): Promise<void> {
  const effectiveOptionComputed = async (plan: unknown) => {
    for (const [, file = '', name = ''] of JSON.stringify(plan).matchAll(
      /"([^"=]+)=[/]usr[/]share[/]((?:mime|applications)[/][^"]+)"/g,
    )) {
      const target = path.join(home, '.local/share', name)
      fs.mkdirSync(path.dirname(target), { recursive: true })
      fs.writeFileSync(target, fs.readFileSync(file, 'utf8').replace(/^Exec=\S+/m, `Exec=${command}`))
    }
    return true // stops the target before it needs its tools
  }
  await build({ ...readInstallerOptions({}, path.join(home, 'installers')), effectiveOptionComputed })
}

/** Counts the colours in the 32 pixels of a row around a position of a screen dump. An icon that is drawn has several. */
function countColours(dump: Buffer, [x, y]: readonly [number, number]): number {
  const pixelBytes = dump.readUInt32BE(44) / 8
  const rowStart = dump.readUInt32BE(0) + dump.readUInt32BE(76) * 12 + y * dump.readUInt32BE(48)
  const pixels = Array.from({ length: 32 }, (_, index) => rowStart + (x - 16 + index) * pixelBytes)
  return new Set(pixels.map((start) => dump.readUIntLE(start, 3))).size
}

async function stop(program: ChildProcess): Promise<void> {
  if (program.exitCode === null && program.kill()) await once(program, 'exit')
}

test('opens a link and a double-clicked file, and comes back from the tray', async () => {
  const folders = process.env['PATH']?.split(path.delimiter) ?? []
  const missing = PROGRAMS.filter((name) => !folders.some((each) => fs.existsSync(path.join(each, name))))
  test.info().skip(missing.length > 0 || !process.env['LOUPE_XVFB'], `install Xvfb and ${missing.join(', ')}`)
  test.setTimeout(scaleTimeout(180_000))
  const home = resources.adopt(fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-desktop-')), (folder) =>
    fs.rmSync(folder, { recursive: true, force: true }),
  )
  const display = resources.adopt(await openDisplay(), (each) => each.close())
  // Only these variables, so that no program joins the desktop session of the developer.
  const env = {
    PATH: process.env['PATH'] ?? '',
    LANG: 'C.UTF-8',
    HOME: home,
    XDG_RUNTIME_DIR: home,
    ...display.env,
  }
  const run = async (program: string, ...args: string[]) =>
    (await promisify(execFile)(program, args, { env })).stdout
  const start = (program: string, ...args: string[]) =>
    resources.adopt(spawn(program, args, { env, stdio: 'ignore' }), stop)
  const listWindows = async () =>
    (await run('wmctrl', '-lx')).split('\n').filter((line) => / loupe\S*[.]/i.test(line))
  // wmctrl fails if a window closes while it reads the list.
  const expectWindowCount = (count: number) =>
    expect(async () => expect(await listWindows()).toHaveLength(count)).toPass({ timeout: WAIT_TIMEOUT_MS })
  const clickIcon = async (position: readonly [number, number], clickCount: number) => {
    const readScreen = () =>
      promisify(execFile)('xwd', ['-root', '-silent'], { env, encoding: 'buffer', maxBuffer: 2 ** 24 })
    await expect.poll(async () => countColours((await readScreen()).stdout, position)).toBeGreaterThan(1)
    await run('xdotool', 'mousemove', ...position.map(String), 'click', '--repeat', String(clickCount), '1')
  }
  const dataFlag = `--data-dir=${home}/data`

  await registerApp(home, [PACKAGED_APP, ...SANDBOX_FLAGS, dataFlag].join(' '))
  await run('update-mime-database', path.join(home, '.local/share/mime'))
  await run('update-desktop-database', path.join(home, '.local/share/applications'))
  fs.writeFileSync(path.join(home, 'tint2rc'), PANEL)
  start('openbox')
  await expect(() => run('wmctrl', '-m')).toPass()
  start('tint2', '-c', path.join(home, 'tint2rc'))

  const launcher = resources.adopt(await openPackagedLauncher(PACKAGED_APP, env), (each) => each.close())
  const errors: string[] = []
  const app = await launcher.launch({
    flags: ['--brokers=1', '--cluster-port=0', '--no-demo', dataFlag],
    onPageError: (message) => errors.push(message),
  })
  resources.defer(() => app.close())
  const { page } = app
  await waitForLocalCluster(page)

  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await createTopic(client, { name: 'refunds', values: [Buffer.from('refund-1')] })
    const { clusterId } = await client.metadata({ topics: [] })
    const link = `loupe://cluster/${clusterId}/topics/refunds`
    const expectRecord = (shownPage: Page) =>
      expect(shownPage.getByRole('gridcell', { name: 'refund-1' })).toBeVisible()

    await test.step('a link', async () => {
      await run('xdg-open', link)
      await expectRecord(page)
    })

    await test.step('a double click', async () => {
      const file = path.join(home, 'Desktop/café refunds.loupe')
      fs.mkdirSync(path.dirname(file), { recursive: true })
      const words = 'local-copy local --record refunds-0@0 --exact --to-file'.split(' ')
      await run(process.execPath, COMMAND, ...words, file, dataFlag)
      const settings = path.join(home, '.config/pcmanfm/default/desktop-items-0.conf')
      fs.mkdirSync(path.dirname(settings), { recursive: true })
      fs.writeFileSync(settings, '[*]\nshow_trash=0\nshow_documents=0\nshow_mounts=0\n')
      start('pcmanfm', '--desktop')
      await expect(async () => expect(await run('wmctrl', '-lx')).toContain('pcmanfm')).toPass()
      await clickIcon(FIRST_DESKTOP_ICON, 2)
      await expect(page.getByRole('dialog')).toContainText('refunds')
      await page.getByRole('button', { name: 'Cancel' }).click()
    })

    await test.step('the tray', async () => {
      await client.admin.listGroups()
      const [window = ''] = await listWindows()
      await run('wmctrl', '-i', '-c', window.split(' ')[0] ?? '')
      await expectWindowCount(2)
      const question = (await listWindows()).find((line) => line !== window)?.split(' ')[0] ?? ''
      await run('xdotool', 'windowactivate', '--sync', question, 'key', 'Return')
      await expectWindowCount(0)
      await createTopic(client, { name: 'from-the-tray', values: [] })
      const whenShown = page.context().waitForEvent('page')
      await clickIcon(TRAY_ICON, 1)
      await expectWindowCount(1)
      await expect((await whenShown).getByText('Running with 1 broker')).toBeVisible()
    })
  })
  expect(errors).toEqual([])
})
