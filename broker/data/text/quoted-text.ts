/**
 * Marks the parts of a message that quote a record: `⟦value⟧`, or `⟦field: value⟧`. The marks are part of the text, so
 * they pass through threads, REST answers, logs and the headers of dead letters, and masking finds them at the end.
 */

const MAX_VALUE_CHARACTERS = 60
/** It has a no-break space, which no quoted text keeps. */
const FIELD_SEPARATOR = ':\u00a0'
/** A message that was cut short lacks the closing mark. */
const QUOTE = /⟦([^⟧]*)(⟧?)/g

const JAVA_FRAME = /^[ \t]+(?:at [\w.$/<>@-]+\(.*|\.\.\. \d+ (?:more|common frames omitted))$/m
const JAVA_BLOCKS = new RegExp(`(${JAVA_FRAME.source}|^[ \\t]*(?:Caused by|Suppressed): )`, 'm')
const JAVA_CLASS = /^\s*(?:[\w$]+\.)+[A-Z][\w$]*(?:: |\s*$)/
/** Words of Java's clients. These exceptions describe a setting, the network or a right. The messages are constants of Kafka Connect. */
const HARMLESS_JAVA_ERROR =
  /^\s*(?:javax?\.net\.[\w.]+|[\w.]+(?:Config|ClassNotFound|NoClassDefFound|OutOfMemory|Authorization|Authentication|InvalidReplicationFactor|RecordTooLarge)(?:Exception|Error)):|^[^\n ]+: (?:Tolerance exceeded in error handler|Exiting WorkerSinkTask due to unrecoverable exception\.|Unknown magic byte!)\s*$/

/** Marks a value of a record. */
export function quoteValue(value: string | number | bigint): string {
  const text = String(value)
  return quoteForeign(text.length > MAX_VALUE_CHARACTERS ? `${text.slice(0, MAX_VALUE_CHARACTERS)}…` : text)
}

/** Marks a text of another program, such as the error of a database, which can quote any value of a record. */
export function quoteForeign(text: string): string {
  return `⟦${removeMarks(text)}⟧`
}

/** Names the field that the quotes of a message come from. With null, it becomes unknown again. */
export function setQuotedField(message: string, field: string | null): string {
  const prefix = field === null ? '' : removeMarks(field) + FIELD_SEPARATOR
  return replaceQuotes(message, (value) => `⟦${prefix}${value}⟧`)
}

/** `field` is null if it is unknown, or if the value is incomplete. */
export function replaceQuotes(
  text: string,
  replace: (value: string, field: string | null) => string,
): string {
  if (!text.includes('⟦')) return text
  return text.replace(QUOTE, (_, content: string, end: string) => {
    const [value = '', field = null] = content.split(FIELD_SEPARATOR).reverse()
    return replace(value, end === '' || value.endsWith('…') ? null : field)
  })
}

/** Turns the marks into quotation marks, for a message that masking has passed and that only a person reads. */
export function showQuotes(text: string): string {
  if (!text.includes('⟦')) return text
  return text.replace(QUOTE, (_, content: string) => {
    const [value = '', field] = content.split(FIELD_SEPARATOR).reverse()
    return field === undefined ? `“${value}”` : `“${value}” in ${field}`
  })
}

/** The fields of results that hold sentences. A key, a value or a config that has such a mark keeps it. */
export const SENTENCE_FIELD =
  /^(?:message|problem|reason|error|failure|warning|note|cause|trace|result|summary|undecodedReason)s?$/

/** Lets a caller split a text into lines, none of which is then inside a quote. A shortened quote loses its field. */
export function keepFirstLineOfQuotes(text: string): string {
  return text.replace(QUOTE, (quote: string, content: string) =>
    content.includes('\n') ? quoteForeign(content.slice(0, content.indexOf('\n'))) : quote,
  )
}

/** Marks the messages of a text that has the frames of a Java stack trace. The classes and frames stay readable. */
export function quoteJavaTrace(text: string): string {
  if (!text.includes('at ') || !JAVA_FRAME.test(text)) return text
  const blocks = text.split(JAVA_BLOCKS).map((block, index) => {
    const start = JAVA_CLASS.exec(block)?.[0] ?? ''
    const message = block.slice(start.length).trimEnd()
    if (index % 2 === 1 || message.trim() === '' || HARMLESS_JAVA_ERROR.test(block)) return block
    return start + quoteForeign(message) + block.slice(start.length + message.length)
  })
  return blocks.join('')
}

function removeMarks(text: string): string {
  return text.replaceAll(/[⟦⟧]/g, '"').replaceAll(FIELD_SEPARATOR, ': ')
}
