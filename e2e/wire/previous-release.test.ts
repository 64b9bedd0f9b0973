/**
 * Programs keep working: this version and the last release get the same data and the same questions, most of them generated.
 * They must give the same exit codes, rows, order and column names, and write the same records. New fields, columns at the end
 * and other sentences are allowed in Loupe's own JSON, but not in a record.
 */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { askCopies } from './previous-release/ask-copies.ts'
import { askCalls, askCommands } from './previous-release/ask-generated.ts'
import { askMasked } from './previous-release/ask-masked.ts'
import { askRelease, buildRelease, hasCommit, listExamples, ROOT } from './previous-release/ask-release.ts'
import { askTables } from './previous-release/ask-tables.ts'
import { listDifferences } from './previous-release/compare-answers.ts'
import { DIFFERENCES } from './previous-release/differences.ts'

/** Version 0.8.0. */
const RELEASE = '0d20f7b14'
const OPTIONS = {
  timeout: scaleTimeout(1_200_000),
  ...skipUnless(hasCommit(RELEASE), 'the repository lacks the last release; fetch its whole history'),
}

/** Each has a text that shows that the release had data. On empty topics, all versions would agree. */
const PARTS = [
  ['generated command lines', askCommands, 'ann@example.org'],
  ['generated queries and calls of an assistant', askCalls, 'zipCode'],
  [
    'the kits, filters and the examples of its manual',
    (folder: string) => askRelease(folder, listExamples(buildRelease(RELEASE))),
    'Zürich',
  ],
  ['the headings of piped tables', askTables, 'TOPICS'],
  ['copies with rules', askCopies, '••••'],
  ['ordinary data with the default masking', askMasked, 'Ring twice'],
] as const

const corrections = new Map<string, string[]>()

it.each(PARTS)(`answers %s as ${RELEASE} does, unless that was wrong`, OPTIONS, async (part, ask, text) => {
  const folder = buildRelease(RELEASE)
  const [before, now] = await Promise.all([ask(folder), ask(ROOT)])
  const successCount = [...before.values()].filter(({ status }) => status === 0 || status === 200).length
  const lines = listDifferences(before, now)
  process.stdout.write(`${part}: ${before.size} questions, of which ${successCount} succeed\n`)
  corrections.set(part, lines)
  expect(successCount).toBeGreaterThan(0.7 * before.size)
  expect(JSON.stringify([...before.values()])).toContain(text)
  expect(lines.filter((line) => !DIFFERENCES.some(({ lines }) => lines.test(line)))).toEqual([])
})

// Otherwise, the return of a fault of the release would pass.
it('still makes each correction', OPTIONS, () => {
  // A filter of tests, or fresh seeds, can leave out the question of an entry.
  if (corrections.size < PARTS.length || pickSeed() !== 1) return
  const found = [...corrections.values()].flat()
  expect(DIFFERENCES.filter(({ lines }) => !found.some((line) => lines.test(line)))).toEqual([])
})

it('names each correction in the notes for an upgrade', () => {
  const notes = fs.readFileSync(path.join(ROOT, 'docs/upgrading.md'), 'utf8').replaceAll(/\s+/g, ' ')
  expect(DIFFERENCES.filter(({ entry }) => !notes.includes(entry))).toEqual([])
})
