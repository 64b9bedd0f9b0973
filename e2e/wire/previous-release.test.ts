/**
 * Programs keep working: this version and the two previous releases get the same questions, and must give the same exit codes
 * and JSON. New fields and other sentences are allowed. Where the releases disagree, the older one is right, unless
 * `differences.ts` has a correction. The newer one is then right.
 */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { isObject } from '#broker/base/objects'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { askRelease, buildRelease, hasCommit, listExamples, ROOT } from './previous-release/ask-release.ts'
import { DIFFERENCES } from './previous-release/differences.ts'
import { RECORDS } from './previous-release/questions.ts'

/** Versions 0.4.0 and 0.5.0. */
const [OLDER, NEWER] = ['1289d5d8', '1a961a41'] as const
/** These fields differ between two runs of one version, or are sentences for a person. */
const FREE_FIELD =
  /^(topicId|port|identity|sizeBytes|bytes|steps|stepMs|warnings|notes?|consequence|summary|problem|fix)$/
const UUID = /^[\da-f]{8}-[\da-f-]{27}$/

/** Lists the places at which `now` lacks or has changed a part of `old`. */
function compare(old: unknown, now: unknown, place: string): string[] {
  if (Array.isArray(old) && Array.isArray(now) && old.length === now.length)
    return old.flatMap((item, index) => compare(item, now[index], `${place}[${index}]`))
  if (isObject(old) && isObject(now) && !Array.isArray(old))
    return Object.entries(old).flatMap(([name, value]) =>
      FREE_FIELD.test(name) && name in now ? [] : compare(value, now[name], `${place}.${name}`),
    )
  if (
    old === now ||
    old === undefined ||
    [old, now].every((each) => typeof each === 'string' && UUID.test(each))
  )
    return []
  return [`${place} was ${JSON.stringify(old).slice(0, 300)}, and is ${JSON.stringify(now)?.slice(0, 300)}`]
}

it(`answers as ${OLDER} and ${NEWER} do, unless that was wrong`, {
  timeout: scaleTimeout(1_800_000),
  ...skipUnless(
    [OLDER, NEWER].every(hasCommit),
    'the repository lacks an earlier release; fetch its whole history',
  ),
}, async () => {
  const [olderFolder, newerFolder] = [buildRelease(OLDER), buildRelease(NEWER)]
  const examples = listExamples(olderFolder)
  expect(examples.length).toBeGreaterThan(10)
  const ask = (folder: string) => askRelease(folder, examples)
  const [older, newer, now] = await Promise.all([ask(olderFolder), ask(newerFolder), ask(ROOT)])
  const successCount = [...older.values()].filter(({ status }) => status === 0 || status === 200).length
  expect(successCount).toBeGreaterThan(0.7 * older.size)
  // On an empty topic, all versions would agree.
  expect(older.get('loupe consume orders')?.json).toHaveLength(RECORDS.length)
  const selections = [...older].filter(([question]) => question.startsWith('search for'))
  expect(new Set(selections.map(([, { json }]) => json)).size).toBeGreaterThan(20)
  const isCorrected = (commit: string, question: string) =>
    DIFFERENCES[commit]?.some(({ questions, field }) => field === undefined && questions.test(question)) ===
    true
  const differences = [...older].flatMap(([question, olderAnswer]) => {
    const fromOlder = compare(olderAnswer, now.get(question), `${question}, in ${OLDER}: `)
    const isExcused = (text: string) =>
      DIFFERENCES[NEWER]?.some(
        ({ questions, field }) => questions.test(question) && text.includes(`: .json.${field} was `),
      )
    const fromNewer = compare(newer.get(question), now.get(question), `${question}, in ${NEWER}: `).filter(
      (text) => !isExcused(text),
    )
    if (isCorrected(NEWER, question)) return []
    if (!isCorrected(OLDER, question))
      return fromOlder.length > 0 || isGenerated(question) ? fromOlder : fromNewer
    // The newer release has stopped at a line that did not fit its guess.
    return newer.get(question)?.status === 1 && now.get(question)?.status === 0 ? [] : fromNewer
  })
  const notes = ['CHANGELOG.md', 'docs/upgrading.md']
    .map((name) => fs.readFileSync(path.join(ROOT, name), 'utf8').replaceAll(/\s+/g, ' '))
    .join()
  for (const { entry } of Object.values(DIFFERENCES).flat())
    expect.soft(notes.includes(entry), `the notes for an upgrade lack "${entry}"`).toBe(true)
  expect(differences).toEqual([])
})

/** Only these questions make a release guess. Any other answer must also keep the fields that the newer release has added. */
function isGenerated(question: string): boolean {
  return /«| writes /.test(question)
}
