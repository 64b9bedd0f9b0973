/** Generates load with kcat, and measures the CPU time of the brokers, which run in this process. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { SeededRandom } from '#broker/base/random'

/** Pause between runs, so that garbage collection for one run does not affect the next run. */
const PAUSE_MS = 300

/** The text repeats after this many bytes, which is more than a batch holds. */
const DISTINCT_TEXT_BYTES = 4_000_000

/** kcat arguments for high producer throughput. */
export const KCAT_PRODUCE_ARGS = ['-X', 'queue.buffering.max.messages=1000000', '-X', 'linger.ms=5']

/** The duration of a run, and the CPU time that this process used during the run. */
export interface Measurement {
  readonly seconds: number
  readonly cpuMs: number
  readonly kernelCpuMs: number
}

export interface RecordFile {
  readonly recordSizeBytes: number
  readonly recordCount: number
  /** The path of the file, which contains one record per line. */
  readonly file: string
}

/** Writes a file with `recordCount` lines of equal size. kcat produces each line as one record. */
export function writeRecordFile(folder: string, recordSizeBytes: number, recordCount: number): RecordFile {
  const file = path.join(folder, `${recordSizeBytes}-${recordCount}.txt`)
  fs.writeFileSync(file, `${'x'.repeat(recordSizeBytes - 1)}\n`.repeat(recordCount))
  return { recordSizeBytes, recordCount, file }
}

/** Like `writeRecordFile`, with seeded fields and numbers, which compress about as well as JSON events. */
export function writeTextRecordFile(
  folder: string,
  recordSizeBytes: number,
  recordCount: number,
): RecordFile {
  const file = path.join(folder, `${recordSizeBytes}-${recordCount}-text.txt`)
  const random = new SeededRandom(1)
  const fields = ['orderId', 'customer', 'amountCents', 'warehouse', 'createdAt', 'quantity']
  const lines = Array.from({ length: Math.ceil(DISTINCT_TEXT_BYTES / recordSizeBytes) }, () => {
    let line = ''
    for (let index = 0; line.length < recordSizeBytes; index += 1)
      line += `"${fields[index % fields.length]}":${random.below(10 ** (1 + (index % fields.length)))},`
    return `${line.slice(0, recordSizeBytes - 1)}\n`
  })
  fs.writeFileSync(file, Buffer.alloc(recordSizeBytes * recordCount, lines.join('')))
  return { recordSizeBytes, recordCount, file }
}

/** Runs the task three times. Returns the measurement of the run that has the median CPU time. */
export async function measureMedianRun(task: (run: 0 | 1 | 2) => Promise<void>): Promise<Measurement> {
  const runs: Measurement[] = []
  for (const run of [0, 1, 2] as const) {
    await sleep(PAUSE_MS)
    const cpuBefore = process.cpuUsage()
    const startedAtMs = performance.now()
    await task(run)
    const { user, system } = process.cpuUsage(cpuBefore)
    const seconds = (performance.now() - startedAtMs) / 1_000
    runs.push({ seconds, cpuMs: (user + system) / 1_000, kernelCpuMs: system / 1_000 })
  }
  const [, medianRun] = runs.toSorted((left, right) => left.cpuMs - right.cpuMs)
  if (medianRun === undefined) throw new TypeError('the median run is missing')
  return medianRun
}

const sleep = (durationMs: number) => new Promise<void>((resolve) => void setTimeout(resolve, durationMs))

/** Runs a command and waits until it exits. Rejects if the command fails. */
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
      else reject(new TypeError(`${command} exited with code ${code}`))
    })
  })
}
