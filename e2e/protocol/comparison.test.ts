/** A short form of the generated comparison with Apache Kafka, with fixed seeds. `npm run interop` runs the long form. */
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { CheckFailure } from '../interop/checks.ts'
import { CommandRunner } from '../interop/commands.ts'
import { compareWithKafka } from '../interop/comparison/comparison-program.ts'
import { SWEEP_SEEDS } from '../interop/comparison/run-comparison.ts'
import { THEMES } from '../interop/comparison/themes.ts'
import { fetchPackages, findUnavailableReason } from '../interop/toolchains.ts'

const folder = createTemporaryFolder()
const commands = new CommandRunner(path.join(folder, 'output.txt'))
const skipReason =
  findUnavailableReason('new-kafka') ??
  (await fetchPackages('new-kafka', commands).then(
    () => null,
    (error: unknown) => {
      if (!(error instanceof CheckFailure)) throw error
      return `Maven could not download Apache Kafka: ${error.message}`
    },
  ))

if (skipReason === null) afterAll(() => commands.close())
else await commands.close()

it(
  'responds to generated requests as Apache Kafka does',
  skipUnless(skipReason === null, skipReason ?? ''),
  async () => {
    const score = await compareWithKafka(
      { brokerCount: 1, folder, commands },
      // After the sweeps, the gate runs one random sequence of each theme.
      { firstSeed: pickSeed(SWEEP_SEEDS.length), seedCount: caseCount(10 * THEMES.length) },
    )
    expect(score).toMatch(/^\d{4,} of \d{4,} equal$/)
  },
)
