/**
 * Programs keep working: this version and the two previous releases get the same questions, and must give the same exit codes,
 * JSON and columns. New fields, columns at the end and other sentences are allowed.
 */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { askCopies } from './previous-release/ask-copies.ts'
import {
  type Answer,
  askRelease,
  buildRelease,
  hasCommit,
  listExamples,
  ROOT,
} from './previous-release/ask-release.ts'
import { askTables } from './previous-release/ask-tables.ts'
import { listDifferences } from './previous-release/compare-answers.ts'
import { DIFFERENCES } from './previous-release/differences.ts'
import { RECORDS } from './previous-release/questions.ts'

/** Versions 0.5.0 and 0.6.0. */
const [OLDER, NEWER] = ['1a961a41', '86963be9'] as const
const OPTIONS = {
  timeout: scaleTimeout(1_800_000),
  ...skipUnless(
    [OLDER, NEWER].every(hasCommit),
    'the repository lacks an earlier release; fetch its whole history',
  ),
}

/** Returns the answers of the older release, and the differences without an entry. */
async function askAll(ask: (folder: string) => Promise<Map<string, Answer>>) {
  const [olderFolder, newerFolder] = [buildRelease(OLDER), buildRelease(NEWER)]
  const [older, newer, now] = await Promise.all([ask(olderFolder), ask(newerFolder), ask(ROOT)])
  const successCount = [...older.values()].filter(({ status }) => status === 0 || status === 200).length
  expect(successCount).toBeGreaterThan(0.7 * older.size)
  const differences = listDifferences(
    { commit: OLDER, answers: older },
    { commit: NEWER, answers: newer },
    now,
  )
  return { older, differences }
}

it(`answers as ${OLDER} and ${NEWER} do, unless that was wrong`, OPTIONS, async () => {
  const examples = listExamples(buildRelease(OLDER))
  expect(examples.length).toBeGreaterThan(10)
  const { older, differences } = await askAll((folder) => askRelease(folder, examples))
  // On an empty topic, all versions would agree.
  expect(older.get('loupe consume orders')?.json).toHaveLength(RECORDS.length)
  const selections = [...older].filter(([question]) => question.startsWith('search for'))
  expect(new Set(selections.map(([, { json }]) => json)).size).toBeGreaterThan(20)
  expect(differences).toEqual([])
})

it('keeps the order of the columns of piped tables', OPTIONS, async () => {
  const { older, differences } = await askAll(askTables)
  expect(older.get('loupe groups list | cat')?.json).toMatchObject({ 0: { 0: 'GROUP', 5: 'TOPICS' } })
  expect(differences).toEqual([])
})

it('writes the same copies with rules', OPTIONS, async () => {
  const { older, differences } = await askAll(askCopies)
  expect(JSON.stringify([...older.values()])).toContain('••••')
  expect(differences).toEqual([])
})

it('names each correction in the notes for an upgrade', () => {
  const notes = ['CHANGELOG.md', 'docs/upgrading.md']
    .map((name) => fs.readFileSync(path.join(ROOT, name), 'utf8').replaceAll(/\s+/g, ' '))
    .join()
  const entries = Object.values(DIFFERENCES).flatMap((differences) => differences.map(({ entry }) => entry))
  expect(entries.filter((entry) => !notes.includes(entry))).toEqual([])
})
