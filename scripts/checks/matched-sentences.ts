/**
 * Finds code that looks for words of Loupe's own messages (STYLE.md, rule 24). Such code stops working, without any
 * error, when somebody rewords the message. It reports a phrase that one place searches for and another place writes.
 */

const PRODUCT_FILE =
  /^(broker|contract|electron|renderer|resources)\/(?!.*([.]test[.]tsx?$|testing\/|generated\/))/
const COMMENT_LINE = /^\s*(\/\/|\/?\*)/
/** The argument of a method that searches a text, or a regular expression. */
const SEARCH =
  /\.(?:includes|startsWith|endsWith|indexOf|replace|replaceAll|split)\('([^']*)'|(?<=^\s*|[=(,[!?:&|] ?)\/(?![/*> ])((?:\\.|[^/\\])+)\/[gimsuv]*(?=[.,)]|$)/g
const PHRASE = /[A-Za-z][a-z]*,?(?: [A-Za-z_]*[a-z_],?)+/g
/** Shorter phrases, such as "is not", occur in many texts by chance. */
const MIN_PHRASE_CHARACTERS = 9
/** Marks a search for the words of another program, which Loupe also writes when it stands in for that program. */
const EXCUSE = /(\/\/|\*) Words of /
/** The excuse covers this many lines below it, so that it can stand above a statement that the formatter has wrapped. */
const EXCUSED_LINES = 4

interface Search {
  readonly place: string
  readonly phrase: string
}

/** Returns one message for each search. */
export function checkMatchedSentences(files: readonly { name: string; text: string }[]): string[] {
  const searches: Search[] = []
  const writtenLines: string[] = []
  for (const { name, text } of files.filter((file) => PRODUCT_FILE.test(file.name))) {
    let excusedUntil = -1
    for (const [index, line] of text.split('\n').entries()) {
      if (EXCUSE.test(line)) excusedUntil = index + EXCUSED_LINES
      if (COMMENT_LINE.test(line)) continue
      const rest = line.replace(SEARCH, (_, literal?: string, pattern?: string) => {
        const phrases = (literal ?? pattern ?? '').replaceAll(/\\./g, '|').match(PHRASE) ?? []
        for (const phrase of index > excusedUntil ? phrases : [])
          if (phrase.length >= MIN_PHRASE_CHARACTERS) searches.push({ place: `${name}:${index + 1}`, phrase })
        return ''
      })
      if (/['`]/.test(rest) && !rest.startsWith('import ')) writtenLines.push(rest.trimStart())
    }
  }
  const writtenText = writtenLines.join('\n')
  return searches
    .filter(({ phrase }) => writtenText.includes(phrase))
    .map(
      ({ place, phrase }) =>
        `${place}: looks for "${phrase}", which Loupe writes; pass a code or data, or add the comment "Words of PROGRAM"`,
    )
}
