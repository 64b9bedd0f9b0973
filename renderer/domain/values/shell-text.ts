import { toPowerShell } from '#logic/shell/powershell-command'

/** Returns a command for the usual shell of this system, for the clipboard. */
export function forOwnShell(command: string): string {
  return navigator.userAgent.includes('Windows') ? toPowerShell(command) : command
}
