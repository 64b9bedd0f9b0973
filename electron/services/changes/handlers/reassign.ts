/** Starts a run of the balancer. It has no undo, because the run has its own roll back. */

import { MIB } from '#broker/base'
import type { ClusterChange } from '#contract/kafka/changes'
import { bytesToCopy } from '#logic/changes/reassignment'
import { APPLIED, type ChangeHandler, notApplied, notSent } from '../../../engines/change/index.ts'
import { formatKafkaCommand } from '../../../engines/cluster/index.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

export const reassign: ChangeHandler<Extract<ClusterChange, { type: 'reassign' }>> = {
  targetOf: () => 'reassign',
  describe: (changes, context) =>
    Promise.all(
      changes.map(async (change) => {
        const { title, moves, pace } = change
        const result = await resultOrErrorMessage(
          'Checking the moves',
          context.runner('balancer').check(change, context),
          context.signal,
        )
        return {
          action: 'Start reassignment',
          objectName: title,
          property: 'partitions to move',
          before: null,
          after: String(moves.length),
          consequence: `Copies ${Math.ceil(bytesToCopy(moves) / MIB)} MiB in throttled waves. Follow it, or roll it back, in the balancer.`,
          isPermanent: false,
          command: formatKafkaCommand(context.address, [
            'kafka-reassign-partitions.sh',
            '--execute',
            '--reassignment-json-file',
            'reassignment.json',
            '--throttle',
            String(pace.bytesPerSecond),
          ]),
          undo: null,
          problem: typeof result === 'string' ? result : null,
        }
      }),
    ),
  // The start only reads the cluster. The run sends the requests, and has its own stored state.
  apply: async (change, context) => {
    const whenStarted = context
      .runner('balancer')
      .start(change, context)
      .then(
        () => APPLIED,
        (error: unknown) => (context.signal.aborted ? notSent(context.signal) : Promise.reject(error)),
      )
    const result = await resultOrErrorMessage('The change', whenStarted, context.signal)
    return typeof result === 'string' ? notApplied(result) : result
  },
  readBack: async () => 'unclear',
}
