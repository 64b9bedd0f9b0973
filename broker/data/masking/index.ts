/**
 * Hides the sensitive parts of records.
 *
 * - Masking fails closed: in text that is not JSON, a label that matches a rule hides the text that follows it.
 * - Only `labels.ts` decides what a pair of a name and a value is.
 * - The words that distinguish sensitive fields from harmless ones are data, in `contract/types/default-masking.ts`.
 */

export { compileName, ROOT_PLACE, type RulePlace } from './field-rules.ts'
export { findLabels, type Member } from './labels.ts'
export {
  CONNECT_SCHEMA_KEYS,
  CONNECTOR_CONFIG,
  type MaskContext,
  Masker,
  type MaskerRules,
} from './masker.ts'
export { findLabelledValues, type IsWanted, replaceRanges } from './text-labels.ts'
export { VALUE_CHECKS } from './value-checks.ts'
