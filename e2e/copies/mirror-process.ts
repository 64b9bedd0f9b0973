/** Runs `loupe mirror` for tests. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import { commandScript } from '../../electron/testing/command-script.ts'

/** Passes the lines of the file on stdin. The process is killed at the end of the test. */
export function startMirror(lines: readonly string[], ...flags: string[]) {
  const child = spawn(process.execPath, [commandScript('loupe'), 'mirror', '-', ...flags])
  child.stdin.end(lines.join('\n'))
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  const whenExited = once(child, 'close').then(([code]) => ({ code, output }))
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal)
    return whenExited
  }
  onTestFinished(async () => {
    await stop('SIGKILL')
  })
  return { output: () => output, whenExited, stop }
}
