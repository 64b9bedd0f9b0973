import { spawn } from 'node:child_process'

export interface Display {
  /** The variables that a program needs to use the display. */
  readonly env: Readonly<Record<string, string>>
  readonly close: () => void
}

/** Starts a virtual display, or uses the real one if `xvfbPath` is empty. Xvfb selects a free number and prints it. */
export async function openDisplay(xvfbPath = process.env['LOUPE_XVFB']): Promise<Display> {
  if (!xvfbPath) return { env: {}, close: () => {} }
  // Without `-noreset`, Xvfb restarts when its only client leaves, and drops a program that is just connecting.
  const args = ['-displayfd', '1', '-screen', '0', '1680x1050x24', '-nolisten', 'tcp', '-noreset']
  const xvfbProcess = spawn(xvfbPath, args, { stdio: ['ignore', 'pipe', 'ignore'] })
  const displayNumber = await new Promise<string>((resolve, reject) => {
    xvfbProcess.stdout.once('data', (chunk) => resolve(String(chunk).trim()))
    xvfbProcess.once('exit', (code) => reject(new TypeError(`Xvfb exited with code ${code}`)))
  })
  return { env: { DISPLAY: `:${displayNumber}` }, close: () => void xvfbProcess.kill() }
}
