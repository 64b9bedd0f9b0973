/** Compares the answers of this version with those of a release. */
import { isObject } from '#broker/base/objects'
import type { Answer } from './ask-release.ts'

/** These fields differ between two runs of one version, or are sentences for a person. */
const FREE_FIELD =
  /^(topicId|port|identity|sizeBytes|bytes|steps|stepMs|checkedAtMs|delaySeconds|warnings|notes?|consequence|summary|problem|fix)$/
const UUID = /^[\da-f]{8}-[\da-f-]{27}$/

type Answers = ReadonlyMap<string, Answer>

/** Returns a line for each difference. It starts with the question. */
export function listDifferences(before: Answers, now: Answers): string[] {
  return [...new Set([...before.keys(), ...now.keys()])].flatMap((question) =>
    compare(before.get(question) ?? null, now.get(question), `${question} → `),
  )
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
