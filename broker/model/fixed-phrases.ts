/**
 * Parts of messages that other code looks for. An error or a caveat carries a code or data wherever it can. These phrases
 * are for the places that transport only text: Kafka's and Connect's APIs, logs, and what earlier releases have stored.
 * The writer and the reader both use the constant. Stored text and older workers keep these words, so do not change them.
 */

/** In the trace of a failed connector or task. */
export const TRACE_PHRASES = {
  recordFailed: ' failed in ',
  schemaRefused: 'If its readers can take the new schema',
  needsAdministrator: 'Ask an administrator to run: ',
  noEnvelope: 'is not an envelope of "schema" and "payload"',
  noJson: 'The bytes are not JSON',
  windowedKey: 'The key ends with the time of a window',
  javaOutOfMemory: 'The Java worker ran out of',
  pluginNeeds: 'cannot be loaded, because it needs ',
  noPlugin: 'Loupe has no plugin',
} as const

/** Ends a connector's warning that a snapshot repairs. The name of the table and a full stop follow. */
export const SNAPSHOT_ADVICE = 'To deliver them, take a snapshot of '

/** In the lines of a mirror's log that tell of missing or repeated records. */
export const MIRROR_GAP_PHRASES = {
  deleted: ' was deleted on ',
  recreated: ' was deleted and created again on ',
  skipped: ' were deleted on ',
  truncated: 'was truncated or replaced',
  diverged: ' has gone back in time on ',
} as const

/** The error of a preview for a connector that has no built-in version. */
export const ONLY_IN_JAVA = 'Not simulated: only the Java worker can run this connector.'

/** In the error for a connector class that is not installed. It leads to the advice for users of the command. */
export const ADD_PLUGIN_PHRASES = {
  builtIn: ' A Java plugin can add it',
  java: ' Add its plugin under',
} as const

/** Starts the label of a transform in a connector's preview. Its alias follows. */
export const TRANSFORM_LABEL = 'the transform '

/** Starts the message of a refused request. The operation and the type of the resource follow. */
export const NEEDS_OPERATION = 'The user of this connection needs the operation '

/** Starts the error of a client that has no connection. Each address follows, with its error. */
export const NO_BROKER = 'No broker could be reached: '

/** In the error of a port forward. The name of the context follows. */
export const KUBERNETES_CONTEXT = 'Kubernetes context '

/** Ends the descriptions of these types in the JSON Schema of a record's text. */
export const TYPE_PHRASES = {
  duration: 'duration in seconds',
  avroBytes: 'bytes, one character per byte',
} as const

/** The reason why the load of a copy starts again. */
export const WRITTEN_DURING_LOAD = 'A client has written to it during the load.'

/** In the broker's log line about a client certificate that Apache Kafka would accept. */
export const NAMED_LIKE_CA = 'has the same name as its CA'

/** In the errors of Produce that share one error code, but count in different meters. */
export const REJECTION_PHRASES = { noKey: 'needs a key', oldFormat: 'message format v' } as const
