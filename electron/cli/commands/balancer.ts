/** `loupe balancer` */

import { setTimeout as sleep } from 'node:timers/promises'
import type { z } from 'zod'
import { countOf, MIB } from '#broker/base'
import { AppError } from '#contract/errors'
import {
  BalanceRequest,
  type BalanceRun,
  type BrokerLoad,
  FORCE_CANCEL_EFFECT,
  MAX_WAVE_REPLICAS,
  type Pace,
} from '#contract/kafka/balancer'
import {
  bytesToCopy,
  DEFAULT_PACE,
  estimateMs,
  formatBrokerSize,
  readReassignmentFile,
  toReassignChange,
  writeReassignmentFile,
} from '#logic/changes/reassignment'
import { parseIntegerOption, UsageError } from '../../flags/options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { integerFlag, listFlag, switchFlag } from '../flags.ts'
import { printObject, printRows } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const INTERRUPTED_ADVICE =
  'The current wave continues and remains throttled. Run `loupe balancer resume` or `loupe balancer cancel`.'
const POLL_MS = 500

const PACE_FLAGS = {
  throttle: integerFlag('MiB/s for each broker (default: 50)', {
    min: 1,
    max: 1_000_000,
    placeholder: 'MIB',
  }),
  wave: integerFlag('the number of replicas to copy at the same time (default: 30)', {
    min: 1,
    max: MAX_WAVE_REPLICAS,
  }),
}
const PLAN_FLAGS = {
  ...PACE_FLAGS,
  'ignore-racks': switchFlag('allow a partition to end up in fewer racks'),
  'disk-limit': integerFlag('the maximum disk usage, in percent (default: 85)', {
    min: 1,
    max: 100,
    placeholder: 'PERCENT',
  }),
  export: switchFlag('print the plan as JSON for kafka-reassign-partitions, without changing anything'),
}
const SCOPE_FLAGS = {
  topic: listFlag('NAME', 'move only this topic'),
  onto: listFlag('ID', 'move replicas only to this broker'),
}

const toNumber = (name: string, text = '') => parseIntegerOption(text, { name, min: 0, max: 2 ** 31 - 1 })
const toIds = (texts: readonly string[]) =>
  texts.flatMap((text) => text.split(',')).map((text) => toNumber('broker', text.trim()))
const scopeOf = ({ flags }: ChangeCall<typeof SCOPE_FLAGS>) => ({
  topics: [...flags.topic],
  ontoBrokerIds: toIds(flags.onto),
})

function paceOf({ flags }: ChangeCall<typeof PACE_FLAGS>, base: Pace): Pace {
  return {
    bytesPerSecond: flags.throttle === undefined ? base.bytesPerSecond : flags.throttle * MIB,
    waveReplicaCount: flags.wave ?? base.waveReplicaCount,
  }
}

async function planAndRun(
  call: ChangeCall<typeof PLAN_FLAGS>,
  input: z.input<typeof BalanceRequest>,
): Promise<number | void> {
  const { client, connectionId, connection, flags, terminal, options } = call
  const { data: request, error } = BalanceRequest.safeParse({
    ...input,
    ignoresRacks: flags['ignore-racks'],
    diskLimitPercent: flags['disk-limit'],
  })
  if (error !== undefined)
    throw new UsageError(`${error.issues[0]?.path.at(-1)?.toString()}: ${error.issues[0]?.message}`)
  const { moves, brokers, goals, problems, caveats } = await client.balancer.plan(
    { connectionId, request },
    options,
  )
  if (problems.length > 0) throw new AppError('invalid-input', `${problems.join(' ')} Nothing was changed.`)
  const missed = goals
    .filter(({ isMet }) => !isMet)
    .map(({ name, text }) => `Not reached: ${name} (${text}).`)
  if (moves.length === 0) return terminal.note(['Nothing needs to move.', ...missed].join(' '))
  if (flags.export) return terminal.print(writeReassignmentFile(moves, 'to'))
  const pace = paceOf(call, DEFAULT_PACE)
  const confirmation = await confirmPlan(call, {
    rows: moves.map(({ topic, partition, from, to, sizeBytes, reason }) => ({
      topic,
      partition,
      from: from.join(),
      to: to.join(),
      sizeBytes,
      reason,
    })),
    notes: [
      ...brokers.map(describeLoad),
      ...missed,
      `${countOf(moves.length, 'partition')}, ${toMib(bytesToCopy(moves))} MiB to copy, about ${Math.ceil(estimateMs(moves, pace) / 1_000)} s at ${toMib(pace.bytesPerSecond)} MiB/s.`,
    ],
    caveats,
    objectName: connection.name,
  })
  if (confirmation === null) return
  const change = toReassignChange(request, moves, pace)
  const [result] = await client.changes.apply({ connectionId, changes: [{ change }], confirmation })
  if (typeof result?.error === 'string') throw new AppError('invalid-input', result.error)
  return follow(call)
}

