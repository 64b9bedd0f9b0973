/**
 * The methods of the reader thread. The caller and the thread come from the same build, so the inputs and outputs are
 * not validated.
 */
import { z } from 'zod'
import type { RecordAddress } from '#broker/client'
import { query, stream } from '#contract/define'
import type {
  LinesEvent,
  ReadEvent,
  RecordDetail,
  ScanEvent,
  ScanInput,
  SchemaKey,
  TopicsScan,
  ValueChunk,
} from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { DeclaredField } from '#contract/types/declared-field'
import type { ClusterAddress } from '../../engines/cluster/index.ts'
import type { HeaderRowEvent, RowContent, TopicEvent } from '../../engines/read/index.ts'

export interface ScanCall extends ClusterAddress {
  readonly input: ScanInput | TopicsScan
}

export interface GetCall extends ClusterAddress {
  readonly address: RecordAddress & { readonly timestampMs?: RecordDetail['timestampMs'] | undefined }
  readonly formats: PayloadFormats
}

export const readerContract = {
  records: {
    scan: stream({
      doc: 'Same as messages.scan.',
      input: z.custom<ScanCall>(),
      item: z.custom<ScanEvent>(),
    }),
    read: stream({
      doc: 'Same as messages.read.',
      input: z.custom<ScanCall & { input: { includesBytes?: boolean | undefined } }>(),
      item: z.custom<ReadEvent>(),
      maxUnread: 2,
    }),
    readTopics: stream({
      doc: 'Like `read` for several topics at once, which share their requests. For a trace.',
      input: z.custom<ClusterAddress & { readonly inputs: readonly ScanInput[] }>(),
      item: z.custom<readonly TopicEvent[]>(),
      maxUnread: 2,
    }),
    readLines: stream({
      doc: 'Same as messages.readLines.',
      input: z.custom<ScanCall>(),
      item: z.custom<LinesEvent>(),
      maxUnread: 4,
    }),
    readRows: stream({
      doc: 'Like `scan`, but the rows have headers. For other services.',
      input: z.custom<ScanCall & { readonly content: RowContent }>(),
      item: z.custom<HeaderRowEvent>(),
      maxUnread: 2,
    }),
    logIn: query({
      doc: 'Opens the connections to the brokers, and loads what a read needs, so that the first page of records waits for neither.',
      input: z.custom<ClusterAddress>(),
      output: z.object({}),
    }),
    fields: query({
      doc: 'Same as messages.fields.',
      input: z.custom<
        ClusterAddress & {
          readonly schemaKey: SchemaKey
          readonly topic: string | undefined
          readonly names: readonly string[]
        }
      >(),
      output: z.custom<DeclaredField[]>(),
    }),
    get: query({
      doc: 'Same as messages.get.',
      input: z.custom<GetCall>(),
      output: z.custom<RecordDetail>(),
    }),
    readValue: stream({
      doc: 'Same as messages.readValue.',
      input: z.custom<GetCall>(),
      item: z.custom<ValueChunk>(),
    }),
  },
} as const
