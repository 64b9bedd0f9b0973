/** `loupe faults` */
import { describeRule, FaultError, type FaultRule, parseFaultAction, parseFaultRule } from '#broker/model'
import { parseIntegerOption, UsageError } from '../../flags/options.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { type Command, type CommandGroup, changeCommand, clusterCommand, readCommand } from '../command.ts'
import { integerFlag, switchFlag, textFlag } from '../flags.ts'
import { LAB_FLAGS, labOfCall } from '../lab/lab-flags.ts'
import { type OutputCall, printObject, printRows } from '../terminal/output.ts'

const WHOLE_NUMBER = { min: 0, max: 2 ** 31 - 1 }

const list = readCommand({
  usage: 'list',
  summary: 'list the fault rules with their hit counts',
  examples: ['faults'],
  flags: LAB_FLAGS,
  run: async (call) => printRules(call, await labOfCall(call).faults.list()),
})

const add = changeCommand({
  usage: 'add',
  summary: 'add a rule; it is removed when the cluster stops',
  examples: [
    'faults add --client billing --api Produce --times 1 --lose-answer',
    'faults add --api OffsetCommit --every 10 --error NOT_COORDINATOR',
    'faults add --api Registry --for-ms 20000 --status 503',
  ],
  flags: {
    ...LAB_FLAGS,
    client: textFlag('ID', 'match a client id, or the name of an application'),
    api: textFlag('NAME', 'match an API such as Produce, or Registry'),
    topic: textFlag('NAME', 'match a topic'),
    partition: integerFlag('match a partition', WHOLE_NUMBER),
    group: textFlag('ID', 'match a group'),
    times: integerFlag('apply to the next N matching requests (default: all)', WHOLE_NUMBER),
    every: integerFlag('hit every Nth match', WHOLE_NUMBER),
    probability: textFlag('P', 'apply to each matching request with a probability from 0 to 1'),
    seed: integerFlag('the seed of --probability (default: 1)', WHOLE_NUMBER),
    'for-ms': integerFlag('remove the rule after this time', WHOLE_NUMBER),
    'lose-answer': switchFlag('process the request, then close the connection without responding'),
    disconnect: switchFlag('close the connection without processing the request'),
    error: textFlag('NAME', 'reject the request with an error that the API can return'),
    'delay-ms': integerFlag('answer this much later', WHOLE_NUMBER),
    'throttle-ms': integerFlag('throttle the client for this time', WHOLE_NUMBER),
    status: integerFlag('the HTTP status with which the registry fails', WHOLE_NUMBER),
  },
  run: async (call) => {
    const { client, api, topic, partition, group, times, every, probability, seed, error, status, ...flags } =
      call.flags
    const effects = [
      ...(['lose-answer', 'disconnect'] as const).filter((name) => flags[name]),
      ...Object.entries({
        error,
        status,
        delayMs: flags['delay-ms'],
        throttleMs: flags['throttle-ms'],
      }).flatMap(([name, value]) => (value === undefined ? [] : [{ [name]: value }])),
    ]
    if (effects.length !== 1)
      throw new UsageError(
        'Pass one of --lose-answer, --disconnect, --error, --delay-ms, --throttle-ms and --status.',
      )
    const rule = parseFlags(parseFaultRule, {
      match: { client, api, topic, partition, group },
      trigger: {
        times,
        every,
        seed,
        probability: probability && Number(probability),
        forMs: flags['for-ms'],
      },
      effect: effects[0],
    })
    const confirmation = await confirmPlan(call, {
      rows: [describeRule(rule)],
      objectName: call.connection.name,
      isRoutine: true,
    })
    if (confirmation === null) return
    const added = await labOfCall(call, confirmation).faults.add(rule)
    await printRules(call, [added])
    if (added.warning !== null) call.terminal.note(added.warning)
  },
})

export const faults: CommandGroup = {
  usage: 'faults',
  summary: 'inject failures into application requests on a local cluster',
  defaultCommand: list,
  commands: [
    list,
    add,
    clusterCommand({
      usage: 'remove <id>',
      summary: 'remove a rule, or "all" rules',
      examples: ['faults remove all'],
      flags: LAB_FLAGS,
      use: 'change',
      run: async (call) => {
        const [id = ''] = call.args
        await labOfCall(call).faults.remove(
          id === 'all' ? undefined : parseIntegerOption(id, { name: 'id', ...WHOLE_NUMBER }),
        )
      },
    }),
    actionCommand(
      {
        usage: 'rebalance <group>',
        summary: 'remove a member from its group',
        examples: ['faults rebalance billing'],
      },
      ([group]) => ({ action: 'rebalance', group }),
    ),
    actionCommand(
      {
        usage: 'redeliver <group> <records>',
        summary: 'move the offsets of a running group back in each partition',
        examples: ['faults redeliver billing 50'],
      },
      ([group, records]) => ({ action: 'redeliver', group, records: Number(records) }),
    ),
    actionCommand(
      {
        usage: 'fence <transactional-id>',
        summary: 'fence a producer, and abort its transaction',
        examples: ['faults fence billing-1'],
      },
      ([transactionalId]) => ({ action: 'fence', transactionalId }),
    ),
    actionCommand(
      {
        usage: 'move-leaders <topic>',
        summary: 'let another replica lead each partition',
        examples: ['faults move-leaders payments'],
      },
      ([topic]) => ({ action: 'move-leaders', topic }),
    ),
  ],
}

function actionCommand(
  description: Pick<Command, 'usage' | 'summary' | 'examples'>,
  toAction: (args: readonly string[]) => object,
): Command {
  return changeCommand({
    ...description,
    flags: LAB_FLAGS,
    run: async (call) => {
      const action = parseFlags(parseFaultAction, toAction(call.args))
      const confirmation = await confirmPlan(call, { rows: [action], objectName: call.connection.name })
      if (confirmation !== null)
        await printObject(call, { done: await labOfCall(call, confirmation).faults.cause(action) }, {})
    },
  })
}

function parseFlags<Value>(parse: (value: unknown) => Value, value: object): Value {
  try {
    return parse(value)
  } catch (error) {
    throw error instanceof FaultError ? new UsageError(error.message) : error
  }
}

function printRules(call: OutputCall, rules: readonly FaultRule[]): Promise<void> {
  return printRows(
    call,
    ['id', 'state', 'match', 'trigger', 'effect', 'hitCount'],
    rules.map((rule) => ({ ...rule, ...describeRule(rule) })),
  )
}
