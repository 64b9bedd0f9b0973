/** Recognises and indents XML for the eye. The text can be cut or broken, so this is no parser. */

/** Deeper elements are indented no further. */
const MAX_INDENT_LEVELS = 30

/** A comment, CDATA, a tag or text. Markup without an end takes the rest, so nothing is read twice. */
const TOKEN =
  /<!--[^]*?(?:-->|$)|<!\[CDATA\[[^]*?(?:\]\]>|$)|<[^>"']*(?:(?:"[^"]*"?|'[^']*'?)[^>"']*)*>?|[^<]+/g

/** True if the text starts with a declaration or a tag. `<13>` of syslog and `<ann@example.org>` do not count. */
export function looksLikeXml(text: string): boolean {
  return /^\s*<(?:\?xml\s|!--|!DOCTYPE\s|[\p{L}_][\p{L}\d_.:-]*(?:\/?>|\s))/u.test(text)
}

/** Removes the line breaks between two pieces of markup, and the indentation after them. */
export function unindentXml(text: string): string {
  const tokens = text.match(TOKEN) ?? []
  const isMarkup = (token = '') => /^<(?!!\[CDATA\[)/.test(token)
  return tokens
    .filter(
      (token, index) =>
        !(/^\r?\n\s*$/.test(token) && isMarkup(tokens[index - 1]) && isMarkup(tokens[index + 1])),
    )
    .join('')
}

/** True for XML on one line that an editor can indent, because `unindentXml` gives the same text again. */
export function canIndentXml(text: string): boolean {
  return looksLikeXml(text) && !/[\r\n]/.test(text) && unindentXml(indentXml(text)) === text
}

/** Puts each element on its own line. It changes only the white space between two pieces of markup, and never a text. */
export function indentXml(text: string): string {
  const tokens = text.match(TOKEN) ?? []
  const isText = (token = '') => /^(?:[^<]|<!\[CDATA\[)/.test(token)
  const opens = (token = '') => /^<[^/!?]/.test(token) && !token.endsWith('/>')
  const closes = (token = '') => token.startsWith('</')
  const kept = tokens.filter(
    (token, index) =>
      token.trim() !== '' ||
      isText(tokens[index - 1]) ||
      isText(tokens[index + 1]) ||
      (opens(tokens[index - 1]) && closes(tokens[index + 1])),
  )
  let depth = 0
  const pieces = kept.map((token, index) => {
    const previous = kept[index - 1]
    if (closes(token)) depth = Math.max(0, depth - 1)
    const staysInLine = index === 0 || isText(token) || isText(previous) || (opens(previous) && closes(token))
    const indent = staysInLine ? '' : `\n${'  '.repeat(Math.min(depth, MAX_INDENT_LEVELS))}`
    if (opens(token)) depth += 1
    return indent + token
  })
  return pieces.join('')
}

/**
 * Returns the format that writes an edited document, given its stored bytes read as UTF-8. The format XML checks the syntax and
 * follows the declared character set, so a document whose bytes contradict its declaration is written as text, and stays UTF-8.
 */
export function chooseXmlFormat(storedText: string): 'xml' | 'text' {
  const declared = /^\ufeff?<\?xml[^>]{0,200}encoding\s*=\s*["']([\w.-]+)/.exec(storedText)?.[1] ?? 'utf-8'
  if (/^utf-?8$/i.test(declared)) return 'xml'
  return /^(?:utf|ucs|unicode)/i.test(declared) || /\P{ASCII}/u.test(storedText) ? 'text' : 'xml'
}
