/** The names by which JSON shows unions and pairs. Paths and masking rules must agree on them. */

/** The types of Avro that have no name. */
export const UNNAMED_TYPES = ['boolean', 'int', 'long', 'float', 'double', 'bytes', 'string', 'array', 'map']

/** The name in the wrapper of a union: a type of Avro that has no name, or the full name of a type. */
export const UNION_BRANCH = new RegExp(String.raw`^(?:${UNNAMED_TYPES.join('|')}|(?:[a-z_]\w*\.)+[A-Z]\w*)$`)

/** The property that has the name of a pair, as in OpenTelemetry's `{key, value}` or Kubernetes' `{name, value}`. */
export const PAIR_NAME = /^(?:key|name)$/i

/** The property that has the value of a pair. */
export const PAIR_VALUE = /^value$/i
