/**
 * `npm run e2e`: runs the end-to-end tests in Chromium and Electron, if they are installed. Arguments are passed to
 * Playwright.
 */
import { runStep } from './steps.ts'
import { findChromium, findElectronRuntime } from './test-runner/test-tools.ts'

const args = process.argv.slice(2)
const chromium = findChromium()
const electron = findElectronRuntime()
if (chromium.path === null) process.stdout.write(`SKIPPED Chromium: ${chromium.reason}\n`)
if (electron.path === null) process.stdout.write(`SKIPPED Electron: ${electron.reason}\n`)
const projectArgs = [
  ...(chromium.path === null ? [] : ['--project=chromium']),
  ...(electron.path === null ? [] : ['--project=electron']),
]
// Exit if neither program is installed. Without a `--project` argument, Playwright would run all projects.
if (projectArgs.length === 0) process.exit(0)
const playwrightArgs = args.some((arg) => arg.startsWith('--project')) ? args : [...projectArgs, ...args]
const { isOk } = await runStep('end to end', ['playwright', 'test', '--reporter=list', ...playwrightArgs], {
  ...(chromium.path === null ? {} : { LOUPE_CHROMIUM: chromium.path }),
  ...(electron.path === null
    ? {}
    : { ELECTRON_OVERRIDE_DIST_PATH: electron.path, LOUPE_XVFB: electron.xvfbPath }),
})
process.exitCode = isOk ? 0 : 1
