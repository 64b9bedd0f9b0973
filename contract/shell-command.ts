/** Returns a command for a POSIX shell, with quotes where they are necessary. */
export function shellCommand(words: readonly string[]): string {
  return words.map(quote).join(' ')
}

function quote(text: string): string {
  return /^[\w.,:=/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}
