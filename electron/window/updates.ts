/** Looks for a newer version, and installs it if the user agrees. Without a feed, electron-updater is never loaded. */
import fs from 'node:fs'
import path from 'node:path'
import { app, BrowserWindow, dialog } from 'electron'
import type { AppUpdater } from 'electron-updater'
import { describeError, type Logger } from '#broker/base'

/** Lets the window and the local cluster start first. */
const FIRST_CHECK_DELAY_MS = 5_000
const CHECK_INTERVAL_MS = 24 * 60 * 60_000

type ShowMessage = (options: Electron.MessageBoxOptions) => Promise<Electron.MessageBoxReturnValue>

/**
 * Checks after the start and then daily. Returns a function for a check that the user asks for, or null if the app was packaged
 * without a feed.
 */
export function startUpdateChecks(logger: Logger, showWindow: () => BrowserWindow): (() => void) | null {
  if (!app.isPackaged || !fs.existsSync(path.join(process.resourcesPath, 'app-update.yml'))) return null
  // On macOS, a dialog without a parent window blocks the main thread, and with it all services.
  const showMessage: ShowMessage = (options) => dialog.showMessageBox(showWindow(), options)
  let isChecking = false
  const check = async (isRequested: boolean) => {
    if (isChecking) return
    isChecking = true
    let isUserWaiting = isRequested
    try {
      const updater = await loadUpdater()
      const result = await updater.checkForUpdates()
      if (result?.isUpdateAvailable) {
        logger.info('an update is available', { version: result.updateInfo.version })
        isUserWaiting = true
        await offerUpdate(updater, result.updateInfo.version, showMessage)
      } else if (isRequested) {
        const message = result === null ? 'This copy of Loupe cannot update itself.' : 'Loupe is up to date.'
        await showMessage({ message, detail: `This is version ${app.getVersion()}.` })
      }
    } catch (error) {
      const [detail = ''] = describeError(error).split('\n')
      logger.warn('the update failed', { error: detail })
      if (isUserWaiting) await showMessage({ type: 'error', message: 'Loupe cannot update.', detail })
    } finally {
      isChecking = false
    }
  }
  setTimeout(() => void check(false), FIRST_CHECK_DELAY_MS).unref()
  setInterval(() => void check(false), CHECK_INTERVAL_MS).unref()
  return () => void check(true)
}

async function loadUpdater(): Promise<AppUpdater> {
  // `autoUpdater` is a getter of a CommonJS module, so it is not a named export.
  const { autoUpdater } = (await import('electron-updater')).default
  autoUpdater.autoDownload = false
  autoUpdater.logger = null
  return autoUpdater
}

async function offerUpdate(updater: AppUpdater, version: string, showMessage: ShowMessage): Promise<void> {
  const isAccepted = async (action: string, message: string, detail: string) =>
    (await showMessage({ message, detail, buttons: [action, 'Later'], cancelId: 1 })).response === 0
  if (
    !(await isAccepted('Download', `Loupe ${version} is available.`, `This is version ${app.getVersion()}.`))
  )
    return
  const showProgress = ({ percent }: { readonly percent: number }) =>
    BrowserWindow.getAllWindows()[0]?.setProgressBar(percent / 100)
  updater.on('download-progress', showProgress)
  try {
    await updater.downloadUpdate()
  } finally {
    updater.off('download-progress', showProgress)
    showProgress({ percent: -1 })
  }
  // `quitAndInstall()` would start the new version while this one still stops its cluster and locks the data directory.
  if (await isAccepted('Quit', `Loupe ${version} is ready.`, 'The update is installed when you quit Loupe.'))
    app.quit()
}
