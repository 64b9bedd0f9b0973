/** Runs kcat, which uses librdkafka 2. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { skipUnless } from '#broker/testing/requirements'

export const KCAT = process.env['LOUPE_KCAT'] ?? 'kcat'

/** True if `KCAT` can be run. */
export const HAS_KCAT = KCAT !== '' && spawnSync(KCAT, ['-V']).status === 0

/** Options for a test that runs kcat. */
export const REQUIRES_KCAT = skipUnless(HAS_KCAT, 'kcat is not installed')

const runningProcesses = new Set<ChildProcess>()

export interface KcatOutput {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** Runs kcat with `input` on stdin, and waits for it to exit. */
export function runKcat(args: readonly string[], input = ''): Promise<KcatOutput> {
  const child = spawn(KCAT, [...args])
  let stdout = ''
  let stderr = ''
  child.stdout.on('data', (chunk) => (stdout += String(chunk)))
  child.stderr.on('data', (chunk) => (stderr += String(chunk)))
  child.stdin.end(input)
  return new Promise((resolve) => child.on('close', (code) => resolve({ code, stdout, stderr })))
}

/** Converts librdkafka settings to `-X` arguments. */
export function kcatConfigArgs(...settings: readonly string[]): string[] {
  return settings.flatMap((setting) => ['-X', setting])
}

/** Starts a producer that sends each input line as a record. */
export function startKcatProducer(args: readonly string[]) {
  const child = spawn(KCAT, [...args], { stdio: ['pipe', 'ignore', 'pipe'] })
  runningProcesses.add(child)
  let log = ''
  child.stdin.on('error', () => {}) // a write fails if kcat has exited; its exit code and log show why
  child.stderr.on('data', (chunk) => (log += String(chunk)))
  const whenExited = new Promise<number | null>((resolve) => child.once('close', resolve))
  return {
    log: () => log,
    write: async (lines: Iterable<string | number>) => {
      for (const line of lines) {
        if (!child.stdin.write(`${line}\n`))
          await new Promise((resolve) => child.stdin.once('drain', resolve))
      }
    },
    /** Closes the input and resolves with the exit code. */
    end: () => {
      child.stdin.end()
      return whenExited
    },
    kill: () => {
      child.kill('SIGKILL')
      return whenExited
    },
  }
}

/** Starts a consumer that joins a group and prints one line for each record. It runs until `stop()`. */
export function startKcatConsumer(args: readonly string[]) {
  const child = spawn(KCAT, [...args])
  runningProcesses.add(child)
  const lines: string[] = []
  let log = ''
  let incompleteLine = ''
  child.stdout.on('data', (chunk) => {
    const newLines = (incompleteLine + String(chunk)).split('\n')
    incompleteLine = newLines.pop() ?? ''
    lines.push(...newLines)
  })
  child.stderr.on('data', (chunk) => (log += String(chunk)))
  return {
    lines,
    log: () => log,
    stop: () =>
      new Promise<void>((resolve) => {
        child.on('close', () => resolve())
        child.kill('SIGTERM')
      }),
  }
}

/** Kills all kcat producers and consumers that a test has started. */
export function killKcatProcesses(): void {
  for (const child of runningProcesses) child.kill('SIGKILL')
  runningProcesses.clear()
}
