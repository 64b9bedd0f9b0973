/** `npm start`: opens the app. */
import { launchApp } from '../electron/launcher/launch-app.ts'

if (process.env['ELECTRON_OVERRIDE_DIST_PATH']) {
  const { prepareElectronApp } = await import('../e2e/old-runtimes/adapt-build.ts')
  launchApp(process.argv.slice(2), await prepareElectronApp())
} else launchApp(process.argv.slice(2))
