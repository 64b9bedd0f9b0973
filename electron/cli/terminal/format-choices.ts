import type { Choice } from '#contract/errors'
import { formatShellCommand } from '#logic/shell/shell-command'
import { toPrintableText } from './terminal.ts'

/** Returns a line for each choice of a refusal, with the flag that makes the choice. */
export function formatChoices(choices: readonly Choice[]): string {
  const flags = choices.map(formatFlag)
  const width = Math.max(...flags.map(({ length }) => length))
  return choices
    .map(({ label }, index) => `  ${toPrintableText(`${flags[index]?.padEnd(width)}  ${label}`)}\n`)
    .join('')
}

function formatFlag({ option, value }: Choice): string {
  const flag = `--${option.replace(/[A-Z]/g, '-$&').toLowerCase()}`
  return value === true ? flag : formatShellCommand([flag, String(value)])
}
