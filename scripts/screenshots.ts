/** `npm run screenshots`: takes the pictures of the README and the manual with a fresh demo shop. With names as arguments, it saves only those. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { openLauncher } from '../e2e/ui/launch-app.ts'
import { PICTURES, WARM_UP_MS } from '../e2e/ui/screens/pictures.ts'
import { findChromium } from './test-runner/test-tools.ts'

const FOLDER = path.resolve(import.meta.dirname, '../docs/screenshots')
const SETTLE_MS = 4_000

const wantedNames = process.argv.slice(2)
const chromium = findChromium()
if (chromium.path === null) {
  process.stderr.write(`The pictures need Chromium: ${chromium.reason}\n`)
  process.exit(1)
}
process.env['LOUPE_CHROMIUM'] = chromium.path
const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-'))
const launcher = await openLauncher('chromium')
const { page, close } = await launcher.launch({
  flags: ['--sample-seconds=5', `--data-dir=${dataDirectory}`],
  onPageError: (message) => {
    process.stderr.write(`${message}\n`)
    process.exitCode = 1
  },
})
try {
  await using resources = new AsyncDisposableStack()
  page.setDefaultTimeout(WARM_UP_MS)
  await page.setViewportSize({ width: 1440, height: 900 })
  for (const [name, open] of Object.entries(PICTURES)) {
    await page.keyboard.press('Escape') // closes the menu of the previous picture
    await page.emulateMedia({
      colorScheme: name.endsWith('dark') ? 'dark' : 'light',
      reducedMotion: 'reduce',
    })
    await open(page, { dataDirectory, resources })
    if (wantedNames.length > 0 && !wantedNames.includes(name)) continue
    await page.mouse.move(0, 0)
    await page.waitForTimeout(SETTLE_MS)
    const file = path.join(FOLDER, `${name}.png`)
    await page.screenshot({ path: file })
    // The app contains the pictures, and with 256 colours they have a third of the size.
    if (spawnSync('pngquant', ['--force', '--nofs', '--output', file, file]).status !== 0)
      process.stdout.write('SKIPPED the reduction of colours: pngquant is not installed\n')
    process.stdout.write(`docs/screenshots/${name}.png\n`)
  }
} finally {
  await close()
  await launcher.close()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
}
