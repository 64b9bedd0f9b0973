/** App Nap slows the timers of a macOS app without a window, so brokers would miss heartbeats and alerts would come late. */
import { app, BrowserWindow, powerSaveBlocker } from 'electron'

/** An application can connect to the local cluster after the window has closed. */
const CHECK_INTERVAL_MS = 30_000

/** Prevents the nap while there is work and no window. macOS then does not go to sleep by itself either; a closed lid still does. */
export function stayAwakeForWork(listRunningWork: () => Promise<readonly string[]>): void {
  let blockerId: number | null = null
  const hasWindow = () => BrowserWindow.getAllWindows().length > 0
  const check = async () => {
    const isNeeded = !hasWindow() && (await listRunningWork()).length > 0 && !hasWindow()
    if (isNeeded) blockerId ??= powerSaveBlocker.start('prevent-app-suspension')
    else if (blockerId !== null) {
      powerSaveBlocker.stop(blockerId)
      blockerId = null
    }
  }
  app.on('window-all-closed', () => void check())
  setInterval(() => void check(), CHECK_INTERVAL_MS).unref()
}
