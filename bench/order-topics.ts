/** Topics of JSON orders for the benchmarks of the command, and a check of what a command prints. */
import fs from 'node:fs'
import path from 'node:path'
import { crc32 } from 'node:zlib'
import { assert } from '#broker/base/assert'
import { SeededRandom } from '#broker/base/random'
import { type Cost, quote, timeCommand } from './in-turns.ts'
import type { LoupeProcess } from './loupe-process.ts'

export const RECORD_COUNT = Number(process.env['LOUPE_BENCH_RECORDS'] ?? 400_000)
const RECORD_BYTES = 500
const PARTITION_COUNT = 4
export const COMPRESSIONS = ['none', 'lz4', 'zstd']
const WORDS = 'alpha bravo charlie delta echo foxtrot golf hotel india juliet kilo lima mike oscar'.split(' ')
/** One record in 1,000 contains it. */
export const TERM = 'refunded'

/**
 * Writes the orders to the file `input`, and to one topic for each of `COMPRESSIONS`, which has that name. The topics
 * `small` and `target` are for single records and for bulk writes, and `keyed` starts empty.
 */
export async function createOrderTopics(folder: string, { bootstrap, openClient }: LoupeProcess) {
  const { admin } = openClient()
  const digests = writeRecords(path.join(folder, 'input'))
  const names = [...COMPRESSIONS, 'small', 'target', 'keyed']
  await admin.createTopics(
    names.map((name) => ({ name, partitionCount: PARTITION_COUNT, replicationFactor: 1 })),
  )
  const kcat = (args: string) => `kcat -q -b ${bootstrap} ${args}`
  for (const name of COMPRESSIONS) await timeCommand(kcat(`-P -t ${name} -z ${name} < input`), folder)
  await timeCommand(`head -1 input | tee line | ${kcat('-P -t small')}`, folder)
  const countRecords = async (topic: string) => {
    const queries = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
      topic,
      partition,
      timestampMs: -1,
    }))
    return (await admin.listOffsets(queries)).reduce((sum, { offset }) => sum + offset, 0)
  }
  return {
    kcat,
    loupe: (checkout: string, args: string) =>
      `${quote(process.execPath)} ${quote(path.join(checkout, 'dist/main/loupe.js'))} ${args} -b ${bootstrap} --data-dir command-${crc32(checkout)}`,
    /** Runs a command that prints all orders, or those with the term. Checks the output of the first round. */
    read: async (
      command: string,
      { round, expected }: { round: number; expected: keyof typeof digests },
    ): Promise<Cost> => {
      const file = path.join(folder, 'output')
      fs.rmSync(file, { force: true })
      const cost = await timeCommand(`${command} > output`, folder)
      if (round === 0)
        assert(
          digestLines(fs.readFileSync(file, 'latin1')) === digests[expected],
          'the output has the expected lines',
          { command },
        )
      return cost
    },
    /** Runs a command that writes all orders to `target`. */
    write: async (command: string): Promise<Cost> => {
      const countBefore = await countRecords('target')
      const cost = await timeCommand(command, folder)
      // A transaction adds markers.
      assert((await countRecords('target')) >= countBefore + RECORD_COUNT, 'all orders are written', {
        command,
      })
      return cost
    },
  }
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
