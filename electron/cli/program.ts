/** Parses the command line, runs the command, and turns its error into one line and an exit code. */
import { CommanderError, Command as Parser } from 'commander'
import { describeError } from '#broker/base'
import { AppError, type AppErrorCode, listChoices } from '#contract/errors'
import { formatUsageError, UsageError } from '../flags/options.ts'
import { addFlags, splitParserError } from '../flags/parse-flags.ts'
import { readVersion } from '../platform/version.ts'
import type { Command, CommandGroup } from './command.ts'
import { loadCommands } from './commands.ts'
import { complete } from './completion.ts'
import { CONNECTION_FLAGS, DATA_DIRECTORY_FLAGS, FORMAT_FLAGS } from './flags.ts'
import { formatChoices } from './terminal/format-choices.ts'
import { EXIT_CODES, Terminal } from './terminal/terminal.ts'

const HELP_FOOTER = `
Without a command, loupe opens the app. Commands use the local cluster, unless you pass
--connection NAME, --bootstrap HOST:PORT or --command-config FILE.

Examples:
  loupe cluster --ephemeral
  loupe topics list --bootstrap localhost:9092
  loupe consume orders --last 10 --connection "Shop production"

Exit codes: 0 done, 1 failed or incomplete, 2 invalid command line, 3 refused or not confirmed,
4 differences found by plan --exit-code, 130 interrupted, 141 output closed.`

/** These flags bring a user's patterns or code, which can keep the main thread busy from the start. */
const USER_CODE_FLAG = /^--(filter|where|view|(key|value)-(decoder|schema))(=|$)/

const REFUSAL_CODES: readonly (AppErrorCode | null)[] = ['read-only', 'confirmation-required', 'refused']

/** Returns the exit code. */
export async function runCommandLine(args: readonly string[], terminal = new Terminal()): Promise<number> {
  let exitCode = 0
  try {
    if (args[0] === '__complete') await terminal.print(await complete(await loadCommands(), args.slice(1)))
    else {
      const words = normalizeArguments(args)
      if (words.some((word) => USER_CODE_FLAG.test(word))) terminal.deadline.watch()
      const parser = createParser(await loadCommands(words[0]), async (command, call) => {
        const ownCode = await command.run({ ...call, terminal })
        // A difference that was found in an incomplete result can be wrong.
        exitCode =
          ownCode === EXIT_CODES.drift ? terminal.caveatCode || ownCode : ownCode || terminal.caveatCode
      })
      await parser.parseAsync(words, { from: 'user' })
    }
  } catch (error) {
    exitCode = reportError(error, terminal)
  }
  await terminal.flush()
  return terminal.stopCode ?? exitCode
}

type Run = (command: Command, call: Omit<Parameters<Command['run']>[0], 'terminal'>) => Promise<void>

function createParser(commands: readonly (Command | CommandGroup)[], run: Run): Parser {
  const parser = new Parser('loupe')
    .description('A Kafka workbench with a built-in Kafka cluster.')
    .version(readVersion(), '--version', 'print the version')
    .helpOption('-h, --help', 'print the help of a command')
    .helpCommand('help [command]', 'print the help of a command')
    .addHelpText('after', HELP_FOOTER)
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({ outputError: () => {} }) // `reportError` prints it as one line
  for (const command of commands) addCommand(parser, command, { run })
  return parser
}

function addCommand(
  parent: Parser,
  command: Command | CommandGroup,
  { run, isDefault = false }: { readonly run: Run; readonly isDefault?: boolean },
): Parser {
  const parser = parent.command(command.usage, { isDefault }).description(command.summary)
  const examples =
    'commands' in command ? command.commands.flatMap((sub) => sub.examples.slice(0, 1)) : command.examples
  if ('commands' in command) {
    for (const subcommand of command.commands) {
      const isDefault = subcommand === command.defaultCommand
      const subparser = addCommand(parser, subcommand, { run, isDefault })
      if (isDefault) parser.addHelpText('after', () => formatOptions(subparser))
    }
  } else addAction(parser, command, run)
  return parser.addHelpText('after', `\nExamples:\n${examples.map(formatExample).join('\n')}`)
}

