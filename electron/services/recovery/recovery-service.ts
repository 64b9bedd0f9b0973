/** The `recovery` service: dead letters, and the record at which a group is stuck. */

import { randomUUID } from 'node:crypto'
import { BoundedCache, describeError } from '#broker/base'
import { MASK, openEnvelope } from '#broker/data'
import type { AppServices } from '#contract'
import { incomplete } from '#contract/caveat'
import { type PayloadPreview, PREVIEW_CHARACTERS } from '#contract/kafka/messages'
import { DEAD_LETTER_PAGE_RECORDS, type DeadLetter } from '#contract/kafka/recovery'
import { isStackTraceHeader, readRootCause } from '#logic/records/stack-trace'
import { withAppErrors } from '../../engines/cluster/index.ts'
import { createSchemaCache } from '../../engines/decode/index.ts'
import type { HeaderRowEvent } from '../../engines/read/index.ts'
import { readTopicFormats } from '../../store/topic-formats.ts'
import { describeDeadLetter } from './dead-letter-headers.ts'
import { chooseDeadLetterTopic } from './dead-letter-topic.ts'
import { explainPosition } from './explain-position.ts'
import { findOrigin } from './find-origin.ts'
import type { KeyWatch } from './key-watch.ts'
import { planSendBack } from './plan-send-back.ts'
import { type InputOf, type RecoveryContext, scanRows, summarizeRows } from './recovery-context.ts'
import { sendBack, toPlanChange } from './send-back.ts'
import { Sendings, type SentMarks } from './sendings.ts'
import { positionKey, readSent } from './sent-store.ts'
import { skipRecord } from './skip-record.ts'
import { toPreview } from './to-preview.ts'

/** Maximum length of a key, value or error message in the list of dead letters. */
const LIST_CHARACTERS = 300
/** A remembered plan holds the keys of its letters. Sending with a forgotten plan asks for a new one. */
const MAX_REMEMBERED_PLANS = 8

export function createRecoveryService(context: RecoveryContext): AppServices['recovery'] {
  const schemaCache = createSchemaCache(context.clock)
  const schemasOf = ({ connectionId }: Pick<InputOf<'sendBack'>, 'connectionId'>) =>
    schemaCache(context.access.address(connectionId))
  const plans = new BoundedCache<string, { watch: KeyWatch; marks: SentMarks }>(MAX_REMEMBERED_PLANS)
  const sendings = new Sendings(context.database)
  return {
    planSendBack: (input, { signal }) =>
      withAppErrors('Checking the dead letters', async () => {
        const { plan, watch } = await planSendBack(context, input, { signal, schemas: schemasOf(input) })
        if (input.isForSending !== true) return plan
        const id = randomUUID()
        const marks = await sendings.readMarks(input)
        plans.set(id, { watch, marks })
        const sentBefore = input.records.flatMap(({ partition, offset }) =>
          marks?.has(positionKey({ partition, offset })) ? { partition, offset } : [],
        )
        return { ...plan, id, sentBefore }
      }),
    async deadLetters(input, { signal }) {
      const steps = readDeadLetters(context, input, signal)
      for (;;) {
        const { done, value } = await steps.next()
        if (done) return value
      }
    },
    async *readDeadLetters(input, { signal }) {
      yield { type: 'page', ...(yield* readDeadLetters(context, input, signal)) }
    },
    findOrigin: (input, { signal }) => findOrigin(context, input, signal),
    sendBack: (input, { signal }) =>
      withAppErrors('Sending back', async () => {
        const { watch, marks = null } = plans.get(input.plan?.id ?? '') ?? {}
        const result = await sendings.runOnce(input, marks, () =>
          sendBack(context, input, { signal, schemas: schemasOf(input), watch }),
        )
        return typeof result === 'string' ? toPlanChange(result) : result
      }),
    explainPosition: (input, { signal }) => explainPosition(context, input, signal),
    findDeadLetterTopic: (input, { signal }) =>
      withAppErrors('Listing topics', async () => {
        const { topics } = await context.access.client(input.connectionId).metadata({ fresh: true, signal })
        const name = chooseDeadLetterTopic([...topics.keys()], input)
        return { name, exists: topics.has(name) }
      }),
    skipRecord: (input, { signal }) =>
      withAppErrors('Skipping the record', () =>
        context.writes.track(
          input.connectionId,
          input.deadLetterTopic === null ? [] : [input.deadLetterTopic],
          () => skipRecord(context, input, signal),
        ),
      ),
  }
}

async function* readDeadLetters(
  context: RecoveryContext,
  input: InputOf<'deadLetters'>,
  signal: AbortSignal,
) {
  const { headerNames, hasLongMessages, opensEnvelopes = false, ...source } = input
  const formats = await readTopicFormats(context.workspace, source)
  const events: HeaderRowEvent[] = []
  const scan = scanRows(
    context,
    {
      ...source,
      formats,
      order: 'newest',
      limit: DEAD_LETTER_PAGE_RECORDS,
      content: 'preview',
      readsWideValues: opensEnvelopes,
      ignoresTransactions: false,
    },
    signal,
  )
  let readCount = 0
  for await (const event of scan) {
    events.push(event)
    if (event.type === 'records') readCount += event.records.length
    if (event.type !== 'progress') continue
    const offsetCount = event.partitions.reduce((sum, each) => sum + each.toOffset - each.fromOffset, 0)
    const maxCount = Math.min(DEAD_LETTER_PAGE_RECORDS, offsetCount)
    yield { type: 'progress', readCount, maxCount, elapsedMs: event.elapsedMs } as const
  }
  signal.throwIfAborted()
  const { rows, rest, ...read } = summarizeRows(events)
  // Many letters are dead because they cannot be decoded, so that is no news.
  const caveats = read.caveats.filter(({ code }) => code !== 'undecoded')
  const sent = await readSent(context.database, { ...source, topicId: rows[0]?.topicId ?? null }, rows).catch(
    (error: unknown) =>
      void caveats.push(
        // Without this knowledge, a script could send a letter twice.
        incomplete('unreadable', `It is unknown which records were sent back. ${describeError(error)}`),
      ),
  )
  const letters = rows.map((row): DeadLetter => {
    const headers = row.headers.map(({ key, value }) => ({
      key,
      value:
        value.text === MASK
          ? null
          : value.text.slice(0, hasLongMessages ? PREVIEW_CHARACTERS : LIST_CHARACTERS),
    }))
    const description = describeDeadLetter(headers, headerNames)
    const trace = headers.findLast(({ key }) => isStackTraceHeader(key))?.value
    const rootCause = readRootCause(trace ?? '')
    // A hidden message must not look like a missing one.
    const maskedHeaders = row.headers.map(({ key, value }) => ({
      key,
      value: value.text === MASK ? MASK : null,
    }))
    return {
      ...toPreview(
        opensEnvelopes ? { ...row, key: openPreview(row.key), value: openPreview(row.value) } : row,
        opensEnvelopes ? PREVIEW_CHARACTERS : LIST_CHARACTERS,
      ),
      ...description,
      ...(rootCause !== null && !headerNames?.cause && !headerNames?.message && { rootCause }),
      message: description.message ?? describeDeadLetter(maskedHeaders, headerNames).message,
      sent: sent?.get(positionKey(row)) ?? null,
    }
  })
  return { letters, rest, formats, caveats }
}

function openPreview({ textWithDefaults: _textWithDefaults, ...payload }: PayloadPreview): PayloadPreview {
  return payload.kind === 'json' && !payload.isTruncated
    ? { ...payload, text: openEnvelope(payload.text) }
    : payload
}
