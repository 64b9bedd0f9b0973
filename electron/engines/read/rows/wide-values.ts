/** Bounds the memory that the wide previews of a scan take in the UI. */
import {
  PREVIEW_CHARACTERS,
  type RecordPreview,
  type ScanEvent,
  type ScanInput,
} from '#contract/kafka/messages'

/** After this many characters of wide values, a scan sends short previews. A live tail drops its oldest rows instead. */
const MAX_WIDE_CHARACTERS = 100_000_000
/** The UI parses an event in one piece, which must not take many frames. */
const MAX_EVENT_CHARACTERS = 2_000_000

export async function* limitWideValues(
  events: AsyncIterable<ScanEvent>,
  { from }: Pick<ScanInput, 'from'>,
): AsyncGenerator<ScanEvent> {
  let remainingCount = from.type === 'live' ? Number.POSITIVE_INFINITY : MAX_WIDE_CHARACTERS
  const limit = (row: RecordPreview): RecordPreview => {
    const { textWithDefaults, ...value } = row.value
    const { text } = value
    if (text.length <= PREVIEW_CHARACTERS) return row
    remainingCount -= text.length + (textWithDefaults?.length ?? 0)
    if (remainingCount >= 0) return row
    return { ...row, value: { ...value, text: text.slice(0, PREVIEW_CHARACTERS), isTruncated: true } }
  }
  for await (const event of events) {
    if (event.type === 'records') yield* splitRows(event.records.map(limit))
    else yield event
  }
}

function* splitRows(rows: readonly RecordPreview[]): Generator<ScanEvent> {
  let start = 0
  let characterCount = 0
  for (const [index, { value }] of rows.entries()) {
    characterCount += value.text.length + (value.textWithDefaults?.length ?? 0)
    if (characterCount < MAX_EVENT_CHARACTERS && index < rows.length - 1) continue
    yield { type: 'records', records: rows.slice(start, index + 1) }
    start = index + 1
    characterCount = 0
  }
}
