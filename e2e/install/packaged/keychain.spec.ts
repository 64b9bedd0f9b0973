/** The packaged app with a real Secret Service: gnome-keyring, on a session bus of its own. */
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { expect, type Page, test } from '@playwright/test'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openPackagedLauncher, PACKAGED_APP } from '../../ui/launch-app.ts'
import { goTo, waitForLocalCluster } from '../../ui/screens/shell.ts'

const COMMAND = path.join(import.meta.dirname, '../../../dist/main/loupe.js')

const resources = new AsyncDisposableStack()
test.afterAll(() => resources.disposeAsync())

test('keeps a password in the keychain, and never in a file', async () => {
  const hasKeyring = spawnSync('gnome-keyring-daemon', ['--version']).status === 0
  test.info().skip(!hasKeyring || !process.env['LOUPE_XVFB'], 'install Xvfb, dbus-daemon and gnome-keyring')
  test.setTimeout(scaleTimeout(180_000))
  const home = resources.adopt(fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-keychain-')), (folder) =>
    fs.rmSync(folder, { recursive: true, force: true }),
  )
  const dataDirectory = path.join(home, 'data')
  const session = {
    HOME: home,
    XDG_RUNTIME_DIR: home,
    XDG_DATA_HOME: path.join(home, 'share'),
    XDG_CURRENT_DESKTOP: 'GNOME',
    DBUS_SESSION_BUS_ADDRESS: `unix:path=${home}/bus`,
  }
  const env = { ...session, PATH: process.env['PATH'], LOUPE_HOME: dataDirectory }
  const start = (program: string, ...args: string[]) =>
    resources.adopt(spawn(program, args, { env }), (child) => void child.kill())
  const address = `--address=${session.DBUS_SESSION_BUS_ADDRESS}`
  await once(start('dbus-daemon', '--session', address, '--print-address').stdout, 'data')
  const keyring = start('gnome-keyring-daemon', '--foreground', '--unlock', '--components=secrets')
  keyring.stdin.end('the password of the login')
  await expect.poll(() => fs.globSync(`${home}/share/keyrings/login.keyring`)).toHaveLength(1)

  const cluster = await startTestCluster({ brokers: 1, security: 'sasl_plaintext' })
  resources.defer(() => cluster.stop())
  const launcher = resources.adopt(await openPackagedLauncher(PACKAGED_APP, session), (each) => each.close())
  const withApp = async (use: (page: Page) => Promise<void>) => {
    const flags = ['--data-dir', dataDirectory, '--brokers=1', '--cluster-port=0', '--no-demo']
    const app = await launcher.launch({ flags, onPageError: () => {} })
    await waitForLocalCluster(app.page)
      .then(() => use(app.page))
      .finally(app.close)
  }
  const loupe = (...args: string[]) =>
    new Promise<string>((resolve) =>
      execFile(process.execPath, [COMMAND, ...args], { env }, (_, stdout, stderr) =>
        resolve(stdout + stderr),
      ),
    )
  const listBrokers = () => loupe('brokers', 'list', '--connection', 'Shop')

  const askAssistant = async () => {
    const assistant = new Client({ name: 'test', version: '1' })
    const server = {
      command: process.execPath,
      args: [COMMAND, 'mcp'],
      env: { ...session, LOUPE_HOME: dataDirectory },
    }
    await assistant.connect(new StdioClientTransport(server))
    const answer = assistant.callTool({ name: 'list_topics', arguments: { connection: 'Shop' } })
    return JSON.stringify(await answer.finally(() => assistant.close()))
  }

  await withApp(async (page) => {
    await loupe('connections', 'add', 'Shop', '--command-config', cluster.client?.propertiesFile ?? '')
    expect(await listBrokers()).toContain('127.0.0.1')
    await goTo(page, 'Settings')
    await page.getByRole('radiogroup', { name: 'Access of assistants to Shop' }).getByText('Read').click()
    await expect.poll(askAssistant).toContain('topics')
  })
  // "djEx" is the tag v11 in Base64, which stands for a key of the keyring.
  expect(fs.readFileSync(path.join(dataDirectory, 'secrets.json'), 'utf8')).toContain('keychain:djEx')
  expect(await listBrokers()).toMatch(/keychain.*open the app/)
  expect(await askAssistant()).toMatch(/keychain.*open the Loupe app/)
  await withApp(async () => expect(await listBrokers()).toContain('127.0.0.1'))
  expect(fs.readdirSync(dataDirectory)).not.toContain('secrets.key')
})
