/** Runs the same generated topologies and records through Loupe's test driver and Java's, and compares the output. */
import fs from 'node:fs'
import path from 'node:path'
import { SeededRandom } from '../../../broker/base/random.ts'
import { buildTopology } from '../../../broker/ecosystem/streams/testing/build-topology.ts'
import { generateCases, type TopologyCase } from '../../../broker/ecosystem/streams/testing/topology-cases.ts'
import { serdes, TestDriver } from '../../../broker/streams-library.ts'
import { CheckFailure, expectEqual } from '../checks.ts'
import type { Program } from '../program.ts'
import { javaCommand } from '../toolchains.ts'

const SEED = 37
const ROUND_COUNT = 20
const TEXT = { key: serdes.string, value: serdes.string }

export const compareStreamsProgram: Program = {
  name: 'Streams library: results',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'Loupe’s test driver and Java’s give the same bytes, times and order for 620 generated topologies with every window and join, on records that are out of order and late',
  timeoutMs: 600_000,
  isSingleBroker: true,
  run: async ({ commands, folder }) => {
    const cases = generateCases(new SeededRandom(SEED), ROUND_COUNT)
    const resultFile = path.join(folder, 'results.jsonl')
    const input = cases.map((topologyCase) => JSON.stringify(topologyCase)).join('\n')
    await commands.run({ ...javaCommand('RunTopologies', [resultFile, path.join(folder, 'state')]), input })
    const results: string[][] = fs
      .readFileSync(resultFile, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    expectEqual('cases', results.length, 620)
    for (const [index, topologyCase] of cases.entries()) {
      const [actual, expected = []] = [runCase(topologyCase), results[index]]
      if (expected.length === 0) throw new CheckFailure(`case ${index} (${topologyCase.kind}) has no output`)
      for (let line = 0; line < Math.max(actual.length, expected.length); line += 1)
        expectEqual(`case ${index} (${topologyCase.kind})`, actual[line], expected[line])
    }
  },
}

/** Returns a line for each result: the number of the input that caused it, the key's bytes, the value and the time. */
function runCase({ operators, records }: TopologyCase): string[] {
  const driver = new TestDriver(buildTopology(operators))
  return records.flatMap(({ topic, key, value, timestampMs }, index) => {
    driver.input(topic, TEXT).pipe(key, value, timestampMs)
    return driver
      .read()
      .map(
        (written) =>
          `${index}: ${written.key?.toString('hex') ?? null} ${written.value?.toString() ?? null} ${written.timestampMs}`,
      )
  })
}