/** The flags of a default subcommand work without its name, so the help of its group lists them. */
function formatOptions(parser: Parser): string {
  const options = /^Options:\n(.+\n)+/m.exec(parser.helpInformation())?.[0] ?? ''
  return `\n${options.replace('Options', `Options of ${parser.name()}`).trimEnd()}`
}

function addAction(parser: Parser, command: Command, run: Run): void {
  const readFlags = addFlags(parser, command.flags)
  parser.action(() => run(command, { args: parser.args, flags: readFlags() }))
}

/** An example is the arguments of `loupe`, or a whole shell command that contains it. */
function formatExample(example: string): string {
  return /\bloupe /.test(example) ? `  ${example}` : `  loupe ${example}`
}

const LEADING_FLAGS = Object.entries({
  ...CONNECTION_FLAGS,
  ...DATA_DIRECTORY_FLAGS,
  format: FORMAT_FLAGS.format,
}).flatMap(([name, flag]) => [`--${name}`, ...(flag.short === undefined ? [] : [`-${flag.short}`])])

/** Accepts the connection flags before the command, as an alias would put them, and Kafka's `--bootstrap-server`. */
export function normalizeArguments(args: readonly string[]): string[] {
  const words = args.map((arg) => arg.replace(/^--bootstrap-server(?==|$)/, '--bootstrap'))
  let start = 0
  while (LEADING_FLAGS.includes(words[start]?.split('=')[0] ?? ''))
    start += words[start]?.includes('=') ? 1 : 2
  if (start >= words.length) return words
  const takesQuery = words[start] === 'sql' || words[start] === 'ksql'
  // The space keeps a query that starts with a SQL comment from being read as a flag.
  const rest = words.slice(start).map((word) => (takesQuery && /^--\s/.test(word) ? ` ${word}` : word))
  // The flags keep their order, so that one after the command replaces that of an alias.
  const flagIndex = rest.findIndex((word, index) => index > 0 && word.startsWith('-'))
  return rest.toSpliced(flagIndex < 0 ? rest.length : flagIndex, 0, ...words.slice(0, start))
}

function reportError(error: unknown, terminal: Terminal): number {
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return 0
    if (error.code !== 'commander.help') terminal.note(formatParserError(error))
    return EXIT_CODES.usage
  }
  if (error instanceof UsageError) {
    terminal.note(formatUsageError(error))
    return EXIT_CODES.usage
  }
  const code = error instanceof AppError ? error.code : null
  if (terminal.signal.aborted && (code === null || code === 'cancelled')) return EXIT_CODES.interrupted
  terminal.note(
    code === 'disconnected'
      ? 'The app has quit, so the command is incomplete. A change that had started may be only partly applied.'
      : describeError(error),
  )
  terminal.printToStderr(formatChoices(listChoices(error)))
  return REFUSAL_CODES.includes(code) ? EXIT_CODES.refused : EXIT_CODES.failed
}

/** What replaces the flags of Kafka's own tools. */
const KAFKA_FLAG_HINTS = new Map([
  ['--from-beginning', 'loupe consume starts at the beginning by default.'],
  ['--topic', 'Pass the topic name without a flag.'],
  ['--max-messages', 'Use --limit.'],
  ['--execute', 'Use --yes.'],
  ['--to-earliest', 'Use --to earliest.'],
  ['--to-latest', 'Use --to latest.'],
  ['--by-duration', 'Use --to with the same value.'],
])

function formatParserError(error: CommanderError): string {
  const [problem, suggestion] = splitParserError(error)
  // Words of commander.
  const hint = KAFKA_FLAG_HINTS.get(/^Unknown option '([^'=]+)/.exec(problem)?.[1] ?? '')
  return `${problem} ${hint ?? suggestion ?? '--help shows the usage.'}`
}
