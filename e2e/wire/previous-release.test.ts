/**
 * Programs keep working: this version and the previous release get the same questions, and must give the same exit codes
 * and JSON. New fields and other sentences are allowed. `LOUPE_PREVIOUS_RELEASE` names the commit of another release.
 */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { isObject } from '#broker/base/objects'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { askRelease, buildRelease, hasCommit, listExamples, ROOT } from './previous-release/ask-release.ts'
import { DIFFERENCES } from './previous-release/differences.ts'

/** Version 0.4.0. */
const commit = process.env['LOUPE_PREVIOUS_RELEASE'] ?? '1289d5d8'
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

it(`answers as ${commit} does, unless that was wrong`, {
  timeout: scaleTimeout(1_200_000),
  ...skipUnless(hasCommit(commit), `the repository lacks the commit ${commit}; fetch its whole history`),
}, async () => {
  const folder = buildRelease(commit)
  const examples = listExamples(folder)
  expect(examples.length).toBeGreaterThan(10)
  const [old, now] = await Promise.all([askRelease(folder, examples), askRelease(ROOT, examples)])
  const successCount = [...old.values()].filter(({ status }) => status === 0 || status === 200).length
  expect(successCount).toBeGreaterThan(0.7 * old.size)
  const differences = new Map(
    [...old]
      .map(([question, answer]) => [question, compare(answer, now.get(question), '')] as const)
      .filter(([, places]) => places.length > 0),
  )
  const changelog = fs.readFileSync(path.join(ROOT, 'CHANGELOG.md'), 'utf8').replaceAll(/\s+/g, ' ')
  for (const entry of DIFFERENCES[commit] ?? []) {
    expect.soft(differences.delete(entry.question), `${entry.question} no longer differs`).toBe(true)
    expect.soft(changelog.includes(entry.changelog), `the changelog lacks "${entry.changelog}"`).toBe(true)
  }
  expect(Object.fromEntries(differences)).toEqual({})
})
