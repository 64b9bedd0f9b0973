/** Finds the message for a user in a Java stack trace. */

const MAX_CAUSE_CHARACTERS = 700
const MAX_CAUSES = 2

/** Messages that only say that something below has failed. */
const WRAPPERS =
  /^(Failed to (fetchResults|execute|fetch|wait|submit|getSession)|Job (execution )?failed|Recovery is suppressed|SQL (validation|parse) failed|Unable to create a s\w+ for|Internal server error|One or more fetchers|SplitFetcher thread|Could not forward element)/i

/** Returns the innermost messages. The last one alone often lacks the place or the subject. */
export function findCause(trace: string): string {
  // Words of Java.
  const messages = trace
    .replace(/^<Exception on server side:\s*|(?:(?<!\s)\s+)?End of exception on server side>$/g, '')
    .split(/^[^\S\n\r\u2028\u2029]*Caused by: /m)
    .map((part) =>
      (part.split(/^[ \t]+(?:at |\.\.\. \d+ more)/m)[0] ?? '')
        .replace(/^(?:[\w$]+\.)+([\w$]+)\s*$/, '$1')
        .replace(/^(?:(?:[\w$]+\.)+[\w$]+: )+/, '')
        .replace(/(?<!\s)\s*Was expecting.*/s, '')
        .replaceAll(/\s+/g, ' ')
        .trim(),
    )
    .filter(Boolean)
  const causes = messages.filter((message) => !WRAPPERS.test(message))
  // Of two messages with the same content, the outer one has the line and the column.
  const distinct = causes.filter((message, index) => !causes[index - 1]?.includes(message))
  const text =
    distinct
      .slice(-MAX_CAUSES)
      .map((message, index, { length }) => (index < length - 1 ? message.replace(/[.:]$/, '') : message))
      .join(': ') ||
    (messages.at(-1) ?? 'No cause is given')
  return text.length > MAX_CAUSE_CHARACTERS ? `${text.slice(0, MAX_CAUSE_CHARACTERS)}…` : text
}
