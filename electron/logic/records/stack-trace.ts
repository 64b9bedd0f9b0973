/** Reads the stack traces that frameworks put into the headers of a dead letter. */

/** The innermost exception. */
export interface RootCause {
  /** Usually the class, with its package. */
  readonly name: string
  readonly message: string
}

/** A frame of Java, .NET or JavaScript, or the line that stands for omitted frames. */
const FRAME = /^[ \t]{1,20}(?:at \S|\.\.\. \d+ (?:more|common))/
/** The indented causes belong to a suppressed exception, and not to the failure. */
const CAUSED_BY = 'Caused by: '
const EXCEPTION = /^((?:[\w$]+\.)+[A-Z][\w$]*|[\w$]*(?:Exception|Error))(?::\s?|$)/
/** Spring's own words before the message of the listener's exception. */
const LISTENER_WORDS = /^Listener (?:method '[^']*' threw exception|failed); (?:nested exception is )?/

/** Returns true if the line is a frame of a stack trace. */
export function isFrame(line: string): boolean {
  return FRAME.test(line)
}

/** Returns true if a header of this name holds a stack trace. */
export function isStackTraceHeader(name: string): boolean {
  return /stack[._-]?trace/i.test(name)
}

/** Returns the root cause as `name: message`. Java prints it last, and .NET after the last `--->` of the first lines. */
export function cutToRootCause(trace: string): string {
  const lines = trace.split(/\r?\n/)
  const causeIndex = lines.findLastIndex((line) => line.startsWith(CAUSED_BY) && !line.includes('[CIRCULAR'))
  const causeLines = lines.slice(Math.max(0, causeIndex))
  const frameIndex = causeLines.findIndex(isFrame)
  const text = causeLines.slice(0, frameIndex < 0 ? undefined : frameIndex).join('\n')
  return (causeIndex < 0 ? (text.split('---> ').at(-1) ?? '') : text.slice(CAUSED_BY.length)).trim()
}

/** Returns the root cause of a stack trace, or null if it does not name an exception. */
export function readRootCause(trace: string): RootCause | null {
  const text = cutToRootCause(trace)
  const [prefix, name] = EXCEPTION.exec(text) ?? []
  return prefix === undefined || name === undefined ? null : { name, message: text.slice(prefix.length) }
}

/** For a dead letter without a stack trace: returns the message without the words that all of Spring's have. */
export function dropListenerWords(message: string): string {
  return message.replace(LISTENER_WORDS, '') || message
}

/** Removes the package from the name of a Java class. */
export function shortenClassName(name: string): string {
  return name.replace(/^([a-z]\w*\.)+(?=[A-Z])/, '')
}
