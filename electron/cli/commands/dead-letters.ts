/** `loupe dead-letters` */

import { countOf } from '#broker/base'
import { advice, type Caveat, incomplete, mergeCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { PREVIEW_CHARACTERS, type ScanRange } from '#contract/kafka/messages'
import { type DeadLetter, MAX_SEND_BACK_RECORDS, type NewerRecordChoices } from '#contract/kafka/recovery'
import { PartitionerChoice } from '#contract/types/write-plan'
import { describeSearch } from '#logic/records/describe-search'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { confirmPlan, formatPlan } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { ALLOW_FLAG, choiceFlag, listFlag, switchFlag, textFlag } from '../flags.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'

type Page = Awaited<ReturnType<ClusterCall['client']['recovery']['deadLetters']>>

const MAX_LETTERS = 100_000
const SELECTION_FLAGS = {
  cause: textFlag('TEXT', 'only dead letters whose cause or message contains this text'),
  record: listFlag('PARTITION:OFFSET', 'only this letter'),
}

const SEND_FLAGS = {
  ...SELECTION_FLAGS,
  to: textFlag('TOPIC', 'send to this topic instead'),
  again: switchFlag('include dead letters that have already been sent back'),
  'skip-outdated': switchFlag(
    'skip change events and compacted records whose key has a newer record (the default)',
  ),
  'only-newest': switchFlag('skip every dead letter whose key has a newer record, including ordinary events'),
  'keep-timestamps': switchFlag('keep the timestamps of the dead letters, if the target keeps such records'),
  partitioner: choiceFlag(
    "how to place keys; auto follows the target's producers",
    PartitionerChoice.options,
    'auto',
  ),
  allow: ALLOW_FLAG,
}

type SendCall = ChangeCall<typeof SEND_FLAGS>
type Request = Parameters<ClusterCall['client']['recovery']['planSendBack']>[0]

export const deadLetters: CommandGroup = {
  usage: 'dead-letters',
  summary: 'list dead letters, and send them back',
  commands: [
    readCommand({
      usage: 'list <topic>',
      summary: 'list the dead letters of a topic with their causes, newest first',
      examples: ['dead-letters list orders-dlt'],
      flags: SELECTION_FLAGS,
      run: async (call) => {
        const { letters, caveats } = await readLetters(call)
        await printRows(
          call,
          ['partition', 'offset', 'key', 'originalTopic', 'cause', 'message', 'sentTo'],
          letters.map((letter) => ({
            ...letter,
            key: letter.key.kind === 'null' ? null : letter.key.text,
            sentTo: letter.sent?.topic ?? null,
          })),
        )
        call.terminal.report(caveats)
      },
    }),
    changeCommand({
      usage: 'send-back <topic>',
      summary: 'produce dead letters to their original topics, once per dead letter',
      examples: ['dead-letters send-back orders-dlt --cause Timeout --dry-run'],
      flags: SEND_FLAGS,
      run: async (call) => {
        const { connectionId, flags, terminal } = call
        const [topic = ''] = call.args
        const { letters, caveats } = await readLetters(call)
        const waiting = letters
          .filter(({ sent }) => sent === null || flags.again)
          .toReversed()
          .map(({ partition, offset, originalTopic }) => {
            const targetTopic = flags.to ?? originalTopic
            if (targetTopic !== null) return { partition, offset, targetTopic }
            throw new AppError(
              'invalid-input',
              `The dead letter ${partition}:${offset} does not identify its original topic. Pass --to.`,
            )
          })
        const topicId = letters[0]?.topicId ?? null
        const source = {
          connectionId,
          topic,
          topicId,
          headerNames: null,
          allow: flags.allow,
          partitioner: flags.partitioner,
        }
        if (letters.length > waiting.length)
          terminal.note(
            `Left out, because they were already sent back: ${letters.length - waiting.length}. Use --again to include them.`,
          )
        let records = waiting
        let sentCount = 0
        const failures: string[] = []
        for (let isFirstPlan = true; records.length > 0; isFirstPlan = false) {
          const { id = '', kept, uncheckedCount, ...plan } = await planSend(call, { ...source, records })
          if (uncheckedCount > 0)
            failures.push(
              `Not sent, because Loupe cannot rule out a newer state of their key: ${uncheckedCount}. Use --allow unchecked to send them.`,
            )
          if (!isFirstPlan && !isAsked(call)) {
            terminal.printToStderr(`The plan is now:\n${await formatPlan(plan)}`)
            terminal.report(plan.caveats)
            failures.push(`Not sent, because the plan has changed: ${records.length}. Run the command again.`)
            break
          }
          if (kept.length === 0) {
            terminal.report(plan.caveats)
            break
          }
          const confirmation = await confirmPlan(call, {
            rows: plan.rows,
            caveats: [...caveats, ...plan.caveats],
            notes: describeTombstones(kept, letters),
            objectName: topic,
          })
          if (confirmation === null) return 0
          const choices = { id, ...chooseForNewerRecords(call, isFirstPlan) }
          const result = await sendLetters(call, { ...source, records: kept, plan: choices, confirmation })
          sentCount += result.sentCount
          failures.push(...result.problems)
          records = result.unsent
        }
        await printObject(call, { sentCount }, {})
        terminal.report(caveats)
        return reportFailures(call, failures)
      },
    }),
  ],
}

/** Returns the plan, and the letters that the flags keep. */
async function planSend({ client, flags, terminal, options }: SendCall, request: Request) {
  const leavesOut = [
    ...(sendsOutdated(flags) ? [] : (['outdated'] as const)),
    ...(flags['only-newest'] ? (['followed'] as const) : []),
  ]
  const plan = await client.recovery.planSendBack({ ...request, leavesOut, isForSending: true }, options)
  const leftOut = new Set(leavesOut.flatMap((kind) => plan[kind].map(placeOf)))
  const unchecked = new Set(
    plan.held
      .filter(({ allowance }) => allowance === 'unchecked' && !flags.allow.includes(allowance))
      .map(placeOf)
      .filter((place) => !leftOut.has(place)),
  )
  const sent = new Set(flags.again ? [] : plan.sentBefore?.map(placeOf))
  const kept = request.records.filter(
    (record) => ![leftOut, unchecked, sent].some((places) => places.has(placeOf(record))),
  )
  const rows = [...Map.groupBy(kept, ({ targetTopic }) => targetTopic)].map(([target, { length }]) => ({
    action: 'Send back',
    target,
    letters: length,
  }))
  if (leftOut.size > 0) terminal.note(`Left out, because their key has a newer record: ${leftOut.size}.`)
  const hints = [
    plan.outdated.length > 0 &&
      !sendsOutdated(flags) &&
      'Use --allow outdated to send the outdated dead letters too.',
    plan.followed.length > 0 &&
      !flags['only-newest'] &&
      'Use --only-newest to skip every dead letter whose key has a newer record.',
    plan.search !== null && describeSearch(plan.search, (timeMs) => new Date(timeMs).toISOString()),
  ].flatMap((hint) => (hint === false ? [] : advice(hint)))
  return { id: plan.id, kept, uncheckedCount: unchecked.size, rows, caveats: [...plan.caveats, ...hints] }
}

function sendsOutdated(flags: SendCall['flags']): boolean {
  return flags.allow.includes('outdated') && !flags['skip-outdated'] && !flags['only-newest']
}

function describeTombstones(records: Request['records'], letters: readonly DeadLetter[]): string[] {
  const places = new Set(records.map(placeOf))
  const { length } = letters.filter(
    (letter) => letter.value.kind === 'null' && letter.key.kind !== 'null' && places.has(placeOf(letter)),
  )
  return length === 0 ? [] : [`Tombstones, which delete their key: ${length}.`]
}

/** True if a person reads the plan and confirms it. */
function isAsked({ flags, terminal, connection }: SendCall): boolean {
  return terminal.canAsk && flags.confirm === undefined && (!flags.yes || connection.guard === 'typed')
}

/** The keys of a busy topic get newer events all the time, so these stop only the first plan that a person has read. */
function chooseForNewerRecords(call: SendCall, isFirstPlan: boolean): NewerRecordChoices {
  if (call.flags['only-newest']) return { outdated: 'skip', followed: 'skip' }
  return {
    outdated: sendsOutdated(call.flags) ? 'stop' : 'skip',
    followed: isFirstPlan && isAsked(call) ? 'stop' : 'send',
  }
}

/** Sends the letters in calls of limited size. `unsent` are those that need a new plan. */
async function sendLetters(
  { client, flags, terminal }: SendCall,
  input: Omit<Parameters<SendCall['client']['recovery']['sendBack']>[0], 'keepsTimestamps'>,
) {
  const { records } = input
  const problems: string[] = []
  let sentCount = 0
  for (let start = 0; start < records.length && !terminal.signal.aborted; start += MAX_SEND_BACK_RECORDS) {
    const result = await terminal.withoutInterruption(() =>
      client.recovery.sendBack({
        ...input,
        records: records.slice(start, start + MAX_SEND_BACK_RECORDS),
        keepsTimestamps: flags['keep-timestamps'],
      }),
    )
    if (result.planChange !== null) {
      const written =
        sentCount === 0 ? 'Nothing was written' : `Loupe stopped after ${countOf(sentCount, 'letter')}`
      terminal.note(`${result.planChange} ${written}.`)
      return { sentCount, problems, unsent: records.slice(start) }
    }
    sentCount += result.sentCount
    terminal.report(result.caveats)
    problems.push(...result.failures.map((failure) => `${placeOf(failure)}: ${failure.message}`))
    if (result.storageProblem !== null) problems.push(result.storageProblem)
  }
  return { sentCount, problems, unsent: [] }
}

function placeOf({ partition, offset }: Pick<DeadLetter, 'partition' | 'offset'>): string {
  return `${partition}:${offset}`
}

async function readLetters({
  client,
  terminal,
  connectionId,
  options,
  args: [topic = ''],
  flags,
}: ClusterCall<typeof SELECTION_FLAGS>) {
  const letters: DeadLetter[] = []

  const caveats: Caveat[] = []
  let ranges: ScanRange[] | undefined
  let topicId: string | null = null
  let readCount = 0
  do {
    terminal.progress(`${countOf(readCount, 'letter')} read`)
    const page: Page = await client.recovery.deadLetters(
      { connectionId, topic, headerNames: null, ranges, topicId, hasLongMessages: flags.cause !== undefined },
      options,
    )
    for (const letter of page.letters) {
      if (flags.record.length > 0 && !flags.record.includes(placeOf(letter))) continue
      if ([letter.cause, letter.message].join(' ').includes(flags.cause ?? '')) letters.push(letter)
      else if ((letter.message?.length ?? 0) >= PREVIEW_CHARACTERS)
        caveats.push(
          incomplete(
            'limited',
            `--cause searched only the first ${countOf(PREVIEW_CHARACTERS, 'character')} of longer messages.`,
          ),
        )
    }

    caveats.push(...page.caveats)
    ranges = page.rest
    topicId = page.letters[0]?.topicId ?? null
    readCount += page.letters.length
    if (page.letters.length === 0) break
  } while (ranges.length > 0 && readCount < MAX_LETTERS)
  terminal.progress('')
  if (ranges.length > 0)
    caveats.push(incomplete('limited', `Only the newest ${countOf(readCount, 'letter')} were read.`))
  const missing = flags.record.find((place) => !letters.some((letter) => placeOf(letter) === place))
  if (missing !== undefined) throw new AppError('not-found', `${topic} has no such letter at ${missing}.`)
  return { letters, caveats: mergeCaveats(caveats) }
}
