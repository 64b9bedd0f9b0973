/** Runs the programs behind the commands of this repository. */
import { spawn } from 'node:child_process'
import path from 'node:path'
import { killProcessTree } from './process-tree.ts'

export const root = path.resolve(import.meta.dirname, '..')

/** The limit of a command that has none of its own. It leaves room for all end-to-end tests on a slow, busy machine. */
const STEP_TIMEOUT_MS = 60 * 60_000

const TIMEOUT_TICK_MS = 5_000

/** Exit code after SIGINT, as in shells. */
const INTERRUPTED_EXIT_CODE = 130

/**
 * Each command runs in its own process group, so that one signal also stops its child processes. Windows has no
 * process groups.
 */
const HAS_PROCESS_GROUPS = process.platform !== 'win32'

export interface StepResult {
  readonly name: string
  readonly isOk: boolean
}

interface CommandOptions {
  /** A file descriptor, to which the program writes instead of to the terminal. */
  readonly output?: number
  /** After this time, without the machine's sleep, the program and all that it has started are killed, and the command has failed. */
  readonly timeoutMs?: number
  /** Returns how many times more slowly that time passes at the moment. */
  readonly measureSlowdown?: () => number
  /** Receives a line for each process that was killed. */
  readonly onTimeout?: (processLines: readonly string[]) => void
}

/** Runs Node or a program from `node_modules/.bin` in the repository root. Prints the output of the program. */
export async function runStep(
  name: string,
  command: readonly [string, ...string[]],
  env: Readonly<Record<string, string>> = {},
): Promise<StepResult> {
  const startedAt = performance.now()
  process.stdout.write(`\n== ${name}\n`)
  const isOk = await runCommand(command, env)
  const durationMs = Math.round(performance.now() - startedAt)
  process.stdout.write(`-- ${name}: ${isOk ? 'ok' : 'FAILED'} (${(durationMs / 1_000).toFixed(1)} s)\n`)
  return { name, isOk }
}

/** Like `runStep`, but prints no heading or summary. Resolves with true when the program exits with 0. */
export function runCommand(
  [program, ...args]: readonly [string, ...string[]],
  env: Readonly<Record<string, string>> = {},
  {
    output,
    timeoutMs = STEP_TIMEOUT_MS,
    measureSlowdown = () => 1,
    onTimeout = () => process.stdout.write(`-- killed after ${timeoutMs / 60_000} minutes\n`),
  }: CommandOptions = {},
): Promise<boolean> {
  const binFolder = path.join(root, 'node_modules', '.bin')
  const isNode = program === 'node'
  // Other programs are found on the PATH below. On Windows, the shell would split a full path at its spaces.
  const child = spawn(isNode ? process.execPath : program, args, {
    cwd: root,
    stdio: ['ignore', output ?? 'inherit', output ?? 'inherit'],
    shell: process.platform === 'win32' && !isNode,
    detached: HAS_PROCESS_GROUPS,
    env: {
      // Without this cache, each broker of each test compiles the TypeScript sources again.
      NODE_COMPILE_CACHE: path.join(root, 'node_modules', '.cache', 'node'),
      ...process.env,
      PATH: `${path.dirname(process.execPath)}${path.delimiter}${binFolder}${path.delimiter}${process.env['PATH'] ?? ''}`,
      ...env,
    },
  })
  const interrupt = () => {
    child.once('exit', () => process.exit(INTERRUPTED_EXIT_CODE))
    if (HAS_PROCESS_GROUPS && child.pid !== undefined) process.kill(-child.pid, 'SIGINT')
    else child.kill('SIGINT')
  }
  let remainingMs = timeoutMs
  const timeoutTimer = setInterval(() => {
    remainingMs -= TIMEOUT_TICK_MS / measureSlowdown()
    if (remainingMs > 0 || child.pid === undefined) return
    clearInterval(timeoutTimer)
    onTimeout(killProcessTree(child.pid))
  }, TIMEOUT_TICK_MS)
  process.on('SIGINT', interrupt)
  process.on('SIGTERM', interrupt)
  return new Promise((resolve) => {
    const finish = (isOk: boolean) => {
      clearInterval(timeoutTimer)
      process.off('SIGINT', interrupt)
      process.off('SIGTERM', interrupt)
      resolve(isOk)
    }
    child.on('error', () => finish(false))
    child.on('exit', (code) => finish(code === 0))
  })
}
