/** Gives typed flags to `commander`, which parses them and writes their help. */
import { CommanderError, Option, Command as Parser } from 'commander'
import type { Flags, FlagValues } from '../cli/flags.ts'
import { readVersion } from '../platform/version.ts'
import { UsageError } from './options.ts'

/** `loupe app`, `loupe cluster` or `loupe run`, which start without the tree of commands. */
export interface Program<F extends Flags> {
  readonly name: string
  readonly usage: string
  readonly description: string
  readonly flags: F
  readonly footer?: string
  /** If true, unknown flags and other arguments are returned as `rest`. */
  readonly hasRest?: boolean
}

/** Returns the text to print for `--help` and `--version`. @throws UsageError. */
export function parseFlags<F extends Flags>(
  argv: readonly string[],
  { name, usage, description, flags, footer = '', hasRest = false }: Program<F>,
): string | { readonly values: FlagValues<F>; readonly rest: readonly string[] } {
  let output = ''
  const parser = new Parser(name)
    .usage(usage)
    .description(description)
    .helpOption('-h, --help', 'print this help')
    .addHelpText('after', footer)
    .allowUnknownOption(hasRest)
    .allowExcessArguments()
    .exitOverride()
    .configureOutput({ writeOut: (text) => (output += text), outputError: () => {} })
  const readValues = addFlags(parser, flags, (flag, text) => {
    // An unset shell variable must not turn `--data-dir $DIR --demo` into a folder named `--demo`.
    if (text.startsWith('-') && argv.includes(text)) throw new UsageError(`--${flag} needs a value.`)
  })
  try {
    parser.version(readVersion(), '--version', 'print the version').parse(argv, { from: 'user' })
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error
    if (error.exitCode === 0) return output
    const [problem, suggestion = ''] = splitParserError(error)
    throw new UsageError(`${problem} ${suggestion}`.trim())
  }
  if (!hasRest && parser.args.length > 0) throw new UsageError(`Unexpected argument '${parser.args[0]}'.`)
  return { values: readValues(), rest: parser.args }
}

/** Returns a function that gives the values after parsing. The help omits a flag without a description. */
export function addFlags<F extends Flags>(
  parser: Parser,
  flags: F,
  checkText?: (name: string, text: string) => void,
): () => FlagValues<F> {
  const readers = Object.entries(flags).map(([name, flag]) => {
    const { short, placeholder, description } = flag
    const names = `${short === undefined ? '' : `-${short}, `}--${name}`
    const option = new Option(placeholder === null ? names : `${names} <${placeholder}>`, description)
    const texts: string[] = []
    parser.addOption(option.hideHelp(description === '')).on(`option:${name}`, (text = '') => {
      checkText?.(name, text)
      texts.push(text)
    })
    return () => [name, flag.parse(texts, name)]
  })
  return () => Object.fromEntries(readers.map((read) => read()))
}

/** Returns the problem as a sentence, and the nearest name as a question. */
export function splitParserError({
  message,
}: CommanderError): [problem: string, suggestion: string | undefined] {
  const [problem = '', suggestion] = message.replace(/^error: /, '').split('\n')
  return [
    `${problem.charAt(0).toUpperCase()}${problem.slice(1).replace(/\.$/, '')}.`,
    suggestion?.slice(1, -1),
  ]
}
