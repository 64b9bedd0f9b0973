/**
 * Sends dead letters back. Unless the plan has changed, each requested record is sent and remembered, or listed as skipped or as
 * a failure. The keys of the letters are searched before and after the write (`key-watch.ts`).
 */

import { countOf, describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { advice, type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { runLoggedChange, toBatchOutcomeFields, withGracePeriod } from '../../engines/change/index.ts'
import { withAppErrors } from '../../engines/cluster/index.ts'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import { fetchTopicMetadata } from '../../engines/read/index.ts'
import type { KeyWatch } from './key-watch.ts'
import { LetterFitter } from './letter-fitter.ts'
import { planSendBack } from './plan-send-back.ts'
import { describeRace, recheckPlan } from './recheck-plan.ts'
import type { InputOf, RecoveryContext } from './recovery-context.ts'
import { sendLetters } from './send-letters.ts'
import { positionKey } from './sent-store.ts'

type Input = InputOf<'sendBack'>

interface SendOptions {
  readonly signal: AbortSignal
  readonly schemas: SchemaDecoders | null
  /** The search that the plan has started, if the service still has it. */
  readonly watch: KeyWatch | undefined
}

/** If a call passes no plan, no user has approved one. A newer record then decides by these rules, and does not stop the call. */
const DECISIONS_WITHOUT_PLAN = { outdated: 'skip', followed: 'send' } as const
/** The result does not repeat these caveats about the partitions of the letters. */
const CODES_SHOWN_BY_PLAN: readonly Caveat['code'][] = ['guessed-partitioner', 'assumed']

const NOTHING_SENT = { sentCount: 0, failures: [], storageProblem: null }

export async function sendBack(context: RecoveryContext, input: Input, options: SendOptions) {
  const { connectionId, topic, records } = input
  const { signal, schemas } = options
  checkEdit(context, input)
  const source = { client: context.access.client(connectionId), schemas }
  const targets = [...new Set(records.map(({ targetTopic }) => targetTopic))]
  await checkTargets(targets, { topic, client: source.client, signal })

  const watch = await findWatch(context, input, options)
  if (watch === undefined) return toPlanChange('The plan has expired.')
  const fitter = await LetterFitter.open(input, { ...source, signal })
  const check = await checkBeforeWrite(input, watch, () => watch.readArrivals(source, signal))
  if (check.planChange !== null) return toPlanChange(check.planChange)
  watch.finish(check.skipped)
  const skippedPlaces = new Set(check.skipped.map(positionKey))
  const wanted = records.filter((record) => !skippedPlaces.has(positionKey(record)))
  if (wanted.length === 0) return { ...NOTHING_SENT, ...check }

  const outcome = ({ sent, failures }: Awaited<ReturnType<typeof sendLetters>>) => ({
    after: `${sent.length} of ${records.length} to ${targets.join(', ')}`,
    ...toBatchOutcomeFields(failures.find(({ mayBeWritten }) => mayBeWritten) ?? failures[0]),
  })
  signal.throwIfAborted()
  const { sent, withdrawn, ...result } = await runLoggedChange(
    context.access,
    { connectionId, objectName: topic, log: { action: 'Send back dead letters', outcome } },
    () =>
      context.writes.track(connectionId, targets, () =>
        sendLetters(context, { ...input, records: wanted }, { fitter, watch, signal }),
      ),
  )
  const mayHaveWritten = sent.length > 0 || result.failures.some(({ mayBeWritten }) => mayBeWritten)
  if (!mayHaveWritten) signal.throwIfAborted()

  // A cancellation does not stop this search at once, because the user must learn what the write has overtaken.
  const race = await withGracePeriod({ signal, clock: context.clock }, (lateSignal) =>
    watch.readArrivals(source, lateSignal),
  ).catch((error: unknown) => ({ arrivals: [], gaps: [describeError(error)] }))
  watch.finish(wanted)
  const sentPlaces = new Set(sent.map(positionKey))
  const arrivals = race.arrivals.filter(({ letter }) => sentPlaces.has(positionKey(letter)))
  const caveats = [
    ...check.caveats,
    ...fitter.caveats.filter(({ code }) => !CODES_SHOWN_BY_PLAN.includes(code)),
    ...describeRace(arrivals, race.gaps),
  ]
  return { ...result, ...check, skipped: [...check.skipped, ...withdrawn], sentCount: sent.length, caveats }
}

/** The result of a call that needs a new plan. */
export function toPlanChange(planChange: string) {
  return { ...NOTHING_SENT, planChange, skipped: [], caveats: [] }
}

function checkEdit({ access }: RecoveryContext, { connectionId, records, editedValue }: Input): void {
  if (editedValue === undefined) return
  if (records.length > 1) throw new AppError('invalid-input', 'Only one record can be edited at a time.')
  if (access.address(connectionId).masking !== undefined)
    throw new AppError(
      'invalid-input',
      'An edited value could contain masked text. Turn masking off and edit it again.',
    )
}

async function checkTargets(
  targets: readonly string[],
  {
    topic,
    client,
    signal,
  }: { readonly topic: string; readonly client: KafkaClient; readonly signal: AbortSignal },
): Promise<void> {
  for (const target of targets) {
    if (target === topic)
      throw new AppError('invalid-input', `${topic} is the dead letter topic itself. Choose another topic.`)
    await withAppErrors(`Sending to ${target}`, () =>
      fetchTopicMetadata(client, target, { signal, isFresh: true }),
    )
  }
}

/** Returns the search of the call's plan, or undefined if that plan has expired. A call without a plan gets a new one. */
async function findWatch(context: RecoveryContext, input: Input, { signal, schemas, watch }: SendOptions) {
  if (input.plan !== undefined) return watch
  const request = { ...input, isForSending: true, isEdited: input.editedValue !== undefined }
  return (await planSendBack(context, request, { signal, schemas })).watch
}

/** Leaves out the letters that the plan has held back, and those that a record has made outdated since the plan. */
async function checkBeforeWrite(
  { records, plan, allow = [] }: Input,
  watch: KeyWatch,
  search: () => ReturnType<KeyWatch['readArrivals']>,
) {
  const places = new Set(records.map(positionKey))
  const held = watch.leaveOutHeld(places, allow)
  const { gaps } = await search()
  const needsCheck = watch.hasStates && !allow.includes('unchecked')
  const recheck = recheckPlan(
    { changes: watch.changes, gaps, places, needsCheck },
    plan ?? DECISIONS_WITHOUT_PLAN,
  )
  return {
    ...recheck,
    skipped: [...held.map(({ partition, offset }) => ({ partition, offset })), ...recheck.skipped],
    caveats: [...describeHeld(held), ...recheck.caveats],
  }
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
