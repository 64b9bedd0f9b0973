/**
 * Sends dead letters back. Unless the plan has changed, each requested record is sent and remembered, or listed as skipped or as
 * a failure.
 */

import { countOf, describeError, KIB, raceAbort } from '#broker/base'
import { KafkaError } from '#broker/protocol'
import { advice, type Caveat, incomplete } from '#contract/caveat'
import { AppError, listChoices } from '#contract/errors'
import {
  describeWriteFailure,
  RecordWrite,
  runLoggedChange,
  toBatchOutcomeFields,
  withGracePeriod,
} from '../../engines/change/index.ts'
import { withAppErrors } from '../../engines/cluster/index.ts'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import { fetchTopicMetadata, type HeaderRow } from '../../engines/read/index.ts'
import { withFurtherTombstones } from '../../engines/write/index.ts'
import type { KeyWatch } from './key-watch.ts'
import { LetterFitter, type RestoredRecord } from './letter-fitter.ts'
import { planSendBack } from './plan-send-back.ts'
import { readSources, withSource } from './read-sources.ts'
import { describeRace, recheckPlan } from './recheck-plan.ts'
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

interface SendOptions {
  readonly signal: AbortSignal
  readonly schemas: SchemaDecoders | null
  /** That of the plan, if the service still has it. */
  readonly watch: KeyWatch | undefined
}

interface Delivery {
  readonly request: Request
  readonly record: RestoredRecord
}

/** Nobody has read the plan of a call that passes none, so a change of that plan stops nothing. */
const UNSEEN_PLAN = { outdated: 'skip', followed: 'send' } as const
/** The plan has shown these caveats. */
const PLACEMENT_CODES: readonly Caveat['code'][] = ['guessed-partitioner', 'assumed']

const NOTHING_SENT = { sentCount: 0, failures: [], storageProblem: null }

export async function sendBack(
  context: RecoveryContext,
  input: Input,
  { signal, schemas, watch: plannedWatch }: SendOptions,
) {
  const { connectionId, topic, records, editedValue, plan, allow = [] } = input
  if (editedValue !== undefined && records.length > 1)
    throw new AppError('invalid-input', 'Only one record can be edited at a time.')
  if (editedValue !== undefined && context.access.address(connectionId).masking !== undefined)
    throw new AppError(
      'invalid-input',
      'An edited value could contain masked text. Turn masking off and edit it again.',
    )
  const targets = [...new Set(records.map(({ targetTopic }) => targetTopic))]
  const source = { client: context.access.client(connectionId), schemas }
  for (const target of targets) {
    if (target === topic)
      throw new AppError('invalid-input', `${topic} is the dead letter topic itself. Choose another topic.`)
    await withAppErrors(`Sending to ${target}`, () =>
      fetchTopicMetadata(source.client, target, { signal, isFresh: true }),
    )
  }
  const request = { ...input, isForSending: true, isEdited: editedValue !== undefined }
  const watch =
    plan === undefined ? (await planSendBack(context, request, { signal, schemas })).watch : plannedWatch
  if (watch === undefined) return toPlanChange('The plan has expired.')
  const fitter = await LetterFitter.open(input, { ...source, signal })
  const places = new Set(records.map(positionKey))
  const held = watch.leaveOutHeld(places, allow)
  const { gaps } = await watch.readArrivals(source, signal)
  const needsCheck = watch.hasStates && !allow.includes('unchecked')
  const recheck = recheckPlan({ changes: watch.changes, gaps, places, needsCheck }, plan ?? UNSEEN_PLAN)
  if (recheck.planChange !== null) return toPlanChange(recheck.planChange)
  const check = {
    ...recheck,
    skipped: [...held.map(({ partition, offset }) => ({ partition, offset })), ...recheck.skipped],
    caveats: [...describeHeld(held), ...recheck.caveats],
  }
  watch.finish(check.skipped)
  const skippedPlaces = new Set(check.skipped.map(positionKey))
  const wanted = records.filter((record) => !skippedPlaces.has(positionKey(record)))
  if (wanted.length === 0) return { ...NOTHING_SENT, ...check }
  const outcome = ({ sent, failures }: Awaited<ReturnType<typeof sendRecords>>) => ({
    after: `${sent.length} of ${records.length} to ${targets.join(', ')}`,
    ...toBatchOutcomeFields(failures.find(({ mayBeWritten }) => mayBeWritten) ?? failures[0]),
  })
  signal.throwIfAborted()
  const { sent, withdrawn, ...result } = await runLoggedChange(
    context.access,
    { connectionId, objectName: topic, log: { action: 'Send back dead letters', outcome } },
    () =>
      context.writes.track(connectionId, targets, () =>
        sendRecords(context, { ...input, records: wanted }, { fitter, watch, signal }),
      ),
  )
  if (sent.length === 0 && !result.failures.some(({ mayBeWritten }) => mayBeWritten)) signal.throwIfAborted()
  const race = await withGracePeriod({ signal, clock: context.clock }, (lateSignal) =>
    watch.readArrivals(source, lateSignal),
  ).catch((error: unknown) => ({ arrivals: [], gaps: [describeError(error)] }))
  watch.finish(wanted)
  const sentPlaces = new Set(sent.map(positionKey))
  const arrivals = race.arrivals.filter(({ letter }) => sentPlaces.has(positionKey(letter)))
  const caveats = [
    ...check.caveats,
    ...fitter.caveats.filter(({ code }) => !PLACEMENT_CODES.includes(code)),
    ...describeRace(arrivals, race.gaps),
  ]
  return { ...result, ...check, skipped: [...check.skipped, ...withdrawn], sentCount: sent.length, caveats }
}

/** The result of a call that needs a new plan. */
export function toPlanChange(planChange: string) {
  return { ...NOTHING_SENT, planChange, skipped: [], caveats: [] }
}

/** After a cancellation, `withdrawn` lists the records that no broker has received. */
async function sendRecords(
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
      if (editedValue === undefined) fitter.checkForeign(letter)
      const record = fitter.restore(letter)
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

function describeHeld(held: ReturnType<KeyWatch['leaveOutHeld']>): Caveat[] {
  return [...Map.groupBy(held, ({ allowance }) => allowance)].map(([allowance, { length }]) =>
    allowance === 'outdated'
      ? advice(`Loupe has left out ${countOf(length, 'outdated letter')}.`)
      : incomplete(
          'unknown',
          `Loupe has left out ${countOf(length, 'letter')} that it could not check for a newer state.`,
        ),
  )
}
