/**
 * `npm run interop -- [--only go,java] [--brokers 1] [PART-OF-A-NAME…]`: runs third-party Kafka clients and tools
 * against the built-in cluster, and writes `docs/internals/interop-results.md` and its summary,
 * `docs/reference/compatibility.md`. Exits with 1 when a program fails.
 */
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { CheckFailure } from '../e2e/interop/checks.ts'
import { CommandRunner } from '../e2e/interop/commands.ts'
import type { Program } from '../e2e/interop/program.ts'
import { programs } from '../e2e/interop/programs.ts'
import { runProgram } from '../e2e/interop/run-program.ts'
import {
  CACHE_FOLDER,
  fetchAndBuild,
  findUnavailableReason,
  readPinnedVersion,
  type ToolchainName,
  toolchains,
} from '../e2e/interop/toolchains.ts'
import {
  BROKER_COUNTS,
  type BrokerCount,
  markAsEarlierResult,
  NOT_RUN,
  type ProgramResultRow,
  parsePage,
  type RunResult,
  renderPage,
  renderSummary,
} from './interop-page.ts'
import { root } from './steps.ts'

/** Maximum time to download the packages of one toolchain and to compile its programs. */
const PREPARE_TIMEOUT_MS = 15 * 60_000

const USAGE_EXIT_CODE = 2
const PAGE_FILE = path.join(root, 'docs/internals/interop-results.md')
const SUMMARY_FILE = path.join(root, 'docs/reference/compatibility.md')

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, brokers: { type: 'string' } },
})
const brokerCounts = selectBrokerCounts()
const selectedPrograms = selectPrograms()
const interruptController = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruptController.abort())

const counts = { passed: 0, failed: 0, skipped: 0 }
for (const toolchain of new Set(selectedPrograms.map((program) => program.toolchain))) {
  const toolchainPrograms = selectedPrograms.filter((program) => program.toolchain === toolchain)
  const problem = await prepareToolchain(toolchain)
  if (problem?.shouldSkip) reportSkipped(toolchain, toolchainPrograms, problem.reason)
  else {
    for (const program of toolchainPrograms) {
      let programProblem = problem
      for (const name of program.otherToolchains ?? []) programProblem ??= await prepareToolchain(name)
      const reason = programProblem?.shouldSkip ? programProblem.reason : (program.skipReason?.() ?? null)
      if (reason === null) await runForEachBrokerCount(program, programProblem?.reason ?? null)
      else reportSkipped(program.name, [program], reason)
    }
  }
}
process.stdout.write(`\n${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped\n`)
process.exitCode = counts.failed === 0 && !interruptController.signal.aborted ? 0 : 1

/**
 * Downloads packages and compiles programs. Returns null if the programs can run. `shouldSkip` is true if a required
 * tool is not installed or a download failed.
 */
async function prepareToolchain(
  name: ToolchainName,
): Promise<{ reason: string; shouldSkip: boolean } | null> {
  const missingToolReason = findUnavailableReason(name)
  if (missingToolReason !== null) return { reason: missingToolReason, shouldSkip: true }
  fs.mkdirSync(path.join(CACHE_FOLDER, name), { recursive: true })
  const outputPath = path.join(CACHE_FOLDER, `prepare-${name}.txt`)
  const commands = new CommandRunner(outputPath)
  const createStopHandler = (reason: string) => () => void commands.killAll(reason)
  const timer = setTimeout(
    createStopHandler(`not finished after ${PREPARE_TIMEOUT_MS / 60_000} minutes`),
    PREPARE_TIMEOUT_MS,
  )
  const onInterrupt = createStopHandler('interrupted')
  interruptController.signal.addEventListener('abort', onInterrupt)
  process.stdout.write(`\n== ${name}\n`)
  let isDownloaded = false
  try {
    await fetchAndBuild(name, commands, () => {
      isDownloaded = true
    })
    return null
  } catch (error) {
    if (!(error instanceof CheckFailure)) throw error
    const failedStep = isDownloaded
      ? 'the programs could not be compiled'
      : 'packages could not be downloaded'
    return {
      reason: `${failedStep}: ${error.message} (${displayPath(outputPath)})`,
      shouldSkip: !isDownloaded,
    }
  } finally {
    clearTimeout(timer)
    interruptController.signal.removeEventListener('abort', onInterrupt)
    await commands.close()
  }
}

