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
