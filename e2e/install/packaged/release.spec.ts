/** Tests what a release adds to the app: fuses, the update check and the Linux installers. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import http from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { FuseState, FuseV1Options, getCurrentFuseWire } from '@electron/fuses'
import { expect, test } from '@playwright/test'
import { build } from 'electron-builder'
import { APP_FOLDER, INSTALLER_FOLDER } from '../../../scripts/packaging/app-layout.ts'
import { readInstallerOptions } from '../../../scripts/packaging/installers.ts'
import { writeUpdateFeed } from '../../../scripts/packaging/release-settings.ts'
import { openPackagedLauncher, PACKAGED_APP } from '../../ui/launch-app.ts'
import { waitForLocalCluster } from '../../ui/screens/shell.ts'

let folder: string
test.beforeEach(() => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-release-'))
})
test.afterEach(() => fs.rmSync(folder, { recursive: true, force: true }))

/** Starts the program, waits for its cluster, and calls `check` while it runs. */
async function runApp(executable: string, env: Record<string, string> = {}, check = async () => {}) {
  const launcher = await openPackagedLauncher(executable, env)
  const errors: string[] = []
  const app = await launcher.launch({
    flags: ['--brokers=1', '--cluster-port=0', '--no-demo', `--data-dir=${folder}/data`],
    onPageError: (message) => errors.push(message),
  })
  try {
    await waitForLocalCluster(app.page)
    await check()
    expect(errors).toEqual([])
  } finally {
    await app.close()
    await launcher.close()
  }
}

test('runs no code from outside its archive', async () => {
  expect(await getCurrentFuseWire(PACKAGED_APP)).toMatchObject({
    [FuseV1Options.RunAsNode]: FuseState.DISABLE,
    [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: FuseState.DISABLE,
    [FuseV1Options.EnableNodeCliInspectArguments]: FuseState.DISABLE,
    [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: FuseState.ENABLE,
    [FuseV1Options.OnlyLoadAppFromAsar]: FuseState.ENABLE,
    [FuseV1Options.GrantFileProtocolExtraPrivileges]: FuseState.DISABLE,
  })
})

test('has no feed by default; with a feed, it finds an update and downloads nothing unasked', async () => {
  expect(fs.readdirSync(path.join(APP_FOLDER, 'resources'))).not.toContain('app-update.yml')
  const requestedPaths: string[] = []
  const server = http.createServer((request, response) => {
    requestedPaths.push(request.url?.split('?')[0] ?? '')
    response.end(JSON.stringify({ version: '99.0.0', files: [{ url: 'Loupe.AppImage', sha512: 'AA==' }] }))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  const copy = path.join(folder, 'app')
  fs.cpSync(APP_FOLDER, copy, { recursive: true })
  writeUpdateFeed(path.join(copy, 'resources'), {
    LOUPE_UPDATE_URL: `http://127.0.0.1:${typeof address === 'object' ? address?.port : 0}`,
  })
  const executable = path.join(copy, path.basename(PACKAGED_APP))
  const logFile = path.join(folder, 'data/logs/loupe.log')
  const readLog = () => (fs.existsSync(logFile) ? fs.readFileSync(logFile, 'utf8') : '')
  try {
    // The AppImage runtime sets this variable. On Linux, only an AppImage or a deb can update itself.
    await runApp(executable, { APPIMAGE: executable }, () =>
      expect.poll(readLog).toMatch(/an update is available.*99[.]0[.]0/),
    )
  } finally {
    server.close()
  }
  expect(requestedPaths).toEqual([expect.stringMatching(/^\/latest-linux.*[.]yml$/)])
})

test('gives electron-builder the packaged folder, the icons and a desktop entry', async () => {
  const plans: unknown[] = []
  // Returning true stops a target before it needs its tools, which electron-builder downloads.
  const effectiveOptionComputed = async (plan: unknown) => plans.push(plan) > 0
  await build({ ...readInstallerOptions({}, folder), effectiveOptionComputed })
  const text = JSON.stringify(plans)
  expect(text).toContain(`${APP_FOLDER}/=/opt/Loupe`)
  expect(text).toContain('/usr/share/icons/hicolor/512x512/apps/loupe-desktop.png')
  expect(text).toContain('StartupWMClass=loupe-desktop')
  expect(text).toContain('MimeType=application/x-loupe;x-scheme-handler/loupe;')
})

test.describe('the installers', () => {
  test.beforeEach(() => {
    const reason = 'set LOUPE_TEST_INSTALLERS=1 on a machine where electron-builder can download its tools'
    test.info().skip(!process.env['LOUPE_TEST_INSTALLERS'], reason)
  })
  const findInstaller = (extension: string) =>
    fs.globSync(path.join(INSTALLER_FOLDER, `*.${extension}`))[0] ?? `no ${extension} file`

  test('the AppImage starts', () => runApp(findInstaller('AppImage')))

  test('the content of the deb starts', async () => {
    execFileSync('dpkg-deb', ['--extract', findInstaller('deb'), path.join(folder, 'deb')])
    await runApp(path.join(folder, 'deb/opt/Loupe/loupe-desktop'))
  })
})
