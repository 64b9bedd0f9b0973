/** Turns the commands that Loupe writes for a POSIX shell into commands for PowerShell 7.3 or newer. */

const TOKEN = /\\\n|\n|#.*|(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+/g
const QUOTED_PART = /'([^']*)'|"([^"]*)"|\\(.)/g
const WORD_WITH_VARIABLE = /^([\w.=:-]*)"([\w:]*)\$(\w+)"$/

/** Kafka's tools are batch files on Windows, and `curl` alone can be an alias. */
export function toPowerShell(script: string): string {
  let program: string | null = null
  return script.replace(/^export (\w+)=/, '$$env:$1 = ').replace(TOKEN, (token) => {
    if (token === '\\\n') return '`\n'
    if (token === '\n') program = null
    if (token === '\n' || token === '=' || token === '>' || token.startsWith('#')) return token
    if (program === null) return (program = token.replace(/\.sh$/, '.bat').replace(/^curl$/, 'curl.exe'))
    if (WORD_WITH_VARIABLE.test(token)) return token.replace(WORD_WITH_VARIABLE, '"$1$2$$env:$3"')
    const word = token.replace(QUOTED_PART, '$1$2$3')
    if (/^(--?[a-z][a-z-]*|[a-z][\w.:/-]*|[1-9]\d{0,8})$/i.test(word) && !program.startsWith('$')) return word
    // cmd.exe reads the arguments of a batch file again.
    const isForCmd = (program.endsWith('.bat') || program === 'loupe') && /[&|<>^"()]/.test(word)
    // PowerShell also takes typographic quotes for quotes.
    return `'${(isForCmd ? `"${word.replaceAll('"', '""')}"` : word).replace(/['\u2018-\u201b]/g, '$&$&')}'`
  })
}
