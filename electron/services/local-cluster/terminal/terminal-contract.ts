/** What `loupe cluster` serves to the app and to commands while it runs the cluster of a project. */
import { z } from 'zod'
import { type Client, mutation, stream } from '#contract/define'
import { localCluster } from '#contract/kafka/local-cluster'

export const terminalContract = {
  localCluster,
  terminal: {
    lend: stream({
      doc: 'Stops the cluster, and sends one item when its data is unlocked. The cluster starts again when the stream ends, even if the caller has crashed.',
      input: z.object({ isReplacing: z.boolean() }),
      item: z.object({}),
    }),
    lab: mutation({
      doc: 'Calls a method of the cluster’s `ApplicationLab`. The caller applies masking and writes the activity log.',
      effect: 'cluster-change',
      input: z.object({
        part: z.enum(['clients', 'faults']),
        method: z.string(),
        args: z.array(z.unknown()),
      }),
      output: z.object({ result: z.unknown().optional() }),
    }),
  },
} as const

export type TerminalClient = Client<typeof terminalContract>
