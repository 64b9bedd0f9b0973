/** Asks the operating system when a process started, on systems without /proc. */
import { spawnSync } from 'node:child_process'
import { SECOND_MS } from '../../base/index.ts'

const TIMEOUT_MS = 10 * SECOND_MS

/** Returns the start time of a process, rounded down to a second, or null if it is unknown. Runs a program. */
export function queryProcessStartMs(pid: number): number | null {
  const options = { encoding: 'utf8', timeout: TIMEOUT_MS, windowsHide: true } as const
  // Unlike Get-Process, CIM also reports the processes of other users and of the system.
  const script = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CreationDate.ToUniversalTime().ToString('r')`
  const { status, stdout } =
    process.platform === 'win32'
      ? spawnSync('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', script], options)
      : spawnSync('ps', ['-o', 'lstart=', '-p', String(pid)], {
          ...options,
          env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
        })
  if (status !== 0) return null
  const startMs = Date.parse(`${stdout.trim().replace(/ GMT$/, '')} GMT`)
  return Number.isNaN(startMs) ? null : startMs
}
