/**
 * Decides which calls are masked, and masks what SQL, streaming queries and assistants see. Copies and exports get their
 * replacements from here, and the rule for the other places that repeat a hidden value (ADR 47).
 *
 * SQL and assistants get keyed placeholders (`placeholder-masker.ts`), so that joins still match. The SQL engine refuses
 * a statement that needs more.
 */

export { ColumnMasker, type SqlCatalog } from './column-masker.ts'
export {
  createWordFinder,
  hasWord,
  isDistinctive,
  isRepeat,
  listRemoved,
  replaceWords,
} from './distinctive-text.ts'
export { createCopyMasker } from './mask-copies.ts'
export { maskServices } from './masking-gate.ts'
export { createPlaceholderMasker, derivePlaceholderKey } from './placeholder-masker.ts'
export { Hasher } from './replacements/hasher.ts'
export { Pseudonyms } from './replacements/pseudonyms.ts'
