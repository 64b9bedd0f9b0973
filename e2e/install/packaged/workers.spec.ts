/** Installs the command of the packaged app, and uses each thread and process with it. No Node is on the PATH. */
import { execFile } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from '@playwright/test'
import { openPackagedLauncher, PACKAGED_APP } from '../../ui/launch-app.ts'
import { goTo, waitForLocalCluster } from '../../ui/screens/shell.ts'
import { runJourneyStep, WORKER_STEPS } from '../installed-journey.ts'

test('installs its command, and runs every worker', async () => {
  test.slow()
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe Zoë '))
  const dataDirectory = path.join(home, 'data')
  const env = { HOME: home, PATH: path.join(home, '.local/bin') }
  const launcher = await openPackagedLauncher(PACKAGED_APP, env)
  const app = await launcher.launch({
    flags: ['--brokers=1', '--cluster-port=0', '--no-demo', `--data-dir=${dataDirectory}`],
    onPageError: (message) => expect.soft(message).toBe(''),
  })
  try {
    const { page } = app
    await waitForLocalCluster(page)
    await goTo(page, 'Settings')
    await expect(page.getByLabel('MCP configuration', { exact: true })).toContainText(
      `${path.dirname(PACKAGED_APP)}/resources/app.asar.unpacked/node`,
    )
    const install = page.getByRole('button', { name: 'Install the loupe command' })
    await install.click()
    await expect(page.getByText(`The command is ${env.PATH}/loupe.`, { exact: true })).toBeVisible()
    const loupe = async (...words: string[]) =>
      (
        await promisify(execFile)('loupe', [...words, `--data-dir=${dataDirectory}`], {
          env,
          cwd: dataDirectory,
        })
      ).stdout.trim()
    for (const [name, step] of Object.entries(WORKER_STEPS))
      await test.step(name, () => runJourneyStep({ dataDirectory, loupe }, step))
    fs.writeFileSync(path.join(env.PATH, 'loupe'), 'another program')
    await install.click()
    await expect(page.getByText('was not installed by this app')).toBeVisible()
  } finally {
    await app.close()
    await launcher.close()
    fs.rmSync(home, { recursive: true, force: true })
  }
})
