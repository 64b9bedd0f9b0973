/** Looks for a newer version, and installs it if the user agrees. Without a feed, electron-updater is never loaded. */
import fs from 'node:fs'
import path from 'node:path'
import { app, BrowserWindow, dialog } from 'electron'
import type { AppUpdater } from 'electron-updater'
import { describeError, type Logger } from '#broker/base/logger'

const CHECK_INTERVAL_MS = 24 * 60 * 60_000

/**
 * Checks now and then daily. Returns a function for a check that the user asks for, or null if the app was packaged
 * without a feed.
 */
export function startUpdateChecks(logger: Logger): (() => void) | null {
  if (!app.isPackaged || !fs.existsSync(path.join(process.resourcesPath, 'app-update.yml'))) return null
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
        await offerUpdate(updater, result.updateInfo.version)
      } else if (isRequested) {
        const message = result === null ? 'This copy of Loupe cannot update itself.' : 'Loupe is up to date.'
        await dialog.showMessageBox({ message, detail: `This is version ${app.getVersion()}.` })
      }
    } catch (error) {
      const [detail = ''] = describeError(error).split('\n')
      logger.warn('the update failed', { error: detail })
      if (isUserWaiting)
        await dialog.showMessageBox({ type: 'error', message: 'Loupe cannot update.', detail })
    } finally {
      isChecking = false
    }
  }
  void check(false)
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

async function offerUpdate(updater: AppUpdater, version: string): Promise<void> {
  const isAccepted = async (action: string, message: string, detail: string) =>
    (await dialog.showMessageBox({ message, detail, buttons: [action, 'Later'], cancelId: 1 })).response === 0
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
  const detail = 'A restart stops the local cluster and running jobs. Otherwise, Loupe updates when you quit.'
  if (await isAccepted('Restart', `Loupe ${version} is ready.`, detail)) updater.quitAndInstall()
}
