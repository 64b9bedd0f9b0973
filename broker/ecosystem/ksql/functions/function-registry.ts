import { AGGREGATE_FUNCTIONS } from './aggregates.ts'
import { COLLECTION_FUNCTIONS, TABLE_FUNCTIONS } from './collections.ts'
import type { FunctionRegistry } from './function-types.ts'
import { JSON_FUNCTIONS } from './json.ts'
import { NUMBER_FUNCTIONS } from './numbers.ts'
import { PATTERN_FUNCTIONS } from './patterns.ts'
import { STRING_FUNCTIONS } from './strings.ts'
import { TIME_FUNCTIONS } from './times.ts'

/** All built-in functions. */
export const BUILT_IN_FUNCTIONS: FunctionRegistry = new Map(
  [
    ...NUMBER_FUNCTIONS,
    ...STRING_FUNCTIONS,
    ...PATTERN_FUNCTIONS,
    ...JSON_FUNCTIONS,
    ...TIME_FUNCTIONS,
    ...COLLECTION_FUNCTIONS,
    ...TABLE_FUNCTIONS,
    ...AGGREGATE_FUNCTIONS,
  ].map((definition) => [definition.name, definition]),
)
