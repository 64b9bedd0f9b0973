/** Runs the program of one job, with its output in a file and with a cap on its time. */
import fs from 'node:fs'
import path from 'node:path'
import { measureSlowdown } from '#broker/testing/time-limits'
import { root, runCommand } from '../steps.ts'

export type Environment = Readonly<Record<string, string>>
export type Command = readonly [string, ...string[]]

/** Keeps the output and the report of each job of the last run, and its times. */
export const RESULT_FOLDER = path.join(root, 'test-results', 'run')

/** The output of a failed job is printed from its end. `RESULT_FOLDER` has all of it. */
const MAX_PRINTED_CHARACTERS = 20_000

export interface JobRun {
  readonly name: string
  readonly env: Environment
  readonly capSeconds: number
  readonly folder?: string
}

/** Prints one line when the command ends. Its output goes to a file, because several commands run at once. */
export async function runJob(
  command: Command,
  { name, env, capSeconds, folder = RESULT_FOLDER }: JobRun,
): Promise<{ readonly seconds: number; readonly failures: string[]; readonly hasHitCap: boolean }> {
  const logFile = toResultPath(name, '.log', folder)
  const progressFile = toResultPath(name, '.progress', folder)
  fs.mkdirSync(folder, { recursive: true })
  fs.writeFileSync(progressFile, '')
  const output = fs.openSync(logFile, 'w')
  const capLines: string[] = []
  const onTimeout = (processLines: readonly string[]) => {
    const lastLine = fs.readFileSync(logFile, 'utf8').trim().split('\n').at(-1)
    capLines.push(
      `It was killed at its cap of ${capSeconds.toFixed(0)} s.`,
      `It was at: ${fs.readFileSync(progressFile, 'utf8') || lastLine}`,
      ...processLines.map((line) => `Process: ${line}`),
    )
  }
  const startedAtMs = performance.now()
  const options = { output, timeoutMs: capSeconds * 1_000, measureSlowdown, onTimeout }
  const isOk = await runCommand(command, { ...env, LOUPE_PROGRESS_FILE: progressFile }, options)
  fs.closeSync(output)
  const seconds = (performance.now() - startedAtMs) / 1_000
  const details = isOk ? '' : `${fs.readFileSync(logFile, 'utf8').slice(-MAX_PRINTED_CHARACTERS)}\n`
  process.stdout.write(`${details}${name}: ${isOk ? 'ok' : 'FAILED'} (${seconds.toFixed(0)} s)\n`)
  const failure = [`${name}: see ${path.relative(root, logFile)}`, ...capLines].join('\n')
  return { seconds, failures: isOk ? [] : [failure], hasHitCap: capLines.length > 0 }
}

export function toResultPath(jobName: string, extension: string, folder = RESULT_FOLDER): string {
  return path.join(folder, `${jobName.replaceAll(' ', '-')}${extension}`)
}
