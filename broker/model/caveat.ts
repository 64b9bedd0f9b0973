/** The part of a caveat that code beside the brokers can produce. `contract/caveat.ts` has the whole. */

/** The reasons for a caveat. */
export const CAVEAT_CODES = [
  /** An open transaction hides records from a committed read. */
  'held-back',
  /** A partition, a broker or another server did not deliver what Loupe asked for. */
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
  /** The result was cut at one of Loupe's limits. */
  'limited',
  /** The caller has asked for only a part of the records, such as the newest. */
  'sampled',
  /** The login may not see a part. Kafka leaves such a part out of its lists without an error. */
  'hidden',
  /** The server does not offer a part, or Loupe has no way to show it. */
  'unsupported',
  /** Loupe could not check something, or has no samples yet. */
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
] as const

/**
 * `incomplete`: something can be missing. `approximate`: what is there can differ from the truth, or from what the user
 * meant. `advice`: the result is right, so this is shown quietly and never fails a command.
 */
export const CAVEAT_EFFECTS = ['incomplete', 'approximate', 'advice'] as const

/** One way in which a result can differ from the truth. */
export interface PlainCaveat {
  readonly code: (typeof CAVEAT_CODES)[number]
  readonly effect: (typeof CAVEAT_EFFECTS)[number]
  readonly message: string
}
