/** Reads commands such as `kcat -b broker:9093 -X security.protocol=SASL_SSL`, and `export NAME=value`. */
import { split } from 'shlex'
import {
  CONFIG_FILE_ENTRY,
  type ConfigEntries,
  type ConfigSection,
  splitPair,
  UNRESOLVED,
} from './config-entries.ts'
import { resolveShellVariable, SHELL_VARIABLE } from './escapes.ts'

const COMMAND = /^\s*(\$\s*)?(\S*[/\\])?(kcat|kafkacat|rpk|kafka-[a-z-]+(\.sh|\.bat)?|docker run)\s+[-\w\\]/
const SHELL_QUOTED = String.raw`\$'(?:[^'\\]|\\[^])*'|'[^']*'|"(?:[^"\\]|\\[^])*"`
/** A line, with the further lines of its quoted strings and those after a backslash. */
// Pattern cost: a quote that is not closed is the last of its kind, because an escape takes the next character.
const LOGICAL_LINE = new RegExp(String.raw`^[ \t]*#.*|(?:${SHELL_QUOTED}|\\[^]|.)+`, 'gm')
const EXPANSION = String.raw`${SHELL_VARIABLE}|\$\([^)]*\)?`

/** After each part in double quotes, shlex reads the whole word again. */
const MAX_QUOTED_PARTS = 500

/** Returns one section for each command. The list is empty if the text does not start with a known command. */
export function readCommands(text: string): readonly ConfigSection[] {
  const lines = (text.match(LOGICAL_LINE) ?? []).filter((line) => !/^\s*(#|$)/.test(line))
  if (!COMMAND.test(lines.find((line) => !/^\s*(export\s+)?[A-Z_]+=/.test(line)) ?? '')) return []
  return lines.map((line) => ({ label: '', entries: readOptions(splitShellWords(line)) }))
}

/** Splits a command into words as a POSIX shell does. @throws SyntaxError if a quote is not closed, or a word has too many. */
export function splitShellWords(command: string): readonly string[] {
  const expand = (token: string) => (token.startsWith('$(') ? UNRESOLVED : resolveShellVariable(token))
  const expandInQuotes = (token: string) =>
    token.startsWith('$') ? expand(token) : token.replace(/^\\([$`])/, '$1')
  // shlex leaves variables and `\$` as they are, and would remove the backslashes of a Windows path.
  const pattern = String.raw`${SHELL_QUOTED}|(?<=ca(?:\.location)?=|location=)[A-Z]:\\[^\s"']*|\\[^]|${EXPANSION}`
  // Pattern cost: a quote that is not closed is the last of its kind, because an escape takes the next character.
  const expandedCommand = command.replaceAll(new RegExp(pattern, 'g'), (token) => {
    if (token.startsWith('"'))
      return token.replaceAll(new RegExp(String.raw`\\[^]|${EXPANSION}`, 'g'), expandInQuotes)
    if (/^[A-Z]/.test(token)) return `'${token}'`
    return /^\$[^']/.test(token) ? expand(token) : token
  })
  checkQuotedParts(expandedCommand)
  try {
    return split(expandedCommand.replace(/\\$/, ''))
  } catch (cause) {
    throw new SyntaxError('The command has an unclosed quote.', { cause })
  }
}

function checkQuotedParts(command: string): void {
  let count = 0
  for (const [token] of command.matchAll(/'[^']*'?|"(?:[^"\\]|\\[^])*"?|\\[^]|\s/g)) {
    count = token.trim() === '' ? 0 : count + Number(token.startsWith('"'))
    if (count > MAX_QUOTED_PARTS)
      throw new SyntaxError(
        `An argument of the command has more than ${MAX_QUOTED_PARTS} parts in double quotes. Put single quotes around it.`,
      )
  }
}

function readOptions(words: readonly string[]): ConfigEntries {
  const args = words.flatMap((word) => /^(--[\w-]+(?==)|-[Xb](?=.))=?(.*)$/s.exec(word)?.slice(1) ?? word)
  const isDocker = args.includes('docker')
  return args.flatMap((option, index): ConfigEntries => {
    const value = args[index + 1] ?? ''
    if (/^(-b|--brokers|--bootstrap-server|--broker-list)$/.test(option))
      return [['bootstrap.servers', value]]
    if (/^(-F|--command-config|--(consumer|producer)\.config)$/.test(option))
      return [[CONFIG_FILE_ENTRY, value]]
    if (isDocker && option === '-p') return [['ports', value]]
    if (/^(-X|--\w+-property)$/.test(option) || (isDocker && /^(-e|--env)$/.test(option)))
      return splitPair(value.replace(/^(user|pass)=/, 'rpk.$&'))
    return []
  })
}
