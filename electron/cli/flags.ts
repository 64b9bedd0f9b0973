/** Typed flags. A command lists its flags once; the help, the parser and the completion are derived from the list. */

import { AppError } from '#contract/errors'
import { Allowance } from '#contract/types/write-plan'
import { parseIntegerOption, UsageError } from '../flags/options.ts'

export interface Flag<Value> {
  /** The name of the value in the help, or null for a switch. */
  readonly placeholder: string | null
  readonly description: string
  readonly short?: string
  readonly choices?: readonly string[]
  /** Receives the value of each occurrence. @throws UsageError. */
  parse(texts: readonly string[], name: string): Value
}

export type Flags = Readonly<Record<string, Flag<unknown>>>
export type FlagValues<F extends Flags> = { readonly [Name in keyof F]: ReturnType<F[Name]['parse']> }

export function switchFlag(description: string): Flag<boolean> {
  return { placeholder: null, description, parse: (texts) => texts.length > 0 }
}

/** Whoever repeats one of these flags means all of its values, so the last one must not replace the others. */
const SELECTING_FLAGS = new Set([
  'where',
  'topic',
  'group',
  'principal',
  'host',
  'transactional-id',
  'user',
  'client',
  'client-id',
])

export function textFlag(placeholder: string, description: string): Flag<string | undefined> {
  return {
    placeholder,
    description,
    parse: (texts, name) => {
      if (SELECTING_FLAGS.has(name) && new Set(texts).size > 1)
        throw new UsageError(
          `This command takes only one --${name}. ${name === 'where' ? 'Combine the conditions into one.' : 'Run the command once for each value.'}`,
        )
      return texts.at(-1)
    },
  }
}

export function listFlag(placeholder: string, description: string): Flag<readonly string[]> {
  return { placeholder, description: `${description}; can be repeated`, parse: (texts) => texts }
}

/** A repeatable flag whose values have the form `NAME=VALUE`. */
export function pairsFlag(description: string): Flag<readonly (readonly [string, string])[]> {
  return {
    ...listFlag('NAME=VALUE', description),
    parse: (texts, name) =>
      texts.map((text) => {
        const [, key, value = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? []
        if (key === undefined) throw new UsageError(`--${name} must be NAME=VALUE, not "${text}".`)
        return [key, value]
      }),
  }
}

export function integerFlag(
  description: string,
  {
    min,
    max,
    placeholder = 'N',
  }: { readonly min: number; readonly max: number; readonly placeholder?: string },
): Flag<number | undefined> {
  return {
    placeholder,
    description,
    parse: (texts, name) => texts.map((text) => parseIntegerOption(text, { name, min, max })).at(-1),
  }
}

/** Letter case is ignored. Without the flag, the value is `fallback`. */
export function choiceFlag<const Choice extends string, const Fallback extends Choice | undefined>(
  description: string,
  choices: readonly Choice[],
  fallback: Fallback,
): Flag<Choice | Fallback> {
  return {
    placeholder: 'NAME',
    description: `${description}: ${choices.join(', ')}${fallback === undefined ? '' : ` (default: ${fallback})`}`,
    choices,
    parse: (texts, name) => {
      const text = texts.at(-1)
      return text === undefined ? fallback : parseChoice(text, choices, `--${name}`)
    },
  }
}

/** Ignores letter case, dashes and underscores, so that `DescribeConfigs` is `DESCRIBE_CONFIGS`. @throws UsageError. */
export function parseChoice<Choice extends string>(
  text: string,
  choices: readonly Choice[],
  name: string,
): Choice {
  const normalize = (word: string) => word.toLowerCase().replace(/[-_]/g, '')
  const choice = choices.find((candidate) => normalize(candidate) === normalize(text))
  if (choice === undefined)
    throw new UsageError(`${name} must be one of ${choices.join(', ')}, not "${text}".`)
  return choice
}

/** Runs a parser that the commands share with the tools for assistants. @throws UsageError for an invalid value. */
export function parseAsUsage<Value>(parse: () => Value): Value {
  try {
    return parse()
  } catch (error) {
    throw error instanceof AppError && error.code === 'invalid-input' ? new UsageError(error.message) : error
  }
}

export const FORMAT_FLAGS = {
  format: choiceFlag('the output format', ['table', 'json', 'csv'], 'table'),
  spreadsheet: switchFlag('prevent spreadsheets from running text in csv output as a formula'),
}

export const DATA_DIRECTORY_FLAGS = {
  'data-dir': textFlag(
    'DIR',
    "the data directory of the app (default: $LOUPE_HOME, or your user's data directory)",
  ),
}

export const KUBERNETES_FLAGS = {
  'kube-context': textFlag('NAME', 'reach the cluster with kubectl, in this context'),
  'kube-namespace': textFlag('NAME', 'the namespace in that context'),
}

/** The login of one cluster must not reach a second cluster of the same command. */
export const NO_LOGIN_FLAGS: FlagValues<typeof LOGIN_FLAGS> = {
  'accept-config': false,
  'kube-context': undefined,
  'kube-namespace': undefined,
  strimzi: undefined,
  'strimzi-user': undefined,
  'token-command': undefined,
}

/** They add to an address. */
export const LOGIN_FLAGS = {
  ...KUBERNETES_FLAGS,
  strimzi: textFlag('NAME', 'a Strimzi cluster in that context, or CLUSTER/LISTENER'),
  'strimzi-user': textFlag('NAME', 'log in as this KafkaUser'),
  'token-command': textFlag(
    'COMMAND',
    'log in with the token that this command prints; az and gcloud are presets',
  ),
  'accept-config': switchFlag('allow --command-config to run its token command or use its assertion'),
}

export const ADDRESS_FLAGS = {
  bootstrap: { ...textFlag('HOST:PORT', 'the address of a cluster'), short: 'b' },
  'command-config': textFlag('FILE', 'a client.properties or kcat file with the address and credentials'),
  'schema-registry': textFlag(
    'URL',
    'the schema registry, if there is no --connection; separate its servers with commas',
  ),
  ...LOGIN_FLAGS,
}

export const CONNECTION_FLAGS = {
  connection: {
    ...textFlag('NAME', 'a saved connection (default: the running local cluster)'),
    short: 'c',
  },
  ...ADDRESS_FLAGS,
}

export const CHANGE_FLAGS = {
  'dry-run': switchFlag('print the plan and change nothing'),
  yes: { ...switchFlag('apply the plan without asking'), short: 'y' },
  confirm: textFlag('NAME', 'like --yes, for a connection that requires you to type the name'),
}

/** For the commands that encode records with a schema. */
export function allowFlag<Name extends string>(choices: readonly Name[]): Flag<Name[]> {
  return {
    ...listFlag('NAME', `give up a guarantee that a refusal names: ${choices.join(', ')}`),
    choices,
    parse: (texts, name) =>
      texts.flatMap((text) => text.split(',')).map((text) => parseChoice(text, choices, `--${name}`)),
  }
}

export const ALLOW_FLAG = allowFlag(Allowance.options)

export const IGNORE_RULE_FLAG = listFlag(
  'NAME',
  'write without applying this schema rule, such as an ENCRYPT rule',
)
