export { ColumnMasker, type SqlCatalog } from './column-masker.ts'
export { maskServices } from './masking-gate.ts'
export { createPlaceholderMasker, derivePlaceholderKey } from './placeholder-masker.ts'
