/**
 * Decides which calls are masked, and masks what SQL, streaming queries and assistants see.
 *
 * SQL and assistants get keyed placeholders (`placeholder-masker.ts`), so that joins still match. The SQL engine refuses
 * a statement that needs more.
 */

export { ColumnMasker, type SqlCatalog } from './column-masker.ts'
export { maskServices } from './masking-gate.ts'
export { createPlaceholderMasker, derivePlaceholderKey } from './placeholder-masker.ts'
