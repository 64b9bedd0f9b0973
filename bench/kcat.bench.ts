/**
 * Compares the `loupe` command, without the app, with kcat at its defaults: the time from the start of a process to its
 * end. That of `kcat -C -e` includes a last fetch of 500 ms. `LOUPE_BENCH_RECORDS` sets the number of records.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { crc32 } from 'node:zlib'
import { assert } from '#broker/base/assert'
import { SeededRandom } from '#broker/base/random'
import { type Build, type LoupeProcess, measureBuilds, withLoupe } from './loupe-process.ts'
import { type Metric, median } from './metric.ts'

const RECORD_COUNT = Number(process.env['LOUPE_BENCH_RECORDS'] ?? 400_000)
const RECORD_BYTES = 500
const PARTITION_COUNT = 4
const ROUND_COUNT = 3
const START_ROUND_COUNT = 11
const COMMAND_TIMEOUT_MS = 120_000
const COMPRESSIONS = ['none', 'lz4', 'zstd']
const WORDS = 'alpha bravo charlie delta echo foxtrot golf hotel india juliet kilo lima mike oscar'.split(' ')
/** One record in 1,000 contains it. */
const TERM = 'refunded'

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  return measureBuilds((build) =>
    withLoupe(build, 'cluster --port 0 --brokers 1', async (cluster) => compareAll(build, cluster)),
  )
}

function compareAll({ checkout, folder }: Build, { bootstrap }: LoupeProcess): Metric[] {
  const env = { ...process.env, NODE: process.execPath, LOUPE: path.join(checkout, 'dist/main/loupe.js') }
  const outputFile = path.join(folder, 'output')
  const time = (command: string) => {
    fs.rmSync(outputFile, { force: true })
    const startMs = performance.now()
    const { status, stderr } = spawnSync('sh', ['-c', `${command} > output`], {
      cwd: folder,
      env,
      timeout: COMMAND_TIMEOUT_MS,
    })
    assert(status === 0, 'a measured command succeeds', { command, stderr: String(stderr) })
    return performance.now() - startMs
  }
  const loupe = (args: string) => `"$NODE" "$LOUPE" ${args} -b ${bootstrap} --data-dir command`
  const kcat = (args: string) => `kcat -q -b ${bootstrap} ${args}`
  const checkOutput = (digest: string) =>
    assert(digestLines(fs.readFileSync(outputFile, 'latin1')) === digest, 'the output has the expected lines')
  /** Checks the output of the first round. */
  const read = (command: string, digest: string) => (round: number) => {
    const elapsedMs = time(command)
    if (round === 0) checkOutput(digest)
    return elapsedMs
  }
  const digests = writeRecords(path.join(folder, 'input'))
  const topics = Array.from({ length: ROUND_COUNT }, (_, round) => `loupe-${round} kcat-${round}`)
  time(loupe(`topics create ${[...topics, ...COMPRESSIONS].join(' ')} --partitions ${PARTITION_COUNT} --yes`))
  for (const name of COMPRESSIONS) time(kcat(`-P -t ${name} -z ${name} < input`))
  time(loupe('consume none -n 1')) // fills Node's compile cache
  fs.writeFileSync(path.join(folder, 'empty.js'), '')
  const metrics = [
    ...compare(
      ['loupe --version', 'an empty Node'],
      [() => time('"$NODE" "$LOUPE" --version'), () => time('"$NODE" empty.js')],
      { budget: 2, roundCount: START_ROUND_COUNT },
    ),
    ...compare(
      ['loupe consume --format raw', 'kcat -C'],
      [read(loupe('consume none --format raw'), digests.all), read(kcat('-C -e -t none'), digests.all)],
      { budget: 1.3 },
    ),
    ...COMPRESSIONS.flatMap((name) =>
      compare(
        [`loupe consume --filter, ${name}`, 'kcat -C | grep'],
        [
          read(loupe(`consume ${name} --filter ${TERM} --format raw`), digests.matches),
          read(kcat(`-C -e -t ${name} | grep ${TERM}`), digests.matches),
        ],
        { budget: 1 },
      ),
    ),
    ...compare(
      ['loupe produce', 'kcat -P'],
      [
        (round) => time(loupe(`produce loupe-${round} --yes < input`)),
        (round) => time(kcat(`-P -t kcat-${round} < input`)),
      ],
      { budget: 2 },
    ),
  ]
  time(kcat('-C -e -t loupe-0'))
  checkOutput(digests.all)
  return metrics
}

/** Runs Loupe and its peer in turns, and returns their medians and the ratio. */
function compare(
  [name, peerName]: readonly [string, string],
  tasks: readonly ((round: number) => number)[],
  { budget, roundCount = ROUND_COUNT }: { readonly budget: number; readonly roundCount?: number },
): Metric[] {
  const rounds = Array.from({ length: roundCount }, (_, round) => tasks.map((task) => task(round)))
  const [loupeMs = 0, peerMs = 0] = tasks.map((_, index) => median(rounds.map((times) => times[index] ?? 0)))
  return [
    { metric: name, unit: 'ms', value: loupeMs },
    { metric: peerName, unit: 'ms', value: peerMs },
    { metric: `${name}, relative to ${peerName}`, unit: '×', value: loupeMs / peerMs, budget },
  ]
}

/** Returns the digests of all lines, and of those with the term. */
function writeRecords(file: string) {
  const random = new SeededRandom(1)
  const lines = Array.from({ length: RECORD_COUNT }, (_, id) => {
    const note = Array.from({ length: RECORD_BYTES / 5 }, () => WORDS[random.below(WORDS.length)]).join(' ')
    const order = {
      id,
      customer: `c-${random.below(10_000)}`,
      status: id % 1_000 === 0 ? TERM : 'paid',
      note,
    }
    return `${JSON.stringify(order).slice(0, RECORD_BYTES - 2)}"}\n`
  })
  const text = lines.join('')
  fs.writeFileSync(file, text)
  return {
    all: digestLines(text),
    matches: digestLines(lines.filter((line) => line.includes(TERM)).join('')),
  }
}

/** Ignores the order, because Loupe merges partitions by time and kcat does not. */
function digestLines(text: string): string {
  return `${text.length} ${text.split('\n').reduce((sum, line) => sum + crc32(line), 0)}`
}
