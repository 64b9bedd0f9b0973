/**
 * Measures the time from the launch of the packaged app to a usable window, and to a ready cluster. It needs the app of
 * `npm run package`. `LOUPE_BENCH_BASELINE` names another checkout with a packaged app, which then runs in turns.
 */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright'
import { assert } from '#broker/base/assert'
import { openPackagedLauncher, PACKAGED_APP } from '../../e2e/ui/launch-app.ts'
import { readLocalAddress } from '../../electron/platform/local-address.ts'
import { asBaseline, compareRounds, runInTurns } from '../in-turns.ts'
import { BASELINE, CHECKOUT, readCpuMs, withBuild } from '../loupe-process.ts'
import { type Metric, median } from '../metric.ts'

const ROUND_COUNT = Number(process.env['LOUPE_BENCH_ROUNDS'] ?? 9)
const CHECK_INTERVAL_MS = 10
const LAUNCH_TIMEOUT_MS = 60_000

/** The page has drawn its navigation and the title of its first page, which needs answers of the services. */
const IS_USABLE = () => document.querySelector('nav a[href]') && document.querySelector('h1') && Date.now()

const ROWS = [
  { name: 'windowMs', metric: 'from the launch to a usable window' },
  { name: 'clusterMs', metric: 'from the launch to a ready cluster' },
  { name: 'cpuMs', metric: 'CPU time of all processes until both' },
] as const

type Launch = Readonly<Record<(typeof ROWS)[number]['name'], number>>

interface Side {
  readonly program: string
  /** What a bare Electron needs to find the app. */
  readonly appArguments?: readonly string[]
  readonly folder: string
}

export async function run(): Promise<readonly Metric[] | null> {
  const programOf = (checkout: string) => path.join(checkout, path.relative(CHECKOUT, PACKAGED_APP))
  if (process.platform !== 'linux' || !fs.existsSync(PACKAGED_APP)) return null
  if (BASELINE !== undefined && !fs.existsSync(programOf(BASELINE))) return null
  return withBuild(async ({ folder }) => {
    const toSide = (checkout: string, name: string): Side => ({
      program: programOf(checkout),
      folder: path.join(folder, name),
    })
    const own = toSide(CHECKOUT, 'own')
    if (BASELINE !== undefined)
      return (await compareLaunches([own, toSide(BASELINE, 'peer')], ROUND_COUNT)).map(asBaseline)
    const launches: Launch[] = []
    for (let round = 0; round <= ROUND_COUNT; round += 1) launches.push(await launch(own, round))
    return ROWS.map(({ name, metric }) => ({
      metric,
      unit: 'ms',
      value: median(launches.slice(1).map((each) => each[name])),
    }))
  })
}

export async function compareLaunches(sides: readonly [Side, Side], roundCount: number): Promise<Metric[]> {
  const rounds = await runInTurns(sides, { roundCount }, launch)
  return ROWS.map(({ name, ...row }) => compareRounds(rounds, (each) => each[name], { ...row, unit: 'ms' }))
}

/** The first round makes the data directory and leaves the welcome page, so the others are everyday launches. */
async function launch({ program, appArguments = [], folder }: Side, round: number): Promise<Launch> {
  const dataDirectory = path.join(folder, 'data')
  // With a terminal, the app does not wait for the user's login shell.
  const launcher = await openPackagedLauncher(program, { HOME: folder, TERM: 'xterm' })
  const startedAtMs = Date.now()
  const whenReady = waitForCluster(dataDirectory)
  const app = await launcher.launch({
    flags: ['--disable-gpu', ...appArguments, '--cluster-port=0', '--no-demo', `--data-dir=${dataDirectory}`],
    onPageError: (message) => process.stderr.write(`  The page failed: ${message}\n`),
  })
  try {
    if (round === 0) await app.page.getByRole('button', { name: 'Open the overview' }).click()
    const [usableAtMs, readyAtMs] = await Promise.all([waitForWindow(app.page), whenReady])
    const { pid } = JSON.parse(fs.readFileSync(path.join(dataDirectory, 'local-address.json'), 'utf8'))
    const cpuMs = listProcesses(pid).reduce((sum, each) => sum + readCpuMs({ pid: each }), 0)
    const figures = { windowMs: usableAtMs - startedAtMs, clusterMs: readyAtMs - startedAtMs, cpuMs }
    process.stdout.write(`  launch ${round}, ${path.basename(folder)}: ${JSON.stringify(figures)}\n`)
    return figures
  } finally {
    await app.close()
    await launcher.close()
  }
}

async function waitForWindow(page: Page): Promise<number> {
  const timeMs = await page.waitForFunction(IS_USABLE, null, { timeout: LAUNCH_TIMEOUT_MS })
  return Number(await timeMs.jsonValue())
}

/** The app writes the addresses when each broker accepts requests. */
async function waitForCluster(dataDirectory: string): Promise<number> {
  const deadlineMs = Date.now() + LAUNCH_TIMEOUT_MS
  while (!readLocalAddress(dataDirectory)?.bootstrapServers) {
    assert(Date.now() < deadlineMs, 'the cluster starts')
    await sleep(CHECK_INTERVAL_MS)
  }
  return Date.now()
}

/** Returns a process and its descendants. */
function listProcesses(pid: number): number[] {
  const children = fs
    .readdirSync(`/proc/${pid}/task`)
    .flatMap((task) => fs.readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').split(' '))
  return [pid, ...children.filter(Boolean).flatMap((child) => listProcesses(Number(child)))]
}
