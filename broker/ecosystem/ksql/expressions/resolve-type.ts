import type { TypeNode } from '../language/ast.ts'
import { hintAtType } from '../language/dialect-hints.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { arrayOf, decimalOf, mapOf, type SqlType, structOf } from '../types/sql-type.ts'

const MAX_PRECISION = 1_000

/** Returns the type that a statement names. @throws KsqlError. */
export function resolveType(node: TypeNode, findCustomType?: (name: string) => SqlType | undefined): SqlType {
  const resolve = (part: TypeNode) => resolveType(part, findCustomType)
  switch (node.kind) {
    case 'primitive':
      return { kind: node.name }
    case 'decimal':
      if (
        node.precision < 1 ||
        node.precision > MAX_PRECISION ||
        node.scale < 0 ||
        node.scale > node.precision
      )
        throw new KsqlError(
          `The precision of a DECIMAL must be from 1 to ${MAX_PRECISION}, and its scale from 0 to the precision.`,
          node.span,
        )
      return decimalOf(node.precision, node.scale)
    case 'array':
      return arrayOf(resolve(node.element))
    case 'map':
      return mapOf(resolve(node.key), resolve(node.value))
    case 'struct':
      checkFieldNames(node)
      return structOf(node.fields.map(({ name, type }) => ({ name, type: resolve(type) })))
    case 'custom': {
      const type = findCustomType?.(node.name)
      if (type === undefined)
        throw new KsqlError(
          `The type ${node.name} is unknown.${hintAtType(node.name) || ' SHOW TYPES lists the custom types.'}`,
          node.span,
        )
      return type
    }
  }
}

/** @throws KsqlError if a name occurs twice. */
export function checkFieldNames({
  fields,
  span,
}: {
  readonly fields: readonly { readonly name: string }[]
  readonly span: TypeNode['span']
}): void {
  const names = new Set<string>()
  for (const { name } of fields) {
    if (names.has(name)) throw new KsqlError(`The struct has two fields named ${name}.`, span)
    names.add(name)
  }
}
