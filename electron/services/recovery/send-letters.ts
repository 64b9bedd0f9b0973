/** Reads the requested dead letters, writes them to their topics in their order, and remembers those that were sent. */

import { describeError, KIB, raceAbort } from '#broker/base'
import { KafkaError } from '#broker/protocol'
import { listChoices } from '#contract/errors'
import { describeWriteFailure, RecordWrite } from '../../engines/change/index.ts'
import type { HeaderRow } from '../../engines/read/index.ts'
import { withFurtherTombstones } from '../../engines/write/index.ts'
import type { KeyWatch } from './key-watch.ts'
import type { LetterFitter, RestoredRecord } from './letter-fitter.ts'
import { readSources, withSource } from './read-sources.ts'
import {
  type InputOf,
  listProblems,
  type RecoveryContext,
  scanLetters,
  toRecordBytes,
} from './recovery-context.ts'
import { positionKey, rememberSent } from './sent-store.ts'

type Input = InputOf<'sendBack'>
type Request = Input['records'][number]

const DELIVERY_TIMEOUT_MS = 15_000
/** A larger value is sent alone, so that it keeps its place if the target takes it only at the second attempt. */
const MAX_PIPELINED_BYTES = 32 * KIB

interface Delivery {
  readonly request: Request
  readonly record: RestoredRecord
}

/** After a cancellation, `withdrawn` lists the records that no broker has received. */
export async function sendLetters(
  context: RecoveryContext,
  input: Input,
  {
    fitter,
    watch,
    signal,
  }: { readonly fitter: LetterFitter; readonly watch: KeyWatch; readonly signal: AbortSignal },
) {
  const { connectionId, topic, topicId, editedValue } = input
  const unread = new Map(input.records.map((request) => [positionKey(request), request]))
  const failures: (Request & { message: string; mayBeWritten?: boolean })[] = []
  const sent: Request[] = []
  const withdrawn: Request[] = []
  const client = context.access.client(connectionId)
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  // A size limit applies to the compressed batch. Not every service accepts compression, so it is the second choice.
  const compressor = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, compression: 'gzip' })
  /** A tombstone can need several writes, one for each place of its key. The letter is sent only if all succeed. */
  const send = async ({ request, record }: Delivery) => {
    unread.delete(positionKey(request))
    let writtenCount = 0
    const writes = withFurtherTombstones([record]).records.map(async (placed) => {
      const write = new RecordWrite({ clock: context.clock, signal })
      try {
        const written = await write.send(producer, placed).catch((error: unknown) => {
          if (!(error instanceof KafkaError && error.errorName === 'MESSAGE_TOO_LARGE')) throw error
          return write.send(compressor, placed)
        })
        watch.noteWrite(record.topic, written)
        writtenCount += 1
        return []
      } catch (error) {
        return [{ error, mayBeWritten: write.mayBeWritten }]
      }
    })
    const errors = (await Promise.all(writes)).flat()
    const mayBeWritten = writtenCount > 0 || errors.some((each) => each.mayBeWritten)
    const [failure] = errors
    if (failure === undefined) sent.push(request)
    else if (failure.error === signal.reason && !mayBeWritten) withdrawn.push(request)
    else failures.push({ ...request, ...describeWriteFailure(failure.error, mayBeWritten) })
  }
  const prepare = async (rows: readonly HeaderRow[]) => {
    const sources = await readSources(context, connectionId, rows)
    const deliveries: Delivery[] = []
    for (const row of rows) {
      const request = unread.get(positionKey(row))
      const source = sources.get(row)
      if (request === undefined || row.topicId !== topicId) continue
      if (typeof source === 'string') {
        unread.delete(positionKey(row))
        failures.push({ ...request, message: source })
        continue
      }
      const letter = { ...request, ...toRecordBytes(withSource(row, sources)) }
      const record = fitter.restore(letter, { isEdited: editedValue !== undefined })
      deliveries.push({
        request,
        record: editedValue ? await fitter.edit(record, editedValue, context) : record,
      })
    }
    await fitter.place(deliveries.map(({ record }) => record))
    return deliveries
  }
  let readProblem: string | undefined
  try {
    for await (const event of scanLetters(context, input, signal)) {
      if (event.type === 'records') {
        const rows = event.records.filter((row) => unread.has(positionKey(row)))
        await sendInOrder(await raceAbort(prepare(rows), signal), send)
      } else if (event.type === 'progress') [readProblem] = listProblems(event)
    }
  } catch (error) {
    // A refusal fails the whole call as long as no letter has a result, so that the user can choose and try again.
    if (listChoices(error).length > 0 && sent.length + failures.length === 0) throw error
    readProblem = describeError(error)
  } finally {
    await Promise.all([producer.close(), compressor.close()])
  }
  for (const request of unread.values())
    if (signal.aborted) withdrawn.push(request)
    else failures.push({ ...request, message: readProblem ?? `The record no longer exists in ${topic}.` })
  const storageProblem = await rememberSent(
    context.database,
    { ...input, atMs: context.clock.nowMs() },
    sent,
  ).then(() => null, describeError)
  return {
    sent,
    failures,
    withdrawn: withdrawn.map(({ partition, offset }) => ({ partition, offset })),
    storageProblem,
  }
}

async function sendInOrder(deliveries: readonly Delivery[], send: (delivery: Delivery) => Promise<void>) {
  const sends: Promise<void>[] = []
  for (const delivery of deliveries) {
    const isLarge = (delivery.record.value?.length ?? 0) > MAX_PIPELINED_BYTES
    if (isLarge) await Promise.all(sends.splice(0))
    sends.push(send(delivery))
    if (isLarge) await Promise.all(sends.splice(0))
  }
  await Promise.all(sends)
}
