/** `loupe brokers` */
import { ELECTION_CONFIRMATION_TEXT } from '#contract/kafka/brokers'
import { UsageError } from '../../flags/options.ts'
import { applyChanges, confirmPlan } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { listFlag, pairsFlag, switchFlag } from '../flags.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'

export const brokers: CommandGroup = {
  usage: 'brokers',
  summary: 'list the brokers, read and change their configs, and elect leaders',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the brokers with their replicas and disks',
      examples: ['brokers list'],
      flags: {},
      run: async (call) => {
        const { brokers: rows } = await call.client.brokers.summary(
          { connectionId: call.connectionId },
          call.options,
        )
        await printRows(
          call,
          [
            'id',
            'host',
            'port',
            'rack',
            'isFenced',
            'partitionCount',
            'leaderCount',
            'outOfSyncCount',
            'sizeBytes',
          ],
          rows,
        )
      },
    }),
    readCommand({
      usage: 'configs <broker>',
      summary: 'show the non-default configs of a broker',
      examples: ['brokers configs 1 --all'],
      flags: { all: switchFlag('include the defaults') },
      run: async (call) => {
        const configs = await call.client.brokers.configs(
          { connectionId: call.connectionId, brokerId: parseBrokerId(call.args[0]) },
          call.options,
        )
        await printRows(
          call,
          ['name', 'value', 'source', 'isReadOnly', 'isSensitive'],
          configs.filter(({ source }) => call.flags.all || source !== 'default'),
        )
      },
    }),
    changeCommand({
      usage: 'alter <broker>',
      summary: 'change the configs of a broker, or with "default", of all brokers',
      examples: ['brokers alter default --config log.retention.ms=86400000 --dry-run'],
      flags: {
        config: pairsFlag('set a config'),
        'delete-config': listFlag('NAME', 'reset a config to its default'),
      },
      run: (call) => {
        const brokerId = call.args[0] === 'default' ? null : parseBrokerId(call.args[0])
        const pairs = [
          ...call.flags['delete-config'].map((name) => [name, null] as const),
          ...call.flags.config,
        ]
        if (pairs.length === 0) throw new UsageError('Pass --config or --delete-config.')
        return applyChanges(
          call,
          pairs.map(([config, value]) => ({ type: 'brokerConfig', brokerId, config, value })),
        )
      },
    }),
    changeCommand({
      usage: 'elect-leaders',
      summary: 'make the preferred replica of each partition its leader',
      examples: ['brokers elect-leaders'],
      flags: {},
      run: async (call) => {
        const { client, connectionId, terminal } = call
        const confirmation = await confirmPlan(call, {
          rows: [{ action: 'Elect the preferred leaders', object: 'all partitions' }],
          objectName: ELECTION_CONFIRMATION_TEXT,
        })
        if (confirmation === null) return 0
        const { electedCount, failed } = await terminal.withoutInterruption(() =>
          client.brokers.electPreferred({ connectionId, confirmation }),
        )
        await printObject(call, { electedCount }, {})
        return reportFailures(
          call,
          failed.map(({ topic, partition, error }) => `${topic}-${partition}: ${error}`),
        )
      },
    }),
  ],
}

function parseBrokerId(text = ''): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new UsageError(`"${text}" is not a broker id.`)
}