/**
 * Shows the progress until the run has ended or paused. The exit code is 1 if a move was skipped, if a drained broker is
 * not empty, or if somebody else stopped the run, because a script may stop a broker after it has drained it.
 */
async function follow(
  { client, connectionId, terminal, backend }: ClusterCall,
  wantedState = 'done',
): Promise<number> {
  const advice = backend.isApp ? 'The run continues in the app.' : INTERRUPTED_ADVICE
  terminal.signal.addEventListener('abort', () => terminal.note(advice), { once: true })
  for (
    let lastMessage: string | null = null;
    ;
    await sleep(POLL_MS, undefined, { signal: terminal.signal })
  ) {
    // The run itself waits for a cluster that fails, and so does this.
    const status = await client.balancer.status({ connectionId }).catch((error: unknown) => {
      if (error instanceof AppError && ['not-connected', 'timeout', 'broker-error'].includes(error.code))
        return null
      throw error
    })
    if (status === null) continue
    if (status.run === null) throw new AppError('not-found', 'The run was removed.')
    const { state, message, finishedCount, moveCount, copiedBytes, totalBytes, skipped, skippedCount } =
      status.run
    if (message !== null && message !== lastMessage) terminal.note(message)
    lastMessage = message
    terminal.progress(
      `${finishedCount} of ${moveCount} partitions, ${toMib(copiedBytes)} of ${toMib(totalBytes)} MiB`,
    )
    if (state === 'running' || state === 'pausing' || state === 'cancelling') continue
    for (const reason of skipped) terminal.note(`Skipped: ${reason}`)
    terminal.note(
      `The run is ${state}: ${finishedCount - skippedCount} of ${moveCount} partitions are reassigned.`,
    )
    const isAsWanted = state === 'done' ? message === null : state === wantedState
    return isAsWanted && skippedCount === 0 ? 0 : EXIT_CODES.failed
  }
}

function describeLoad(load: BrokerLoad): string {
  const { id, before, after } = load
  const sizes = [before, after].map(({ sizeBytes }) =>
    formatBrokerSize(load, sizeBytes, (bytes) => `${toMib(bytes)} MiB`),
  )
  return `Broker ${id}: ${before.replicaCount} → ${after.replicaCount} replicas, ${before.leaderCount} → ${after.leaderCount} leaders, ${sizes.join(' → ')}.`
}

function toMib(bytes: number): number {
  return Math.round((10 * bytes) / MIB) / 10
}

function describeRollback({ moveCount, finishedCount, skippedCount }: BalanceRun): string {
  return `The run has reassigned ${finishedCount - skippedCount} of ${countOf(moveCount, 'partition')}; they move back. A rollback is itself a run, so rolling back a rollback repeats the original moves.`
}

function controlCommand(usage: string, action: 'pause' | 'resume' | 'cancel' | 'rollBack', summary: string) {
  return changeCommand({
    usage,
    summary,
    examples: [`balancer ${usage} --yes`],
    flags: PACE_FLAGS,
    run: async (call) => {
      const { client, connectionId, connection, options } = call
      const { run } = await client.balancer.status({ connectionId }, options)
      if (run === null) throw new AppError('not-found', 'The balancer has no run on this cluster.')
      const confirmation = await confirmPlan(call, {
        rows: [{ action: usage, run: run.title, state: run.state }],
        notes: [
          ...(action === 'cancel' && run.stopsFor !== null ? [FORCE_CANCEL_EFFECT] : []),
          ...(action === 'rollBack' ? [describeRollback(run)] : []),
        ],
        objectName: connection.name,
      })
      if (confirmation === null) return 0
      await client.balancer.control({ connectionId, action, pace: paceOf(call, run.pace), confirmation })
      return follow(call, { pause: 'paused', cancel: 'cancelled', resume: 'done', rollBack: 'done' }[action])
    },
  })
}

