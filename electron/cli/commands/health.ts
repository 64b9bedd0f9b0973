/** `loupe health` */

import { UsageError } from '../../flags/options.ts'
import { readCommand } from '../command.ts'
import { textFlag } from '../flags.ts'
import { checkHealth } from '../read-cluster.ts'
import { printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

export const health = readCommand({
  usage: 'health',
  summary: 'list what needs attention; the exit code is 1 if something is broken or cannot be checked',
  examples: ['health', 'health --connection Staging --format json'],
  flags: {
    'connect-url': textFlag('URL', 'the Kafka Connect cluster to check with --bootstrap or --command-config'),
  },
  run: async (call) => {
    if (
      call.flags['connect-url'] !== undefined &&
      !['bootstrap', 'command-config', 'strimzi'].some((name) => Reflect.get(call.flags, name))
    )
      throw new UsageError('--connect-url requires --bootstrap or --command-config.')
    const { problems, isComplete } = await checkHealth(call)
    if (call.flags.format === 'table') call.terminal.markReported(problems.map(({ reason }) => reason))
    if (problems.length === 0)
      call.terminal.note(isComplete ? 'Nothing needs attention.' : 'No problem was found so far.')
    if (problems.length > 0 || call.flags.format !== 'table')
      await printRows(call, ['level', 'problem', 'reason'], problems)
    if (call.flags['connect-url'] !== undefined)
      call.terminal.note('With --connect-url, persistent queries are not checked.')
    return problems.every(({ level }) => level === 'notice') ? 0 : EXIT_CODES.failed
  },
})
