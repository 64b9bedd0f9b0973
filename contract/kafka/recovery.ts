/** Help for a stuck consumer: dead letters, the record at which a group stops, and skipping that record. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { PayloadFormats } from '../payload-formats.ts'
import { Allowances, PartitionerChoice } from '../types/write-plan.ts'
import {
  Confirmation,
  ConnectionId,
  GroupId,
  Offset,
  PartitionIndex,
  TimestampMs,
  TopicName,
} from '../values.ts'
import { RecordPreview, ScanRange } from './messages.ts'
import { OffsetsResult } from './offsets.ts'
import { PayloadInput } from './producing.ts'

/** Maximum number of dead letters in one response. */
export const DEAD_LETTER_PAGE_RECORDS = 5_000

/** Maximum number of records in one `sendBack` call. */
export const MAX_SEND_BACK_RECORDS = 1_000

/** Maximum number of records in one `planSendBack` call. */
const MAX_PLANNED_LETTERS = 200_000

const HeaderName = z.string().max(4_096)

/** The headers of an application's own dead letters. An empty name means that there is no such header. */
export const DeadLetterHeaders = z.object({ topic: HeaderName, cause: HeaderName, message: HeaderName })
export type DeadLetterHeaders = z.infer<typeof DeadLetterHeaders>

/** A record of a dead letter topic. A field is null if no header provides it. */
export const DeadLetter = RecordPreview.extend({
  originalTopic: z.string().nullable(),
  /** The sink connector that has given up on the record. */
  connector: z.string().optional(),
  /** Usually the class of the exception. */
  cause: z.string().nullable(),
  message: z.string().nullable(),
  /** The innermost exception of the stack trace. `cause` and `message` often name only what a framework put around it. */
  rootCause: z.object({ name: z.string(), message: z.string() }).optional(),
  /** The last time that this installation sent the record back. */
  sent: z.object({ topic: z.string(), atMs: TimestampMs }).nullable(),
})
export type DeadLetter = z.infer<typeof DeadLetter>

/** The records from a commit on that one call reads by default. */
export const WAITING_PAGE_RECORDS = 500

/** Maximum number of records that one call reads, and that one skip passes. */
export const MAX_WAITING_RECORDS = 4_000

/** A record that waits for a group, with what sets it apart. */
export const WaitingRecord = RecordPreview.extend({
  /** Why the key or the value does not decode, or null. */
  decodingProblem: z.string().nullable(),
  differences: z.array(z.string()),
})
export type WaitingRecord = z.infer<typeof WaitingRecord>

/** True if a record does not decode, or differs from its neighbours. That does not prove that a consumer fails at it. */
export function isMarked({
  decodingProblem,
  differences,
}: Pick<WaitingRecord, 'decodingProblem' | 'differences'>): boolean {
  return decodingProblem !== null || differences.length > 0
}

const TopicFields = { connectionId: ConnectionId, topic: z.string() }
const PositionFields = { partition: PartitionIndex, offset: Offset.min(0) }
const SendBackRecord = z.object({ ...PositionFields, targetTopic: TopicName })

const WriteFields = { allow: Allowances, partitioner: PartitionerChoice.optional() }

const FollowedLetter = z.object({
  ...PositionFields,
  newer: z.object({ topic: z.string(), ...PositionFields, isTombstone: z.boolean() }),
  /** True if a sink can need the letter all the same, as for a large value that the newer record lacks. A caveat says why. */
  mayBeNeeded: z.boolean(),
})
/** A dead letter whose key has a newer record in its target, or in the topic that it came from. */
export type FollowedLetter = z.infer<typeof FollowedLetter>

