/**
 * Compares the answers of this version with those of two releases. Where the releases disagree, the older one is right,
 * unless `differences.ts` has a correction. The newer one is then right.
 */
import { isObject } from '#broker/base/objects'
import type { Answer } from './ask-release.ts'
import { DIFFERENCES } from './differences.ts'

/** These fields differ between two runs of one version, or are sentences for a person. */
const FREE_FIELD =
  /^(topicId|port|identity|sizeBytes|bytes|steps|stepMs|delaySeconds|warnings|notes?|consequence|summary|problem|fix)$/
const UUID = /^[\da-f]{8}-[\da-f-]{27}$/

type Answers = ReadonlyMap<string, Answer>

interface Release {
  readonly commit: string
  readonly answers: Answers
}

/** Returns a line for each difference that has no entry. */
export function listDifferences(older: Release, newer: Release, now: Answers): string[] {
  return [...older.answers.keys()].flatMap((question) => {
    const findEntries = ({ commit }: Release) =>
      DIFFERENCES[commit]?.filter(({ questions }) => questions.test(question)) ?? []
    const isCorrected = (release: Release) => findEntries(release).some(({ field }) => field === undefined)
    const compareWith = (release: Release) =>
      compare(release.answers.get(question), now.get(question), `${question}, in ${release.commit}: `).filter(
        (text) => !findEntries(release).some(({ field }) => text.includes(`: .json.${field} was `)),
      )
    if (isCorrected(newer)) return []
    if (isCorrected(older)) return compareWith(newer)
    // A wrong answer of the newer release does not bind.
    const fromOlder = compareWith(older)
    const doReleasesAgree = compare(older.answers.get(question), newer.answers.get(question), '').length === 0
    return fromOlder.length > 0 || !doReleasesAgree ? fromOlder : compareWith(newer)
  })
}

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
