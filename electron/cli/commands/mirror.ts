/** `loupe mirror` */
import { MIRROR_ALLOWANCE_LABELS, MIRROR_ALLOWANCES } from '#broker/model'
import { refusal } from '#contract/errors'
import { approveService, SERVICE_FLAGS } from '../changes/approve-service.ts'
import { plainCommand } from '../command.ts'
import { allowFlag, FORMAT_FLAGS, listFlag, switchFlag } from '../flags.ts'
import { printRows } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'

export const mirror = plainCommand({
  usage: 'mirror <mm2.properties>',
  summary: 'mirror topics and groups between clusters; the file is a MirrorMaker 2 properties file',
  examples: [
    'mirror mm2.properties --dry-run',
    'mirror mm2.properties',
    'mirror mm2.properties --clusters west',
  ],
  flags: {
    'dry-run': switchFlag('check the file and the clusters, and list the topics that would be copied'),
    clusters: listFlag('ALIAS', 'run only the flows to this cluster'),
    allow: allowFlag(MIRROR_ALLOWANCES),
    ...FORMAT_FLAGS,
    ...SERVICE_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal } = call
    const text = await readUserFile(call.args[0] ?? '', terminal)
    // Imported here, because it loads the Kafka client.
    const { runMirror } = await import('#broker/launch/run-mirror')
    const { MirrorRefusal } = await import('#broker/ecosystem/connect/index')
    const copies = await runMirror(text, {
      targets: flags.clusters.flatMap((list) => list.split(',')),
      allow: flags.allow,
      isDryRun: flags['dry-run'],
      approveWrites: async (writes) => {
        await approveService(call, writes)
        terminal.allowSlowStop()
      },
      signal: terminal.signal,
      report: (line) => terminal.note(line),
    }).catch((error: unknown) => {
      if (!(error instanceof MirrorRefusal)) throw error
      throw refusal(
        error.message,
        error.allowances.map((value) => ({ label: MIRROR_ALLOWANCE_LABELS[value], option: 'allow', value })),
      )
    })
    if (flags['dry-run']) await printRows(call, ['flow', 'topic', 'remoteTopic'], copies)
  },
})
