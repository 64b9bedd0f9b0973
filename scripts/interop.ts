/**
 * `npm run interop -- [--only go,java] [--brokers 1] [PART-OF-A-NAME…]`: runs other Kafka clients and tools
 * with the built-in cluster, and writes `docs/reference/compatibility.md`. Exits with 1 when a program fails.
 */
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { CheckFailure } from '../e2e/interop/checks.ts'
import { Commands } from '../e2e/interop/commands.ts'
import type { Program } from '../e2e/interop/program.ts'
import { programs } from '../e2e/interop/programs.ts'
import { runProgram } from '../e2e/interop/run-program.ts'
import {
  CACHE,
  missingReason,
  prepare,
  type ToolchainName,
  toolchains,
  versionOf,
} from '../e2e/interop/toolchains.ts'
import {
  BROKER_COUNTS,
  type BrokerCount,
  markAsEarlierResult,
  NOT_RUN,
  type Row,
  type RunResult,
  readPage,
  renderPage,
} from './interop-page.ts'
import { root } from './steps.ts'

/** Maximum time to download the packages of one toolchain and to compile its programs. */
const PREPARE_LIMIT_MS = 15 * 60_000

const USAGE_EXIT_CODE = 2
const PAGE = path.join(root, 'docs/reference/compatibility.md')

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, brokers: { type: 'string' } },
})
const brokerCounts = chosenBrokers()
const selectedPrograms = chosenPrograms()
const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruption.abort())

const counts = { passed: 0, failed: 0, skipped: 0 }
for (const toolchain of new Set(selectedPrograms.map((program) => program.toolchain))) {
  const toolchainPrograms = selectedPrograms.filter((program) => program.toolchain === toolchain)
  const problem = await prepareToolchain(toolchain)
  if (problem?.isMissing) skip(toolchain, toolchainPrograms, problem.reason)
  else {
    for (const program of toolchainPrograms) {
      const reason = program.missingReason?.() ?? null
      if (reason === null) await runForEachBrokerCount(program, problem?.reason ?? null)
      else skip(program.name, [program], reason)
    }
  }
}
process.stdout.write(`\n${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped\n`)
process.exitCode = counts.failed === 0 && !interruption.signal.aborted ? 0 : 1

/**
 * Downloads packages and compiles programs. Returns null if the programs can run. `isMissing` is true if a required
 * tool is not installed.
 */
async function prepareToolchain(name: ToolchainName): Promise<{ reason: string; isMissing: boolean } | null> {
  const missingTool = missingReason(name)
  if (missingTool !== null) return { reason: missingTool, isMissing: true }
  fs.mkdirSync(path.join(CACHE, name), { recursive: true })
  const outputPath = path.join(CACHE, `prepare-${name}.txt`)
  const commands = new Commands(outputPath)
  const stop = (reason: string) => () => void commands.endAll(reason)
  const timer = setTimeout(stop(`not finished after ${PREPARE_LIMIT_MS / 60_000} minutes`), PREPARE_LIMIT_MS)
  const onInterrupt = stop('interrupted')
  interruption.signal.addEventListener('abort', onInterrupt)
  process.stdout.write(`\n== ${name}\n`)
  let isFetched = false
  try {
    await prepare(name, commands, () => {
      isFetched = true
    })
    return null
  } catch (error) {
    if (!(error instanceof CheckFailure)) throw error
    const step = isFetched ? 'the programs could not be compiled' : 'packages could not be downloaded'
    return { reason: `${step}: ${error.message} (${displayPath(outputPath)})`, isMissing: !isFetched }
  } finally {
    clearTimeout(timer)
    interruption.signal.removeEventListener('abort', onInterrupt)
    await commands.close()
  }
}

