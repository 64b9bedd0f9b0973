/** Commands for groups, topics and subjects that do not exist. Each version of Kafka says that in another way. */
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const LINES = [
  'topics create of-newcomer --partitions 1 --replication-factor 1 --yes',
  'groups describe nobody',
  'groups delete nobody --yes',
  'groups reset nobody --to earliest --yes',
  'groups reset nobody --topic nothing --to earliest --yes',
  'groups reset newcomer --topic of-newcomer --to group:nobody --yes',
  'groups reset newcomer --topic of-newcomer --to earliest --yes',
  'consume of-newcomer --from group:nobody',
  'topics describe nothing',
  'topics statistics nothing',
  'topics alter nothing --config retention.ms=1000 --yes',
  'topics delete-records nothing --yes',
  'topics delete nothing --yes',
  'consume nothing',
  'copy nothing of-newcomer --yes',
  'trace 17 --topic nothing',
  'dead-letters list nothing',
  'schemas get nothing',
  'schemas delete nothing --yes',
]

/** Returns the commands that do not say that their object is missing, with their messages. */
export async function listWrongAnswers(bootstrap: string, registry: string | null): Promise<string[]> {
  const flags = ['-b', bootstrap, '--data-dir', createTemporaryFolder()]
  if (registry !== null) flags.push('--schema-registry', registry)
  const wrongAnswers: string[] = []
  for (const line of LINES.filter((text) => registry !== null || !text.startsWith('schemas'))) {
    const { exitCode, stderr } = await runInProcess([...line.split(' '), ...flags])
    const isRight = /nobody|nothing/.test(line)
      ? exitCode === 1 && /not found|does not exist|has no (committed )?offsets/.test(stderr)
      : exitCode === 0
    if (!isRight) wrongAnswers.push(`${line}: ${stderr}`)
  }
  return wrongAnswers
}
