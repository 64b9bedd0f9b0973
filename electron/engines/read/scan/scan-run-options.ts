import type { Clock, Random } from '#broker/base'
import type { Masker } from '#broker/data/masking'
import type { AheadSource, OffsetSource } from '../../cluster/index.ts'
import type { SchemaDecoders } from '../../decode/index.ts'
import type { TransactionAdmin } from '../held-records.ts'
import type { SpareThreads } from '../prefilter/prefilter-pool.ts'
import type { toRecordRow } from '../rows/record-rows.ts'
import type { TopicInput } from '../scan-ranges.ts'
import type { MarginSource } from '../time-range.ts'

/** The methods of the Kafka client that a scan needs. */
export type ScanSource = OffsetSource &
  MarginSource & { readonly admin: TransactionAdmin; readonly aheadOf?: (topic: string) => AheadSource }

export interface ScanRunOptions {
  readonly client: ScanSource
  readonly input: TopicInput
  readonly clock: Clock
  readonly random: Random
  /** Decoders for the schemas in the registry. If omitted, payloads with a schema are shown as bytes. */
  readonly schemas?: SchemaDecoders | null
  /** Called when records arrive or a fetch is due. The caller must then call `fetchAndDecode`. */
  readonly onChange: () => void
  /** Creates the row of a record. Default: `toRecordRow`. */
  readonly toRow?: typeof toRecordRow
  /** Masks the rows. */
  readonly masker?: Masker | null
  /** If true, the filters see masked records too. */
  readonly isAssistant?: boolean
  /** Like an assistant's `masker`, but with the same mask for all values. */
  readonly untaggedMasker?: Masker | undefined
  /** If true, a page of records fetches little more than it needs, at the price of more round trips. */
  readonly isRemote?: boolean
  /** If omitted, a search uses only this thread. */
  readonly spareThreads?: SpareThreads | undefined
}
