/** Generates load with kcat, and measures the CPU time of the brokers, which run in this process. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'

/** Pause between runs, so that garbage collection for one run does not count for the next. */
const PAUSE_MS = 300

/** Settings for high throughput. */
export const PRODUCE_SETTINGS = ['-X', 'queue.buffering.max.messages=1000000', '-X', 'linger.ms=5']

/** Duration of a run, and CPU time of this process. */
export interface Measurement {
  readonly seconds: number
  readonly cpuMs: number
  readonly kernelMs: number
}

export interface RecordFile {
  readonly size: number
  readonly count: number
  /** The file contains one record per line. */
  readonly file: string
}

/** Writes the records to a file. */
export function writeRecordFile(folder: string, size: number, count: number): RecordFile {
  const file = path.join(folder, `${size}-${count}.txt`)
  fs.writeFileSync(file, `${'x'.repeat(size - 1)}\n`.repeat(count))
  return { size, count, file }
}

/** Runs the task three times. Returns the measurement with the median CPU time. */
export async function measureMedianRun(task: (run: 0 | 1 | 2) => Promise<void>): Promise<Measurement> {
  const runs: Measurement[] = []
  for (const run of [0, 1, 2] as const) {
    await pause(PAUSE_MS)
    const cpuBefore = process.cpuUsage()
    const startedAt = performance.now()
    await task(run)
    const { user, system } = process.cpuUsage(cpuBefore)
    const seconds = (performance.now() - startedAt) / 1_000
    runs.push({ seconds, cpuMs: (user + system) / 1_000, kernelMs: system / 1_000 })
  }
  const [, medianRun] = runs.toSorted((left, right) => left.cpuMs - right.cpuMs)
  if (medianRun === undefined) throw new TypeError('three runs have a median')
  return medianRun
}

const pause = (durationMs: number) => new Promise<void>((resolve) => void setTimeout(resolve, durationMs))

/** Runs a command and waits until it ends. Rejects if the command fails. */
export function runProcess(
  command: string,
  args: readonly string[],
  inputFile: string | null,
): Promise<void> {
  const input = inputFile === null ? 'ignore' : fs.openSync(inputFile, 'r')
  const child = spawn(command, args, { stdio: [input, 'ignore', 'inherit'] })
  return new Promise((resolve, reject) => {
    child.on('close', (code) => {
      if (typeof input === 'number') fs.closeSync(input)
      if (code === 0) resolve()
      else reject(new TypeError(`${command} ended with code ${code}`))
    })
  })
}
