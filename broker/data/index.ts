/**
 * What paths, texts, JSON and times mean in a record. This entry point also runs in a browser; `serde/` and `masking/`
 * have their own.
 *
 * `ValueView` defines what a path means. A decoder may leave out the fields that a `FieldSelection` does not name, but
 * it never follows a path itself.
 */

export {
  findJsonError,
  getJsonProperty,
  type JsonNode,
  jsonPathAtRange,
  listJsonProperties,
  MAX_JSON_DEPTH,
  parseJsonNode,
  positionAt,
} from './json/json-node.ts'
export { JsonSplitter } from './json/json-splitter.ts'
export { type JsonEdit, keepLayout } from './json/keep-layout.ts'
export { BYTE_MARKS, removeByteMarks } from './paths/byte-marks.ts'
export { isEnvelope } from './paths/is-envelope.ts'
export {
  findJsonPathAtPosition,
  findJsonRoot,
  findJsonValue,
  type JsonChild,
  type JsonSpan,
  type JsonType,
  listJsonChildren,
  readJsonScalar,
} from './paths/json-outline.ts'
export { jsonStringsOr } from './paths/json-tokens.ts'
export { type NameOptions, selectNamed } from './paths/select-named.ts'
export {
  ANY_CHILD,
  type DeclaredNames,
  isIndex,
  MAX_UNNAMED_STEPS,
  type PathOptions,
  ValueView,
} from './paths/value-view.ts'
export {
  BRANCH_NAME,
  EVENT_FIELD,
  findEnvelope,
  findPayload,
  findUnionValue,
  findWrappedPath,
  listBranches,
  listChildren,
  listRows,
  OPERATIONS,
  openEnvelope,
  readEmbeddedJson,
  readOperation,
  TELEMETRY_LISTS,
  type TypedField,
  WRAPPER_NAMES,
} from './paths/wrappers.ts'
export { PayloadError } from './payload-error.ts'
export { isSecretSetting, listSecretParts, replaceSecretParts } from './text/config-secrets.ts'
export { CsvForm, FORMULA_PATTERN, formatCsvText, restoreCsvText } from './text/csv-text.ts'
export { formatBytes, formatRate, formatRateNumber } from './text/format-bytes.ts'
export { formatAgo, formatDuration } from './text/format-duration.ts'
export { formatNames } from './text/format-names.ts'
export { formatCompact, formatInteger, formatPercent, plural } from './text/format-number.ts'
export { splitJaas } from './text/jaas-text.ts'
export { parseProperties } from './text/java-properties.ts'
export { matchesFilter, matchesPattern, toFilterPattern } from './text/list-filter.ts'
export { MASK, PLACEHOLDER_TAG_LENGTH, showsMask } from './text/mask.ts'
export { findNearestName } from './text/nearest-name.ts'
export {
  keepFirstLineOfQuotes,
  quoteForeign,
  quoteJavaTrace,
  quoteValue,
  replaceQuotes,
  SENTENCE_FIELD,
  setQuotedField,
  showQuotes,
} from './text/quoted-text.ts'
export {
  formatTypedNumber,
  type Reading,
  readDuration,
  readNumber,
  readSize,
  readWholeNumber,
} from './text/read-amount.ts'
export { asSentence } from './text/sentence.ts'
export { splitNumber } from './text/split-number.ts'
export { ENCODING_LABELS, ENCODINGS, type Encoding } from './text/text-encoding.ts'
export { type DecimalMark, readTypedNumber, TYPED_NUMBERS } from './text/typed-number.ts'
export { isUnavailableJson, UNAVAILABLE_PARAMETER, UNAVAILABLE_VALUE } from './text/unavailable-value.ts'
export { parseDurationValue, parseRecordDuration, SECONDS_PATTERN } from './time/parse-duration.ts'
export {
  fractionNanos,
  NANOS_PER_MS,
  parseEpoch,
  parseIsoTimeMs,
  parseRecordTime,
} from './time/record-time.ts'
export { findDayOrder, isTimeArray, toIsoForm } from './time/time-forms.ts'
export { type DisplayZone, openDisplayZone, resolveZoneId, toInstantMs } from './time/zone-offset.ts'
