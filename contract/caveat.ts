/** What a user must know about a result. A service decides it; the UI, the command and MCP only show it. */

import { z } from 'zod'
import { fieldsOf } from '#broker/base'
import { CAVEAT_CODES, CAVEAT_EFFECTS } from '#broker/model'

/** The reason for a caveat. */
export const CaveatCode = z.enum(CAVEAT_CODES)
export type CaveatCode = z.infer<typeof CaveatCode>

/** The lists from which Kafka silently omits entries. */
export const ListSubject = z.enum(['topics', 'groups', 'transactions'])
export type ListSubject = z.infer<typeof ListSubject>

/** The part of a result that a caveat is about. */
export const CaveatSubject = z.enum([
  ...ListSubject.options,
  ...(['partitions', 'sizes', 'configs', 'controller', 'acls', 'quotas', 'subjects'] as const),
])
export type CaveatSubject = z.infer<typeof CaveatSubject>

/** One way in which a result can differ from the truth. */
export const Caveat = z.object({
  code: CaveatCode,
  effect: z.enum(CAVEAT_EFFECTS),
  /** One or more sentences for a person. Code uses the other fields. */
  message: z.string(),
  subject: CaveatSubject.optional(),
  topic: z.string().optional(),
  partitions: z.array(z.int()).readonly().optional(),
  groupId: z.string().optional(),
  /** The brokers that did not answer. */
  brokerIds: z.array(z.int()).readonly().optional(),
  /** Set if a search has matched nothing or decoded nothing. The records that it could not decode can be the whole answer. */
  isBlind: z.literal(true).optional(),
  /** The fields that only one service uses. */
  data: z
    .object({
      /** The path of an SQL column, or of a field in one, that is text although its values look like another type. */
      textColumn: z.array(z.string()).readonly(),
      /** The same for a list that some records have as one value. */
      listColumn: z.array(z.string()).readonly(),
      /** The values of `textColumn` include JSON objects. */
      hasObjects: z.boolean(),

      /** A snapshot of this table delivers what a connector has left out. */
      snapshotTable: z.string(),
    })
    .partial()
    .optional(),
})
export type Caveat = z.infer<typeof Caveat>

/** The caveats of a result. Without any but advice, the result is known to be complete and exact. */
export const Caveats = z.array(Caveat).readonly()

/** The result of a read, a search or a cache that can stop at a limit or at a failure. It is complete without caveats. */
export interface WithCaveats<Value> {
  readonly value: Value
  readonly caveats: readonly Caveat[]
}

/** What a caveat is about. */
export type CaveatFields = Omit<Caveat, 'code' | 'effect' | 'message'>

/** Says that something can be missing from a result. */
export function incomplete(code: CaveatCode, message: string, fields?: CaveatFields): Caveat {
  return { code, effect: 'incomplete', message, ...fields }
}

/** Says that a result can differ from the truth, or from what the user meant. */
export function approximate(code: CaveatCode, message: string, fields?: CaveatFields): Caveat {
  return { code, effect: 'approximate', message, ...fields }
}

/** Says something useful about a result that is right. */
export function advice(message: string, code: CaveatCode = 'hint'): Caveat {
  return { code, effect: 'advice', message }
}

/** Says what is missing because of a `KafkaError` or an `AppError`. A missing permission or an old server is no failure. */
export function toFailureCaveat(error: unknown, message: string, fields?: CaveatFields): Caveat {
  const { errorName, detail } = fieldsOf(error)
  const name = String(errorName ?? fieldsOf(detail)['kafkaError'])
  if (name.endsWith('_AUTHORIZATION_FAILED')) return incomplete('hidden', message, fields)
  return incomplete(name === 'UNSUPPORTED_VERSION' ? 'unsupported' : 'unreadable', message, fields)
}

/** Returns the caveats in their order, with equal ones only once. */
export function mergeCaveats(caveats: readonly Caveat[]): Caveat[] {
  return [...new Map(caveats.map((caveat) => [`${caveat.code} ${caveat.message}`, caveat])).values()]
}

/** True if nothing is known to be missing from the result. */
export function lacksNothing(caveats: readonly Caveat[]): boolean {
  return caveats.every(({ effect }) => effect !== 'incomplete')
}

/** Loupe should have read what is missing. Every other gap follows from the login's rights, the data or the request. */
const FAILURES: readonly CaveatCode[] = ['unreadable', 'damaged', 'replaced', 'truncated', 'limited']

/** True if the result is incomplete because a read has failed or has stopped early. Every command then exits with 1. */
export function hasFailed(caveats: readonly Caveat[]): boolean {
  return caveats.some(
    ({ code, effect, isBlind }) => effect === 'incomplete' && (isBlind || FAILURES.includes(code)),
  )
}

/** Returns the caveats about these parts of a result. */
export function selectCaveats(
  caveats: readonly Caveat[] | undefined,
  ...subjects: CaveatSubject[]
): Caveat[] {
  return (caveats ?? []).filter(({ subject }) => subject !== undefined && subjects.includes(subject))
}

/** Returns why these parts of a result are incomplete, as the reason of a `Figure`, or null. */
export function explainCaveats(
  caveats: readonly Caveat[] | undefined,
  ...subjects: CaveatSubject[]
): string | null {
  return listMessages(selectCaveats(caveats, ...subjects)).join(' ') || null
}

/** Returns the sentences, for a place that holds only text, such as an error or a log. */
export function listMessages(caveats: readonly Caveat[]): string[] {
  return mergeCaveats(caveats).map(({ message }) => message)
}

/** Names the file, table or topic that a caveat is about, unless its sentence does. */
export function withSubject(subject: string, caveat: Caveat): Caveat {
  const isNamed = ['hidden', 'held-back', 'bypassed', 'deleted', 'replaced', 'truncated', 'masked'].includes(
    caveat.code,
  )
  return isNamed ? caveat : { ...caveat, message: `${subject}: ${caveat.message}` }
}
