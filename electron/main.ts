/** Starts the app in Electron. There is one instance per data directory, with one window. */

import path from 'node:path'
import { app, type BrowserWindow, dialog, nativeTheme } from 'electron'
import { describeError } from '#broker/base'
import { DataDirectoryError, systemRuntime } from '#broker/system'
import { contract } from '#contract'
import {
  type AppFlags,
  extractLoupeArguments,
  isTarget,
  parseAppFlags,
  toOpenRequest,
} from './flags/app-flags.ts'
import { formatUsageError, START_FAILED_EXIT_CODE, USAGE_EXIT_CODE, UsageError } from './flags/options.ts'
import { serveWindows } from './host/ipc-host.ts'
import { APP_ID } from './platform/app-id.ts'
import { APP_ROOT } from './platform/app-root.ts'
import { lockDataDirectory } from './platform/data-directory.ts'
import { createElectronPlatform } from './platform/electron/electron-platform.ts'
import { restoreExtraCertificates } from './platform/extra-certificates.ts'
import { onParentExit } from './platform/lifetime.ts'
import { openAppLogger } from './platform/log-file.ts'
import { adoptLoginShell } from './platform/login-shell.ts'
import { updateOwnCommand } from './platform/own-command.ts'
import { readVersion } from './platform/version.ts'
import { CloseGuard } from './window/close-guard.ts'
import { saveSupportFile, watchPageFailures, watchUncaughtErrors } from './window/failures.ts'
import { openMainWindow } from './window/main-window.ts'
import { setMenuBar } from './window/menu-bar.ts'
import { collectOpenRequests, toInstanceData } from './window/open-requests.ts'
import { isPageUrl, servePageFiles } from './window/page-files.ts'
import { stayAwakeForWork } from './window/stay-awake.ts'
import { startUpdateChecks } from './window/updates.ts'
import type { App } from './wiring/create-app.ts'

const UI_DIRECTORY = path.join(APP_ROOT, 'dist', 'renderer')
const PRELOAD_PATH = path.join(APP_ROOT, 'dist', 'preload', 'preload.cjs')
const ICON_PATH = path.join(APP_ROOT, 'resources', 'icons', '256x256.png')

/** Progress of the shutdown. The app quits only when the state is `disposed`. */
type ShutdownState = 'no' | 'disposing' | 'disposed'

function start(flags: AppFlags | string): void {
  if (typeof flags === 'string') {
    process.stdout.write(flags)
    app.quit()
    return
  }
  app.setPath('userData', flags.dataDirectory)
  // Without an installer's shortcut, Windows accepts only the path of the program as its id.
  if (process.platform === 'win32') app.setAppUserModelId(app.isPackaged ? APP_ID : process.execPath)
  const releaseDataDirectory = lockDirectoryOrFocusOwner(flags)
  if (releaseDataDirectory === null) {
    printNotice('Loupe is already running. Its window is now in front.')
    app.quit()
    return
  }
  run(flags, releaseDataDirectory)
}

