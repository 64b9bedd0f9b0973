/** The page state of the Messages tab that Copy link also reads. */
import { z } from 'zod'
import { DEFAULT_VIEW, MessagesView, RecordLayout } from '#contract/app/views'
import { MAX_SCAN_TOPICS, type RecordPreview } from '#contract/kafka/messages'
import { FormatName, PayloadFormats } from '#contract/payload-formats'

/** The filter and the range. */
export const VIEW_STATE = {
  name: 'messages',
  initial: DEFAULT_VIEW,
  parse: (stored: unknown) => MessagesView.safeParse(stored).data ?? null,
}

const ViewArrangement = z.object({ version: z.literal(1), layout: RecordLayout, formats: PayloadFormats })

/** The layout and the formats of a saved view or a link. Null while the tab has those of the topic. */
export const ARRANGEMENT_STATE = {
  name: 'messages.arrangement',
  initial: null,
  parse: (stored: unknown) => ViewArrangement.safeParse(stored).data ?? null,
}

/** The formats of some topics in a link. */
export const LinkedFormats = z
  .array(z.strictObject({ topic: z.string(), key: FormatName, value: FormatName }))
  .max(MAX_SCAN_TOPICS)

const TabFormats = z.object({
  version: z.literal(1),
  topics: z.array(z.object({ topic: z.string(), formats: PayloadFormats })),
})

/** The formats of topics that are read together, if a link has named them. Null while each topic has its own. */
export const TAB_FORMATS_STATE = {
  name: 'messages.topicFormats',
  initial: null,
  parse: (stored: unknown) => TabFormats.safeParse(stored).data ?? null,
}

interface Read {
  readonly startedAtMs: number
  readonly rows: readonly RecordPreview[]
  readonly openRow: RecordPreview | null
}

/** The result of the last read. It is not stored. */
export const READ_STATE: { readonly name: string; readonly initial: Read | null } = {
  name: 'messages.read',
  initial: null,
}