const SendBackPlan = z.object({
  /** Change events and records of compacted topics, which would overwrite the newer state. */
  outdated: z.array(FollowedLetter),
  /** All others that have a newer record, which can be normal. */
  followed: z.array(FollowedLetter),
  /** The letters with a key for which Loupe could not rule out a newer record. */
  unchecked: z.array(z.object(PositionFields)),
  /** The letters that are, or can be, an outdated state of their key. `sendBack` leaves each out, unless it gets the allowance. */
  held: z.array(z.object({ ...PositionFields, allowance: z.enum(['outdated', 'unchecked']) })),
  /** Where Loupe has looked for newer records, and when it began. Null if it has searched no topic. */
  search: z.object({ topics: z.array(z.string()), atMs: TimestampMs }).nullable(),
  /** In a plan for sending: the letters that were sent back before. `sendBack` needs a new plan if a letter is sent after this one. */
  sentBefore: z.array(z.object(PositionFields)).optional(),
  /** Set if the plan was made for sending. `sendBack` takes it. */
  id: z.string().optional(),
  caveats: Caveats,
})
/** What a search for newer records has found. A letter is in at most one of the first three lists. */
export type SendBackPlan = z.infer<typeof SendBackPlan>

/** What happens if the key of a letter has got a newer record since the plan. `stop` writes no letter of the call. */
const NewerRecordChoices = z.object({
  outdated: z.enum(['stop', 'skip']),
  /** For all other letters. `stop` also applies if the records since the plan cannot be read. */
  followed: z.enum(['stop', 'skip', 'send']),
})
/** See the schema of the same name. */
export type NewerRecordChoices = z.infer<typeof NewerRecordChoices>

const LetterPageRequest = z.object({
  ...TopicFields,
  headerNames: DeadLetterHeaders.nullable(),
  ranges: z.array(ScanRange).max(10_000).optional(),
  topicId: z.string().nullish(),
  /** Cuts causes and messages at `PREVIEW_CHARACTERS`, instead of the length that a list can show. */
  hasLongMessages: z.boolean().optional(),
  /** For a table of fields: returns the payload of Connect's envelope, and `PREVIEW_CHARACTERS` of each value. */
  opensEnvelopes: z.boolean().optional(),
})

const LetterPage = z.object({
  letters: z.array(DeadLetter),
  rest: z.array(ScanRange),
  formats: PayloadFormats,
  caveats: Caveats,
})

/** `maxCount` counts offsets, so a page can end below it. */
export const LetterProgress = z.object({ readCount: z.int(), maxCount: z.int(), elapsedMs: z.number() })
export type LetterProgress = z.infer<typeof LetterProgress>

