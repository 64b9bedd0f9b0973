/** Walks and rewrites expressions. */
import { assertNever } from '../../../base/index.ts'
import type { Expression } from './ast.ts'

/** Returns a copy of an expression whose direct children were replaced, from left to right. */
function mapChildren(node: Expression, replace: (child: Expression) => Expression): Expression {
  switch (node.kind) {
    case 'null':
    case 'boolean':
    case 'integer':
    case 'bigint':
    case 'double':
    case 'decimal':
    case 'string':
    case 'column':
    case 'lambdaVariable':
    case 'timeUnit':
      return node
    case 'call':
      return { ...node, arguments: node.arguments.map((child) => replace(child)) }
    case 'lambda':
      return { ...node, body: replace(node.body) }
    case 'sign':
    case 'not':
    case 'isNull':
    case 'cast':
      return { ...node, operand: replace(node.operand) }
    case 'arithmetic':
    case 'comparison':
    case 'logical':
      return { ...node, left: replace(node.left), right: replace(node.right) }
    case 'between':
      return { ...node, operand: replace(node.operand), low: replace(node.low), high: replace(node.high) }
    case 'in':
      return { ...node, operand: replace(node.operand), items: node.items.map((child) => replace(child)) }
    case 'like':
      return { ...node, operand: replace(node.operand), pattern: replace(node.pattern) }
    case 'case':
      return {
        ...node,
        operand: node.operand && replace(node.operand),
        branches: node.branches.map(({ when, result }) => ({ when: replace(when), result: replace(result) })),
        otherwise: node.otherwise && replace(node.otherwise),
      }
    case 'array':
      return { ...node, items: node.items.map((child) => replace(child)) }
    case 'map':
      return {
        ...node,
        entries: node.entries.map(({ key, value }) => ({ key: replace(key), value: replace(value) })),
      }
    case 'struct':
      return { ...node, fields: node.fields.map(({ name, value }) => ({ name, value: replace(value) })) }
    case 'subscript':
      return { ...node, base: replace(node.base), index: replace(node.index) }
    case 'field':
      return { ...node, base: replace(node.base) }
    default:
      return assertNever(node)
  }
}

/** Returns the direct children of an expression, from left to right. */
export function childrenOf(node: Expression): Expression[] {
  const children: Expression[] = []
  mapChildren(node, (child) => {
    children.push(child)
    return child
  })
  return children
}

/** Rewrites an expression from the top. Where `replace` returns a node, its children are not visited. */
export function rewrite(node: Expression, replace: (node: Expression) => Expression | undefined): Expression {
  return replace(node) ?? mapChildren(node, (child) => rewrite(child, replace))
}

/** Returns the outermost nodes that match, from left to right. */
export function findNodes<Found extends Expression>(
  root: Expression,
  isMatch: (node: Expression) => node is Found,
): Found[] {
  return isMatch(root) ? [root] : childrenOf(root).flatMap((child) => findNodes(child, isMatch))
}

/** Returns a text that is equal for two expressions if they differ only in their spans and spellings. */
export function fingerprintOf(node: Expression): string {
  return JSON.stringify(node, (name, value: unknown) =>
    name === 'span' || name === 'isStandard' ? undefined : value,
  )
}
