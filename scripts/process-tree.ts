/** Kills a program that hangs, with all that it has started. */
import { spawnSync } from 'node:child_process'

const MAX_LINE_LENGTH = 200

/**
 * Returns a line for each killed process, with its CPU time and its command; none on Windows. One signal to the process
 * group would miss browsers and servers, which start groups of their own.
 */
export function killProcessTree(rootPid: number): string[] {
  if (process.platform === 'win32') {
    spawnSync('taskkill', ['/pid', String(rootPid), '/t', '/f'])
    return []
  }
  const { stdout } = spawnSync('ps', ['-A', '-o', 'pid=,ppid=,time=,args='], { encoding: 'utf8' })
  const processes = (stdout ?? '').split('\n').map((line) => {
    const [pid, parentPid, ...words] = line.trim().split(/\s+/)
    return { pid: Number(pid), parentPid: Number(parentPid), text: words.join(' ') }
  })
  const pids = new Set([rootPid])
  for (const pid of pids) for (const child of processes) if (child.parentPid === pid) pids.add(child.pid)
  for (const pid of [-rootPid, ...pids]) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // It has ended in the meantime.
    }
  }
  return processes.filter(({ pid }) => pids.has(pid)).map(({ text }) => text.slice(0, MAX_LINE_LENGTH))
}
