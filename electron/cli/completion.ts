/** Shell completion. The scripts call `loupe __complete WORDS…`, so they stay valid when commands are added. */
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { type Command, type CommandGroup, plainCommand } from './command.ts'
import { openBackend } from './connection/backend.ts'
import { parseChoice } from './flags.ts'

/** The last word is the one to complete. PowerShell 5 drops an empty argument, so each script puts `=` before it. */
const SCRIPTS = {
  bash: `_loupe() {
  local IFS=$'\\n' word
  COMPREPLY=()
  for word in $(loupe __complete "\${COMP_WORDS[@]:1:COMP_CWORD-1}" "=\${COMP_WORDS[COMP_CWORD]}" 2>/dev/null); do
    COMPREPLY+=("$(printf '%q' "$word")")
  done
}
complete -o default -F _loupe loupe`,
  zsh: `_loupe() {
  local -a candidates
  candidates=(\${(f)"$(loupe __complete "\${(@)words[2,CURRENT-1]}" "=$PREFIX" 2>/dev/null)"})
  if (( \${#candidates} )); then compadd -a candidates; else _files; fi
}
compdef _loupe loupe`,
  fish: `complete -c loupe -a '(loupe __complete (commandline -opc)[2..-1] "="(commandline -ct) 2>/dev/null)'`,
  powershell: `Register-ArgumentCompleter -Native -CommandName loupe -ScriptBlock {
  param($word, $ast, $position)
  $words = @($ast.CommandElements | Select-Object -Skip 1 | Where-Object { $_.Extent.EndOffset -lt $position } | ForEach-Object { "$_" })
  loupe __complete @words "=$word" | ForEach-Object { if ($_ -match '^[\\w.-]+$') { $_ } else { "'" + $_.Replace("'", "''") + "'" } }
}`,
}

export const completion = plainCommand({
  usage: 'completion <shell>',
  summary: 'print the completion script for bash, zsh, fish or powershell',
  examples: [
    'eval "$(loupe completion bash)"',
    'source <(loupe completion zsh)',
    'loupe completion fish | source',
    'loupe completion powershell | Out-String | Invoke-Expression',
  ],
  flags: {},
  run: ({ args: [shell = ''], terminal }) =>
    terminal.print(`${SCRIPTS[parseChoice(shell, ['bash', 'zsh', 'fish', 'powershell'], 'The shell')]}\n`),
})

/** Returns the commands, flags, flag values or connection names that can complete the last word, one per line. */
export async function complete(commands: readonly (Command | CommandGroup)[], words: readonly string[]) {
  const prefix = (words.at(-1) ?? '').replace(/^=/, '')
  const candidates = await listCandidates({ commands }, words.slice(0, -1), prefix)
  return candidates.flatMap((word) => (word.startsWith(prefix) ? `${word}\n` : [])).join('')
}

async function listCandidates(
  node:
    | { readonly commands: readonly (Command | CommandGroup)[]; readonly defaultCommand?: Command }
    | Command,
  words: readonly string[],
  prefix: string,
): Promise<readonly string[]> {
  if ('commands' in node) {
    const nameOf = ({ usage }: Command | CommandGroup) => usage.split(' ')[0] ?? ''
    if (words.length === 0 && !prefix.startsWith('-')) return node.commands.map(nameOf)
    const child = node.commands.find((command) => nameOf(command) === words[0])
    if (child !== undefined) return listCandidates(child, words.slice(1), prefix)
    return node.defaultCommand === undefined ? [] : listCandidates(node.defaultCommand, words, prefix)
  }
  const previousWord = words.at(-1) ?? ''
  if (previousWord === '--connection' || previousWord === '-c') return listConnectionNames()
  const choices = previousWord.startsWith('--') ? node.flags[previousWord.slice(2)]?.choices : undefined
  return (
    choices ?? (prefix.startsWith('-') ? [...Object.keys(node.flags), 'help'].map((name) => `--${name}`) : [])
  )
}

async function listConnectionNames(): Promise<readonly string[]> {
  const backend = await openBackend(defaultDataDirectory(), 'read')
  try {
    return (await backend.client.connections.list({})).map(({ name }) => name)
  } finally {
    await backend.close()
  }
}
