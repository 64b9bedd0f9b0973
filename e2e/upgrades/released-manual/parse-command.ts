/** Gives a command line to the real parsers, without running it. */
import { split } from 'shlex'
import { expect, vi } from 'vitest'
import type { Command } from '../../../electron/cli/command.ts'
import { loadCommands } from '../../../electron/cli/commands.ts'
import { runCommandLine } from '../../../electron/cli/program.ts'
import { Terminal } from '../../../electron/cli/terminal/terminal.ts'
import { parseAppFlags } from '../../../electron/flags/app-flags.ts'
import { parseClusterFlags } from '../../../electron/flags/cluster-flags.ts'

export const COMMANDS: readonly Command[] = (await loadCommands()).flatMap((each) =>
  'commands' in each ? each.commands : [each],
)

const terminal = new Terminal(() => {})

/** Returns the arguments of `loupe` in a line of a shell, or null if the line does not call it. */
export function findArguments(line: string): string[] | null {
  const words = split(line.replace(/npm run cluster(?: --(?= ))?/, 'loupe cluster'))
  const start = words.findIndex(
    (word, index) => word === 'loupe' && /^(?:\||--no-install|\w+=.*|)$/.test(words[index - 1] ?? ''),
  )
  if (start < 0) return null
  const end = words.findIndex((word, index) => index > start && /^[|>&]$/.test(word))
  return words.slice(start + 1, end < 0 ? undefined : end)
}

/** Returns the command that would run, or null for one that has a parser of its own. Fails with the parser's message. */
export async function parseCommand(args: readonly string[]): Promise<Command | null> {
  const [name = 'app', ...flags] = args
  if (name === 'app') parseAppFlags(flags)
  if (name === 'cluster') parseClusterFlags(flags)
  // `loupe run` takes its own flags, and passes the others to the cluster.
  if (name === 'run')
    parseClusterFlags(flags.slice(0, [...flags, '--'].indexOf('--')).filter((flag) => flag !== '--check'))
  if (['app', 'cluster', 'run'].includes(name)) return null
  const runs = COMMANDS.map((command) => vi.spyOn(command, 'run').mockResolvedValue(0))
  const note = vi.spyOn(terminal, 'note').mockReturnValue()
  const writes = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((...values) => {
      for (const value of values) if (typeof value === 'function') value()
      return true
    }),
  )
  try {
    if ((await runCommandLine(args, terminal)) !== 0)
      expect.fail(note.mock.calls.join() || 'a subcommand is missing')
    return COMMANDS[runs.findIndex((run) => run.mock.calls.length > 0)] ?? null
  } finally {
    for (const spy of [...runs, note, ...writes]) spy.mockRestore()
  }
}
