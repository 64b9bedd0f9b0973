/** What the user is offered after a crash, a hang or an uncaught error. */
import fs from 'node:fs/promises'
import { app, type BrowserWindow, dialog } from 'electron'
import { describeError, type Logger } from '#broker/base'
import { createSupportFile, type SupportSource } from '../services/system/support-file.ts'

/** An error in a timer would otherwise open a dialog again and again. Later errors are only logged. */
const MAX_ERROR_DIALOGS = 3
const MAX_ERROR_CHARACTERS = 500

const SUPPORT_BUTTON = 'Save Support File…'
const DRAFTS_ARE_KEPT = 'Your tabs and drafts are kept. Clusters and jobs keep running.'

export interface FailureOptions {
  readonly logger: Logger
  readonly source: SupportSource
}

/** Offers to reload a page that has crashed or hangs. The back end has its drafts (`renderer/lib/local-store.ts`). */
export function watchPageFailures(window: BrowserWindow, { logger, source }: FailureOptions): void {
  const { webContents } = window
  let hangQuestion: AbortController | null = null
  let isEndedOnPurpose = false
  webContents.on('render-process-gone', async (_event, { reason, exitCode }) => {
    hangQuestion?.abort()
    if (isEndedOnPurpose) {
      isEndedOnPurpose = false
      // Chromium still cleans up the old process during this event.
      return void setImmediate(() => window.isDestroyed() || webContents.reload())
    }
    if (reason === 'clean-exit') return
    logger.error('the page has crashed', { cause: reason, exitCode })
    window.show() // a page that crashes while it loads has not shown its window yet
    const choice = await ask(window, source, {
      message: reason === 'oom' ? 'The page has run out of memory.' : 'The page has crashed.',
      detail: DRAFTS_ARE_KEPT,
      buttons: ['Reload', SUPPORT_BUTTON, 'Close Window'],
    })
    if (choice === 'Reload') webContents.reload()
    else if (choice !== null) window.close()
  })
  webContents.on('responsive', () => hangQuestion?.abort())
  webContents.on('unresponsive', async () => {
    if (hangQuestion !== null) return
    hangQuestion = new AbortController()
    logger.warn('the page does not respond')
    const choice = await ask(window, source, {
      message: 'The page does not respond.',
      detail: DRAFTS_ARE_KEPT,
      buttons: ['Reload', 'Wait'],
      signal: hangQuestion.signal,
    })
    hangQuestion = null
    if (choice !== 'Reload') return
    isEndedOnPurpose = true
    webContents.forcefullyCrashRenderer()
  })
}

/** Replaces Electron's own dialog, which blocks the main thread, and with it all services. */
export function watchUncaughtErrors(
  showWindow: () => BrowserWindow,
  { logger, source }: FailureOptions,
): void {
  let dialogCount = 0
  let isAsking = false
  const report = async (error: unknown) => {
    const text = describeError(error)
    logger.error('uncaught error', { error: text, stack: error instanceof Error ? error.stack : null })
    if (isAsking || dialogCount === MAX_ERROR_DIALOGS) return
    isAsking = true
    dialogCount += 1
    await app.whenReady()
    const choice = await ask(showWindow(), source, {
      message: 'An unexpected error occurred in Loupe.',
      detail: `${text.slice(0, MAX_ERROR_CHARACTERS)}\n\nIf something no longer works, quit Loupe and start it again. Your tabs and drafts are kept.`,
      buttons: ['Quit', SUPPORT_BUTTON, 'Continue'],
      defaultId: 2,
    })
    isAsking = false
    if (choice === 'Quit') app.quit()
  }
  // A failed report must not be reported again. The error is in the log by then.
  const onError = (error: unknown) => void report(error).catch(() => {})
  process.on('uncaughtException', onError).on('unhandledRejection', onError)
  // The log also writes errors to stderr, whose terminal can be gone.
  process.stderr.on('error', () => {})
}

/** Works without the page. */
export async function saveSupportFile(window: BrowserWindow, source: SupportSource): Promise<void> {
  try {
    const { name, text } = await createSupportFile(source)
    const { canceled, filePath } = await dialog.showSaveDialog(window, { defaultPath: name })
    if (!canceled) await fs.writeFile(filePath, text)
  } catch (error) {
    const message = 'The support file was not saved.'
    await dialog.showMessageBox(window, { type: 'error', message, detail: describeError(error) })
  }
}

/** Returns the chosen button, or null if the question is outdated. Escape chooses the last button. */
async function ask(
  window: BrowserWindow,
  source: SupportSource,
  question: Electron.MessageBoxOptions & { readonly buttons: string[] },
): Promise<string | null> {
  const options = {
    type: 'warning',
    noLink: true,
    cancelId: question.buttons.length - 1,
    ...question,
  } as const
  const { response } = await dialog.showMessageBox(window, options)
  if (window.isDestroyed() || question.signal?.aborted) return null
  const choice = question.buttons[response] ?? null
  if (choice !== SUPPORT_BUTTON) return choice
  await saveSupportFile(window, source)
  return ask(window, source, question)
}