/** The `recovery` service. It copies the bytes in the back end, so masking never changes what is written. */
export const recovery = {
  deadLetters: query({
    doc: 'The newest records of a dead letter topic, newest first. Pass `rest` as `ranges` to get older ones.',
    input: LetterPageRequest,
    output: LetterPage,
  }),
  readDeadLetters: stream({
    doc: 'The same as `deadLetters`, with progress. The last event has the page.',
    input: LetterPageRequest,
    item: z.discriminatedUnion('type', [
      LetterProgress.extend({ type: z.literal('progress') }),
      LetterPage.extend({ type: z.literal('page') }),
    ]),
  }),
  findOrigin: query({
    doc: 'What reproduces a dead letter: its original record if the headers name one that still exists, and otherwise the letter with its original topic.',
    input: z.object({ ...TopicFields, ...PositionFields }),
    output: z.object({
      record: z.object({ topic: z.string(), ...PositionFields }),
      groupId: z.string().nullable(),
      topics: z.array(z.string()),
    }),
  }),
  planSendBack: query({
    doc: 'Searches the target and the original topic of each dead letter for a newer record of its key, or says that it could not.',
    input: z.object({
      ...TopicFields,
      topicId: z.string().nullable(),
      headerNames: DeadLetterHeaders.nullable(),
      records: z.array(SendBackRecord).min(1).max(MAX_PLANNED_LETTERS),
      /** If true, the service remembers the search, so that `sendBack` can continue it, and refuses letters that do not fit their target. */
      isForSending: z.boolean().optional(),
      /** True if `sendBack` will replace the value. */
      isEdited: z.boolean().optional(),
      ...WriteFields,
      /** The letters that the caller will not send. No caveat warns of sending them. */
      leavesOut: z.array(z.enum(['outdated', 'followed'])).optional(),
    }),
    output: SendBackPlan,
  }),
  sendBack: mutation({
    doc: 'Produces dead letters to their target topics without the dead letter headers, and remembers them. A key goes where the producers of the target put it, and a tombstone to every partition of its key.',
    effect: 'cluster-change',
    input: z.object({
      ...TopicFields,
      topicId: z.string().nullable(),
      headerNames: DeadLetterHeaders.nullable(),
      records: z.array(SendBackRecord).min(1).max(MAX_SEND_BACK_RECORDS),
      /** A timestamp that the target would not keep becomes the current time. */
      keepsTimestamps: z.boolean(),
      ...WriteFields,
      /** Replaces the value of a single record. Refused while masking is on. */
      editedValue: PayloadInput.optional(),
      /** Continues the search of this plan immediately before and after the write. Without it, the call makes its own plan. */
      plan: NewerRecordChoices.extend({ id: z.string() }).optional(),
      confirmation: Confirmation,
    }),
    label: ({ topic }) => ({ action: 'send dead letters back', objectName: topic }),
    output: z.object({
      sentCount: z.number().int(),
      /** Why the plan no longer holds, or null. The call has then written nothing, and needs a new plan. */
      planChange: z.string().nullable(),
      /** The letters that were left out, because the plan holds them, their key has got a newer record since then, or the call was cancelled. */
      skipped: z.array(z.object(PositionFields)),
      /** They name the records with the key of a letter that have arrived since the plan. */
      caveats: Caveats,
      /** One entry for each other requested record that was not sent. */
      failures: z.array(z.object({ ...PositionFields, message: z.string() })),
      /** Why the sent records could not be remembered, or null. */
      storageProblem: z.string().nullable(),
    }),
  }),
  explainPosition: query({
    doc: 'The committed records from an offset on, and how each differs from the records around it.',
    input: z.object({
      ...TopicFields,
      ...PositionFields,
      limit: z.number().int().min(1).max(MAX_WAITING_RECORDS).optional(),
      /** Returns only the counts. */
      isBrief: z.boolean().optional(),
    }),
    output: z.object({
      records: z.array(WaitingRecord),
      /** 0 if only transaction markers, or records of open or aborted transactions, follow. */
      recordCount: z.number().int(),
      markedCount: z.number().int(),
      hasMore: z.boolean(),
      /** They name a transaction that holds further records back. */
      caveats: Caveats,
      previousOffset: Offset.nullable(),
      formats: PayloadFormats,
    }),
  }),
  findDeadLetterTopic: query({
    doc: 'The topic for the copy of a skipped record: the dead letter topic that exists, or else a name for a new one.',
    input: z.object({ ...TopicFields, groupId: GroupId }),
    output: z.object({ name: z.string(), exists: z.boolean() }),
  }),
  skipRecord: mutation({
    doc: 'Copies the records from the commit up to `offset` to a dead letter topic, which is created if necessary, and then commits the offset after them. The group must have no members. `offsets.restore` undoes the commit.',
    effect: 'cluster-change',
    input: z.object({
      ...TopicFields,
      ...PositionFields,
      topicId: z.string().nullable(),
      groupId: GroupId,
      /** The committed offset that the user saw. */
      expectedOffset: Offset,
      /** The records that the user has agreed to pass. Default: 1. */
      recordCount: z.number().int().min(1).max(MAX_WAITING_RECORDS).optional(),
      /** Null skips the records without a copy. */
      deadLetterTopic: TopicName.nullable(),
      confirmation: Confirmation,
    }),
    label: ({ groupId }) => ({ action: 'skip a record', objectName: groupId }),
    output: OffsetsResult,
  }),
} as const
