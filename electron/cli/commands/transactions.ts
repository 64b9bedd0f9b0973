/** `loupe transactions` */

import { explainCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { printObject, printRows } from '../terminal/output.ts'

export const transactions: CommandGroup = {
  usage: 'transactions',
  summary: 'list transactions, and abort hanging ones',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the transactional ids, and the partitions with an open transaction',
      examples: ['transactions list'],
      flags: {},
      run: async (call) => {
        const overview = await call.client.transactions.overview(
          { connectionId: call.connectionId },
          call.options,
        )
        const open = overview.producers.filter(({ openSinceOffset }) => openSinceOffset !== null)
        await printObject(
          call,
          { hangingCount: overview.hangingCount },
          {
            transactions: overview.transactions.map(
              ({ transactionalId, state, producerId, isOverdue, partitions }) => ({
                transactionalId,
                state,
                producerId,
                isOverdue,
                partitions: partitions.map(({ topic, partition }) => `${topic}-${partition}`),
              }),
            ),
            open: open.map(({ topic, partition, producerId, openSinceOffset, isHanging }) => ({
              topic,
              partition,
              producerId,
              openSinceOffset,
              isHanging,
            })),
          },
        )
      },
    }),
    changeCommand({
      usage: 'abort <topic> <partition> <producer-id>',
      summary: 'abort a hanging transaction, which blocks read_committed consumers',
      examples: ['transactions abort orders 3 1007'],
      flags: {},
      run: async (call) => {
        const { client, connectionId, terminal } = call
        const { producers, caveats } = await client.transactions.overview({ connectionId }, call.options)
        const found = producers.find(
          (each) =>
            each.isHanging && [each.topic, each.partition, each.producerId].join() === call.args.join(),
        )
        if (found === undefined)
          throw new AppError(
            'not-found',
            caveats.length === 0
              ? 'This producer has no hanging transaction in this partition. See loupe transactions list.'
              : `Loupe sees no hanging transaction of this producer there. ${explainCaveats(caveats, 'topics', 'transactions')}`,
          )
        const { topic, partition, producerId, openSinceOffset } = found
        const confirmation = await confirmPlan(call, {
          rows: [{ action: 'Abort transaction', topic, partition, producerId, openSinceOffset }],
          notes: ['This cannot be undone.'],
          objectName: `${topic}-${partition}`,
        })
        if (confirmation === null) return
        await terminal.withoutInterruption(() =>
          client.transactions.abort({ connectionId, topic, partition, producerId, confirmation }),
        )
        await printRows(call, ['topic', 'partition', 'result'], [{ topic, partition, result: 'done' }])
      },
    }),
  ],
}