/** @param problem why the program cannot run although its toolchain is installed. This counts as a failure. */
async function runForEachBrokerCount(program: Program, problem: string | null): Promise<void> {
  for (const brokers of brokerCountsFor(program)) {
    if (interruption.signal.aborted) return
    const title = `${program.name}, ${brokers === 1 ? '1 broker' : `${brokers} brokers`}`
    const { failure, durationMs, outputPath } =
      problem === null
        ? await runProgram(program, brokers, interruption.signal)
        : { failure: problem, durationMs: 0, outputPath: '' }
    if (interruption.signal.aborted) return
    const seconds = `${(durationMs / 1_000).toFixed(1)} s`
    if (failure === null) process.stdout.write(`ok      ${title} (${seconds})\n`)
    else
      process.stdout.write(`FAILED  ${title} (${seconds}): ${failure}\n        ${displayPath(outputPath)}\n`)
    counts[failure === null ? 'passed' : 'failed'] += 1
    record(program, brokers, () => ({
      result: failure === null ? 'passed' : `failed: ${failure}`,
      durationMs,
    }))
  }
}

function brokerCountsFor({ isSingleBroker = false }: Program): readonly BrokerCount[] {
  return brokerCounts.filter((brokers) => brokers === 1 || !isSingleBroker)
}

function skip(name: string, skippedPrograms: readonly Program[], reason: string): void {
  process.stdout.write(`SKIPPED ${name}: ${reason}\n`)
  for (const program of skippedPrograms) {
    counts.skipped += 1
    for (const brokers of brokerCountsFor(program)) record(program, brokers, markAsEarlierResult)
  }
}

/** Changes one result in the table. Discards the results of a program whose version or checks have changed. */
function record(program: Program, brokers: BrokerCount, change: (last: RunResult) => RunResult): void {
  const resultByName = new Map(
    readPage(fs.existsSync(PAGE) ? fs.readFileSync(PAGE, 'utf8') : '').map((row) => [row.name, row]),
  )
  const rows = programs.map((testProgram): Row => {
    const { name, checks } = testProgram
    const version = versionOf(testProgram.toolchain, testProgram.package)
    const last = resultByName.get(name)
    const isCurrent = last?.version === version && last.checks === checks
    const runs = isCurrent ? last.runs : { 1: NOT_RUN, 3: NOT_RUN }
    const row = { name, version, checks, runs }
    return testProgram === program ? { ...row, runs: { ...runs, [brokers]: change(runs[brokers]) } } : row
  })
  fs.writeFileSync(PAGE, renderPage(rows))
}

function chosenBrokers(): readonly BrokerCount[] {
  if (values.brokers === undefined) return BROKER_COUNTS
  const requestedCounts = values.brokers.split(',').map(Number)
  const validCounts = BROKER_COUNTS.filter((brokers) => requestedCounts.includes(brokers))
  return validCounts.length === requestedCounts.length
    ? validCounts
    : exitWithUsageError(`--brokers must be ${BROKER_COUNTS.join(' or ')}`)
}

function chosenPrograms(): readonly Program[] {
  const requestedToolchains = values.only?.split(',')
  const unknownName = requestedToolchains?.find((name) => !(name in toolchains))
  if (unknownName !== undefined)
    exitWithUsageError(`--only accepts ${Object.keys(toolchains).join(', ')}, not ${unknownName}`)
  const matchingPrograms = programs.filter(
    ({ name, toolchain }) =>
      (requestedToolchains?.includes(toolchain) ?? true) &&
      (positionals.length === 0 ||
        positionals.some((part) => name.toLowerCase().includes(part.toLowerCase()))),
  )
  return matchingPrograms.length > 0
    ? matchingPrograms
    : exitWithUsageError(
        `no program matches. Available programs: ${programs.map(({ name }) => name).join(', ')}`,
      )
}

function displayPath(file: string): string {
  return path.relative(process.cwd(), file)
}

function exitWithUsageError(reason: string): never {
  process.stderr.write(`interop: ${reason}\n`)
  process.exit(USAGE_EXIT_CODE)
}
