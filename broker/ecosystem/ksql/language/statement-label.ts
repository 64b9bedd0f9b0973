/** Names a statement for a confirmation and for the activity log. */
import { tokenize } from './tokens.ts'

const MAX_LABEL_WORDS = 9

/** Returns the words before the first value or list, which could contain a password. */
export function labelOf(statement: string): string {
  const tokens = tokenize(statement)
  const end = tokens.findIndex(
    ({ kind, text }) =>
      !['word', 'quotedName'].includes(kind) || ['WITH', 'AS', 'VALUES', 'SELECT'].includes(text),
  )
  return tokens
    .slice(0, Math.min(end, MAX_LABEL_WORDS))
    .map((token) => token.text)
    .join(' ')
}
