/** The rule for the types of key columns. */
import type { Span } from '../language/ast.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { containsType, formatType, type SqlType } from '../types/sql-type.ts'

/** @throws KsqlError if values of this type cannot be a key. */
export function checkKeyType(type: SqlType, span?: Span): void {
  if (containsType(type, (part) => part.kind === 'MAP')) {
    throw new KsqlError(
      `A key cannot have the type ${formatType(type)}, because equal maps can have different bytes.`,
      span,
    )
  }
  if (type.kind === 'NULL') throw new KsqlError('A key needs a type. Write CAST(NULL AS …).', span)
}