function run(flags: AppFlags, releaseDataDirectory: () => void): void {
  const { dataDirectory } = flags
  const logger = openAppLogger(dataDirectory, () => systemRuntime.clock.nowMs())
  const source = { dataDirectory, version: readVersion() }
  const failureOptions = { logger: logger.child('window'), source }
  let window: BrowserWindow | null = null
  let loupe: App | null = null
  let shutdownState: ShutdownState = 'no'
  const showWindow = (): BrowserWindow => {
    if (window === null) {
      window = openMainWindow({ preloadPath: PRELOAD_PATH, iconPath: ICON_PATH, dataDirectory })
      window.on('closed', () => (window = null))
      closeGuard.watch(window)
      watchPageFailures(window, failureOptions)
    } else if (window.isMinimized()) window.restore()
    else window.show()
    window.focus()
    return window
  }
  const closeGuard = new CloseGuard({
    iconPath: ICON_PATH,
    listRunningWork: async () => loupe?.listRunningWork() ?? [],
    isQuitting: () => shutdownState !== 'no',
    showWindow,
  })
  // This comes before everything that waits for the `ready` event and then opens the window.
  void app.whenReady().then(() => servePageFiles(UI_DIRECTORY))
  watchUncaughtErrors(showWindow, failureOptions)
  const openRequests = collectOpenRequests(showWindow)
  app.on('activate', () => app.isReady() && showWindow())
  app.on('window-all-closed', () => closeGuard.keepsRunning || app.quit())
  app.on('before-quit', (event) => {
    if (shutdownState === 'disposed') return
    event.preventDefault()
    if (shutdownState === 'disposing') return // the shutdown has already started
    shutdownState = 'disposing'
    void (loupe?.dispose() ?? Promise.resolve()).finally(() => {
      releaseDataDirectory()
      shutdownState = 'disposed'
      app.quit()
    })
  })
  onParentExit(() => app.quit())
  const whenShellIsRead = restoreExtraCertificates(process.env).then(() => adoptLoginShell(process.env))
  void app.whenReady().then(async () => {
    if (!app.isPackaged) app.dock?.setIcon(ICON_PATH)
    app.setAboutPanelOptions({ applicationName: 'Loupe', applicationVersion: readVersion() })
    // The window does not wait for the services: its process starts while their code loads, and the keychain may ask the user.
    const whenLoaded = import('./wiring/create-app.ts')
    const whenCreated = Promise.all([whenLoaded, whenShellIsRead]).then(([{ createApp }]) =>
      createApp({
        platform: createElectronPlatform(dataDirectory, openRequests),
        logger,
        brokerCount: flags.brokerCount,
        clusterPort: flags.clusterPort,
        isDemoAllowed: flags.isDemoAllowed,
        sampleIntervalMs: flags.sampleIntervalMs,
        printNotice,
      }),
    )
    serveWindows({
      contract,
      services: whenCreated.then(({ services }) => services),
      logger: logger.child('host'),
      isTrustedUrl: isPageUrl,
    })
    const checkForUpdates = startUpdateChecks(logger.child('updates'), showWindow)
    setMenuBar({
      dataDirectory,
      showWindow,
      checkForUpdates,
      saveSupportFile: () => void saveSupportFile(showWindow(), source),
    })
    showWindow()
    if (flags.target !== null) openRequests.open(toOpenRequest(flags.target))
    loupe = await whenCreated
    loupe.watchTheme((theme) => (nativeTheme.themeSource = theme))
    void loupe.openCommandEndpoint()
    updateOwnCommand(dataDirectory).catch((error: unknown) =>
      logger.warn('the command cannot be updated', { error: describeError(error) }),
    )
    void loupe.startLocalCluster({ hasWindow: true })
    if (process.platform === 'darwin') stayAwakeForWork(loupe.listRunningWork)
    const shellProblem = await whenShellIsRead
    if (shellProblem === null) return
    logger.warn('the login shell was not read', { reason: shellProblem })
    await dialog.showMessageBox(showWindow(), {
      type: 'warning',
      message: 'Loupe could not load your shell environment',
      detail: `${shellProblem} As a result, Loupe does not know your PATH, AWS profile, SSH agent or kubeconfig, and may log in with different credentials. To use your settings, start Loupe with the loupe command in a terminal.`,
    })
  })
}

/**
 * Locks the data directory. If another Electron instance of the app uses the directory, focuses the window of that
 * instance, passes it the link or file to open, and returns null.
 * @throws DataDirectoryError if the directory cannot be locked, for example because a headless instance holds the lock.
 */
function lockDirectoryOrFocusOwner({ dataDirectory, target }: AppFlags): (() => void) | null {
  let releaseDataDirectory: () => void
  try {
    releaseDataDirectory = lockDataDirectory(dataDirectory)
  } catch (error) {
    const isLocked = error instanceof DataDirectoryError && error.code === 'LOCKED'
    if (isLocked && !app.requestSingleInstanceLock(toInstanceData(target))) return null
    throw error
  }
  if (app.requestSingleInstanceLock(toInstanceData(target))) return releaseDataDirectory
  releaseDataDirectory()
  return null
}

function printNotice(line: string): void {
  process.stderr.write(`loupe: ${line}\n`)
}

try {
  start(parseAppFlags(extractLoupeArguments(process.argv, app.isPackaged)))
} catch (error) {
  if (error instanceof UsageError) {
    printNotice(formatUsageError(error))
    // A click on a link or a file starts the app without a terminal.
    if (app.isPackaged && process.argv.some(isTarget))
      dialog.showErrorBox('Loupe cannot open this', error.message)
    app.exit(USAGE_EXIT_CODE)
  } else if (error instanceof DataDirectoryError) {
    // A packaged app may have no terminal, so it shows the error in a dialog.
    if (app.isPackaged) dialog.showErrorBox('Loupe cannot start', error.message)
    else printNotice(error.message)
    app.exit(app.isPackaged ? 1 : START_FAILED_EXIT_CODE)
  } else throw error
}
