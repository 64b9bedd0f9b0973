/**
 * Finds the places that catch an error, put a constant in its place, and give no reason (STYLE.md, rule 22). Such a
 * place can turn "unknown" into "empty" without anybody noticing.
 */

const CONSTANT = String.raw`(?:null|undefined|true|false|-?\d+|''|\[\]|\{\}|\(\{\}\)|new (?:Map|Set)(?:<.*>)?\(\))`
const DROPPED_ERROR = new RegExp(
  String.raw`\.catch\(\s*\(\) => ${CONSTANT},?\s*\)|\bcatch \{\s*(?:return(?: ${CONSTANT})?|continue|break)?\s*\}`,
  'g',
)
const COMMENT = /(^|\s)\/\/ |\*\/$/
/** The reason may stand this many lines above, for example in the doc comment of a short function. */
const MAX_REASON_DISTANCE_LINES = 5

const PRODUCT_FILE = /^(broker|contract|electron|renderer|resources)\/(?!.*([.]test[.]tsx?$|testing\/))/

/** The places that still lack a reason, by file. This list can only shrink: the check fails for a count that is too high. */
const UNEXPLAINED_COUNTS: Readonly<Record<string, number>> = {
  'electron/cli/commands/compare.ts': 1,
  'electron/services/copy/staged-files.ts': 1,
  'electron/engines/copy/transform/script-rule.ts': 1,
  'electron/services/mirror/mirror-service.ts': 1,
}

/** Returns one message for each violation in a file. */
export function checkDroppedErrors(name: string, text: string): string[] {
  if (!PRODUCT_FILE.test(name)) return []
  const lineNumbers = findDroppedErrors(text)
  const listedCount = UNEXPLAINED_COUNTS[name] ?? 0
  if (lineNumbers.length === listedCount) return []
  return lineNumbers.length < listedCount
    ? [`${name}: lower its count in scripts/checks/dropped-errors.ts to ${lineNumbers.length}`]
    : lineNumbers.map(
        (line) => `${name}:${line}: report the caught error, or say in a comment why it can be dropped`,
      )
}

/** Returns the line numbers of the dropped errors that have no comment beside or shortly above them. */
function findDroppedErrors(text: string): number[] {
  return [...text.matchAll(DROPPED_ERROR)].flatMap(({ index, 0: handler }) => {
    const lineNumber = text.slice(0, index).split('\n').length
    const lastLineNumber = lineNumber + handler.split('\n').length - 1
    const lines = text
      .split('\n')
      .slice(Math.max(0, lineNumber - 1 - MAX_REASON_DISTANCE_LINES), lastLineNumber)
    return lines.some((line) => COMMENT.test(line)) ? [] : [lineNumber]
  })
}