export const balancer: CommandGroup = {
  usage: 'balancer',
  summary: 'move replicas: balance, drain a broker, change a replication factor',
  commands: [
    changeCommand({
      usage: 'balance',
      summary: 'even out replicas, bytes and leaders; with --onto, fill a new broker',
      examples: ['balancer balance --dry-run', 'balancer balance --onto 4 --throttle 100'],
      flags: {
        ...PLAN_FLAGS,
        ...SCOPE_FLAGS,
        tolerance: integerFlag('the deviation from the average that still counts as balanced (default: 5)', {
          min: 1,
          max: 50,
          placeholder: 'PERCENT',
        }),
      },
      run: (call) =>
        planAndRun(call, {
          task: { type: 'balance' },
          ...scopeOf(call),
          tolerancePercent: call.flags.tolerance,
        }),
    }),
    changeCommand({
      usage: 'drain <brokers...>',
      summary: 'move all replicas away from brokers',
      examples: ['balancer drain 3', 'balancer drain 3 --onto 7'],
      flags: { ...PLAN_FLAGS, ...SCOPE_FLAGS },
      run: (call) =>
        planAndRun(call, { task: { type: 'drain', brokerIds: toIds(call.args) }, ...scopeOf(call) }),
    }),
    changeCommand({
      usage: 'replication-factor <count> <topics...>',
      summary: 'change the replication factor of topics',
      examples: ['balancer replication-factor 3 orders payments'],
      flags: PLAN_FLAGS,
      run: (call) =>
        planAndRun(call, {
          task: { type: 'replicationFactor', count: toNumber('count', call.args[0]) },
          topics: call.args.slice(1),
        }),
    }),
    changeCommand({
      usage: 'move <topic> <partition> <brokers...>',
      summary: 'assign these replicas to a partition; the first replica is the preferred leader',
      examples: ['balancer move orders 0 4,2,3'],
      flags: PLAN_FLAGS,
      run: (call) => {
        const [topic = '', partition, ...brokers] = call.args
        return planAndRun(call, {
          task: {
            type: 'assign',
            assignments: [{ topic, partition: toNumber('partition', partition), replicas: toIds(brokers) }],
          },
        })
      },
    }),
    changeCommand({
      usage: 'execute <file>',
      summary: 'run a file of kafka-reassign-partitions',
      examples: ['balancer execute reassignment.json'],
      flags: PLAN_FLAGS,
      run: async (call) =>
        planAndRun(call, {
          task: {
            type: 'assign',
            assignments: readReassignmentFile(await readUserFile(call.args[0] ?? '', call.terminal)),
          },
        }),
    }),
    readCommand({
      usage: 'status',
      summary: 'show the last run, and reassignments started by other tools',
      examples: ['balancer status'],
      flags: {},
      run: async (call) => {
        const { run, others } = await call.client.balancer.status(
          { connectionId: call.connectionId },
          call.options,
        )
        const toRow = ({ topic, partition, from, to }: (typeof others)[number]) => ({
          topic,
          partition,
          from: from.join(),
          to: to.join(),
        })
        const {
          title = null,
          state = 'none',
          message = null,
          finishedCount = 0,
          skippedCount = 0,
          moveCount = 0,
          copiedBytes = 0,
          totalBytes = 0,
          wave = [],
        } = run ?? {}
        const reassignments = [
          ...wave.map((move) => ({ ...toRow(move), startedBy: 'Loupe' })),
          ...others.map((move) => ({ ...toRow(move), startedBy: 'another tool' })),
        ]
        await printObject(
          call,
          { title, state, message, finishedCount, moveCount, copiedBytes, totalBytes },
          { reassignments },
        )
        if (skippedCount > 0)
          call.terminal.note(`The finished moves include ${countOf(skippedCount, 'skipped move')}.`)
        if (state === 'interrupted') call.terminal.note(INTERRUPTED_ADVICE)
      },
    }),
    controlCommand('pause', 'pause', 'stop after the current wave'),
    controlCommand('resume', 'resume', 'continue a run, or change its throttle'),
    controlCommand('cancel', 'cancel', 'stop the current wave; completed moves are kept'),
    controlCommand('rollback', 'rollBack', 'move all partitions of the last run back'),
    readCommand({
      usage: 'check-stop <broker>',
      summary:
        'list the partitions that would go offline or reject writes if the broker stopped; exits with 1 if there are any',
      examples: ['balancer check-stop 2'],
      flags: {},
      run: async (call) => {
        const brokerId = toNumber('broker', call.args[0])
        const items = await call.client.balancer.checkStop(
          { connectionId: call.connectionId, brokerId },
          call.options,
        )
        const rows = items.map((item) => ({
          ...item,
          inSyncReplicas: item.inSyncReplicas.join(),
          effect: item.isOffline ? 'offline' : 'below min.insync.replicas',
        }))
        await printRows(call, ['topic', 'partition', 'effect', 'inSyncReplicas', 'minInSyncCount'], rows)
        call.terminal.note(`It is ${rows.length === 0 ? '' : 'not '}safe to stop broker ${brokerId}.`)
        return rows.length === 0 ? 0 : EXIT_CODES.failed
      },
    }),
  ],
}
