/** What a user must know about a result. A service decides it; the UI, the command and MCP only show it. */
import { z } from 'zod'

/** The reason for a caveat. */
export const CaveatCode = z.enum([
  /** An open transaction hides records from a committed read. */
  'held-back',
  /** A partition was not read to its end. */
  'unreadable',
  /** Batches were skipped. */
  'damaged',
  /** Records of a time range can lie in a part of the log that was not read. */
  'late',
  /** Keys or values do not fit their schema or format. */
  'undecoded',
  /** A condition could not read a value as a time. */
  'unreadable-time',
  /** Older Avro or Protobuf records lack a field, for which an application reads the default of the latest schema. */
  'default',
  /** Conditions saw masked records. */
  'masked',
  /** Retention or a user deleted records before the read reached them. */
  'deleted',
  /** The topic was deleted and created again during the read. */
  'replaced',
  /** A log was truncated or restored during the read, so other records can have the offsets of those that were read. */
  'truncated',
  /** The result was cut at a limit. */
  'limited',
  /** A part is not known: the login may not see it, a server did not answer, or there are no samples yet. */
  'unknown',
  /** The input did not say which of several meanings is right, so Loupe chose one. */
  'assumed',
  /** A write follows the topic's records in its key, its value or its partition. The user can turn each off. */
  'guessed-key',
  'guessed-value',
  'guessed-partitioner',
  /** A part of the input has no effect. */
  'ignored',
  /** A value was converted, and is no longer the same. */
  'converted',
  /** The same input has another result on another system. */
  'differs',
  /** A change is valid, but can do harm. */
  'risk',
  /** A server has sent this warning, or an earlier release has stored it. */
  'reported',
  /** A leader did not answer, so its in-sync followers were read. */
  'bypassed',
  /** A fact that explains the result, or the next step. */
  'hint',
])
export type CaveatCode = z.infer<typeof CaveatCode>

/** One way in which a result can differ from the truth. */
export const Caveat = z.object({
  code: CaveatCode,
  /**
   * `incomplete`: something can be missing. `approximate`: what is there can differ from the truth, or from what the user
   * meant. `advice`: the result is right, so this is shown quietly and never fails a command.
   */
  effect: z.enum(['incomplete', 'approximate', 'advice']),
  /** One or more sentences. */
  message: z.string(),
  /** What code needs to know of the caveat. No code reads the message. */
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

/** Says that something can be missing from a result. */
export function incomplete(code: CaveatCode, message: string): Caveat {
  return { code, effect: 'incomplete', message }
}

/** Says that a result can differ from the truth, or from what the user meant. */
export function approximate(code: CaveatCode, message: string): Caveat {
  return { code, effect: 'approximate', message }
}

/** Says something useful about a result that is right. */
export function advice(message: string, code: CaveatCode = 'hint'): Caveat {
  return { code, effect: 'advice', message }
}

/** Returns the caveats in their order, with equal ones only once. */
export function mergeCaveats(caveats: readonly Caveat[]): Caveat[] {
  return [...new Map(caveats.map((caveat) => [`${caveat.code} ${caveat.message}`, caveat])).values()]
}

/** True if nothing is known to be missing from the result. */
export function lacksNothing(caveats: readonly Caveat[]): boolean {
  return caveats.every(({ effect }) => effect !== 'incomplete')
}

/** Returns the sentences, for released fields that are lists of text. */
export function listMessages(caveats: readonly Caveat[]): string[] {
  return mergeCaveats(caveats).map(({ message }) => message)
}

/** Names the file, table or topic that a caveat is about, unless its sentence does. */
export function withSubject(subject: string, caveat: Caveat): Caveat {
  const isNamed = ['held-back', 'bypassed', 'deleted', 'replaced', 'truncated', 'masked'].includes(
    caveat.code,
  )
  return isNamed ? caveat : { ...caveat, message: `${subject}: ${caveat.message}` }
}
