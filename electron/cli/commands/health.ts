/** `loupe health` */
import { readCommand } from '../command.ts'
import { printRows } from '../output.ts'
import { checkHealth } from '../read-cluster.ts'
import { EXIT_CODES } from '../terminal.ts'

export const health = readCommand({
  usage: 'health',
  summary: 'list what needs attention; exit code 1 if something is broken or cannot be checked',
  examples: ['health', 'health --connection Staging --format json'],
  flags: {},
  run: async (call) => {
    const { problems, notes } = await checkHealth(call)
    if (problems.length === 0) call.terminal.note('Nothing needs attention.')
    if (problems.length > 0 || call.flags.format !== 'table')
      await printRows(call, ['level', 'problem', 'reason'], problems)
    for (const note of notes) call.terminal.note(note)
    return problems.every(({ level }) => level === 'notice') ? 0 : EXIT_CODES.failed
  },
})