/**
 * Runs the program once for each cluster size. If `prepareError` is set, the program is not run and counts as failed.
 */
async function runForEachBrokerCount(program: Program, prepareError: string | null): Promise<void> {
  for (const brokerCount of brokerCountsFor(program)) {
    if (interruptController.signal.aborted) return
    const title = `${program.name}, ${brokerCount === 1 ? '1 broker' : `${brokerCount} brokers`}`
    const { failure, score, durationMs, outputPath } =
      prepareError === null
        ? await runProgram(program, brokerCount, interruptController.signal)
        : { failure: prepareError, score: undefined, durationMs: 0, outputPath: '' }
    if (interruptController.signal.aborted) return
    const durationText = `${(durationMs / 1_000).toFixed(1)} s`
    if (failure === null) process.stdout.write(`ok      ${title} (${durationText})\n`)
    else
      process.stdout.write(
        `FAILED  ${title} (${durationText}): ${failure}\n        ${displayPath(outputPath)}\n`,
      )
    counts[failure === null ? 'passed' : 'failed'] += 1
    saveResult(program, brokerCount, () => ({
      result: failure === null ? ['passed', score ?? []].flat().join(': ') : `failed: ${failure}`,
      durationMs,
    }))
  }
}

function brokerCountsFor({ isSingleBroker = false }: Program): readonly BrokerCount[] {
  return brokerCounts.filter((brokerCount) => brokerCount === 1 || !isSingleBroker)
}

function reportSkipped(name: string, skippedPrograms: readonly Program[], reason: string): void {
  process.stdout.write(`SKIPPED ${name}: ${reason}\n`)
  for (const program of skippedPrograms) {
    counts.skipped += 1
    for (const brokerCount of brokerCountsFor(program)) saveResult(program, brokerCount, markAsEarlierResult)
  }
}

/** Changes one result in the table. Also discards the results of every program whose version or checks have changed. */
function saveResult(
  program: Program,
  brokerCount: BrokerCount,
  updateResult: (previousRow: RunResult) => RunResult,
): void {
  const rowByProgramName = new Map(
    parsePage(fs.existsSync(PAGE_FILE) ? fs.readFileSync(PAGE_FILE, 'utf8') : '').map((row) => [
      row.name,
      row,
    ]),
  )
  const rows = programs.map((testProgram): ProgramResultRow => {
    const { name, checksDescription } = testProgram
    const version = readPinnedVersion(testProgram.toolchain, testProgram.package)
    const previousRow = rowByProgramName.get(name)
    const isCurrent = previousRow?.version === version && previousRow.checksDescription === checksDescription
    const runs = isCurrent ? previousRow.runs : { 1: NOT_RUN, 3: NOT_RUN }
    const row = { name, version, checksDescription, runs }
    return testProgram === program
      ? { ...row, runs: { ...runs, [brokerCount]: updateResult(runs[brokerCount]) } }
      : row
  })
  fs.writeFileSync(PAGE_FILE, renderPage(rows))
  fs.writeFileSync(SUMMARY_FILE, renderSummary(rows))
}

function selectBrokerCounts(): readonly BrokerCount[] {
  if (values.brokers === undefined) return BROKER_COUNTS
  const requestedCounts = values.brokers.split(',').map(Number)
  const validCounts = BROKER_COUNTS.filter((brokerCount) => requestedCounts.includes(brokerCount))
  return validCounts.length === requestedCounts.length
    ? validCounts
    : exitWithUsageError(`--brokers must be ${BROKER_COUNTS.join(' or ')}`)
}

function selectPrograms(): readonly Program[] {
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
