/** Checks the joins of a query, and decides their keys. */
import type { ColumnReference, Expression, Join, Query, SourceKind } from '../language/ast.ts'
import { findNodes, fingerprintOf } from '../language/expression-tree.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { containsType } from '../types/sql-type.ts'
import { columnsOf } from './data-source.ts'
import { columnReference, type PlanContext } from './plan-context.ts'
import type { QueryNames, QuerySource } from './resolve-names.ts'

/** One join. The left side is the result of all joins before it. */
export interface JoinStep {
  readonly clause: Join
  readonly right: QuerySource
  readonly leftKey: Expression
  readonly rightKey: Expression
  readonly isForeignKey: boolean
  /** True if the keys contain texts that MySQL compares without their letter case and accents. */
  readonly ignoresCase: boolean
  /** Whether a side's key is its join expression already. */
  readonly isLeftKeyed: boolean
  readonly isRightKeyed: boolean
  /** The expressions that equal the result's key. Empty after a full join, and for a key with several columns. */
  readonly keyExpressions: readonly Expression[]
}

/** Returns true for a column reference. */
export function isColumn(node: Expression): node is ColumnReference {
  return node.kind === 'column'
}

/** Returns references to the key columns of a source. */
export function keyReferencesOf({ alias, source, span }: QuerySource): ColumnReference[] {
  return columnsOf(source, 'key').map(({ name }) => columnReference(alias, name, span))
}

/** Returns true if the list contains an equal expression. */
export function includesExpression(list: readonly Expression[], expression: Expression): boolean {
  const fingerprint = fingerprintOf(expression)
  return list.some((other) => fingerprintOf(other) === fingerprint)
}

/** @throws KsqlError */
export function analyzeJoins(query: Query, names: QueryNames, context: PlanContext): JoinStep[] {
  const [first] = names.sources
  const steps: JoinStep[] = []
  let keyExpressions: readonly Expression[] = singleKeyOf(first)
  for (const [index, clause] of query.joins.entries()) {
    const right = names.getSource(clause.relation.alias, clause.span)
    const { leftKey, rightKey } = splitCondition(clause, { names, leftCount: index + 1 })
    const hasWholeKey = first.source.kind === 'TABLE' && listsWholeKey(rightKey, right)
    // MySQL has no full join.
    const ignoresCase =
      context.ignoresCase === true &&
      (first.source.kind === 'STREAM' || !/RIGHT|OUTER/.test(clause.type)) &&
      right.source.window === null &&
      containsType(names.typeOf(rightKey, context), ({ kind }) => kind === 'STRING')
    const isLeftKeyed = !hasWholeKey && !ignoresCase && includesExpression(keyExpressions, leftKey)
    const isRightKeyed =
      (right.source.kind === 'TABLE' || !ignoresCase) &&
      (hasWholeKey || includesExpression(singleKeyOf(right), rightKey))
    const isForeignKey = first.source.kind === 'TABLE' && !isLeftKeyed
    if (clause.type === 'OUTER') keyExpressions = []
    else if (!isForeignKey) keyExpressions = [...(isLeftKeyed ? keyExpressions : [leftKey]), rightKey]
    const step = {
      clause,
      right,
      leftKey,
      rightKey,
      isForeignKey,
      ignoresCase,
      isLeftKeyed,
      isRightKeyed,
      keyExpressions,
    }
    checkKinds(step, first.source.kind)
    if (isForeignKey) checkForeignKey(step, { first, isAllowed: index === 0 || context.followsSql === true })
    else checkCoPartitioning(step, first)
    steps.push(step)
  }
  return steps
}

/** True if the first join of two tables is a right join, or an inner join that follows a foreign key from right to left. */
export function canSwapFirstJoin({ joins: [clause] }: Query, names: QueryNames): boolean {
  const [left, right] = names.sources
  if (clause === undefined || right === undefined || /LEFT|OUTER/.test(clause.type)) return false
  const { leftKey, rightKey } = splitCondition(clause, { names, leftCount: 1 })
  return (
    [left, right].every(({ source }) => source.kind === 'TABLE') &&
    includesExpression(singleKeyOf(left), leftKey) &&
    (clause.type === 'RIGHT' || !includesExpression(singleKeyOf(right), rightKey))
  )
}

/** True for a struct of all columns of a captured table's key, if that has several. */
export function listsWholeKey(expression: Expression, right: QuerySource): boolean {
  const keys = keyReferencesOf(right).map(fingerprintOf)
  return (
    right.source.capture?.isTyped === true &&
    keys.length > 1 &&
    expression.kind === 'struct' &&
    expression.fields.map(({ value }) => fingerprintOf(value)).join() === keys.join()
  )
}

function singleKeyOf(source: QuerySource): Expression[] {
  const references = keyReferencesOf(source)
  return references.length === 1 ? references : []
}

function splitCondition(
  { on, relation }: Join,
  { names, leftCount }: { names: QueryNames; leftCount: number },
) {
  const condition = names.resolve(on)
  if (condition.kind !== 'comparison' || condition.operator !== '=') {
    throw new KsqlError(
      'A join needs exactly one condition, of the form left = right. Put a filter into WHERE, or, for an outer join, into a table of its own. Two streams can also compare STRUCTs of several columns.',
      on.span,
    )
  }
  const aliasOf = (side: Expression) => {
    const aliases = new Set(findNodes(side, isColumn).map((column) => column.source))
    if (aliases.size !== 1)
      throw new KsqlError(
        'Each side of a join condition must use the columns of exactly one source.',
        side.span,
      )
    return [...aliases][0]
  }
  const [leftKey, rightKey] =
    aliasOf(condition.left) === relation.alias
      ? [condition.right, condition.left]
      : [condition.left, condition.right]
  const leftAlias = aliasOf(leftKey)
  if (
    aliasOf(rightKey) !== relation.alias ||
    !names.sources.slice(0, leftCount).some(({ alias }) => alias === leftAlias)
  ) {
    throw new KsqlError(
      `The condition must compare ${quoteName(relation.alias)} with a source that stands before it.`,
      on.span,
    )
  }
  return { leftKey, rightKey }
}

function checkKinds(
  { clause, right, rightKey, isLeftKeyed, isRightKeyed }: JoinStep,
  leftKind: SourceKind,
): void {
  const name = quoteName(right.source.name)
  if (right.source.kind === 'STREAM') {
    if (leftKind === 'TABLE')
      throw new KsqlError(
        `A table cannot be joined with a stream. Put the stream ${name} first.`,
        clause.span,
      )
    if (clause.within === null)
      throw new KsqlError(
        'A join of two streams needs a time range, such as WITHIN 1 HOUR before ON.',
        clause.span,
      )
    return
  }
  if (clause.within !== null)
    throw new KsqlError(`WITHIN applies only to two streams, and ${name} is a table.`, clause.within.span)
  if (leftKind === 'STREAM' && (clause.type === 'RIGHT' || clause.type === 'OUTER')) {
    throw new KsqlError('A stream can be joined with a table only by JOIN or LEFT JOIN.', clause.span)
  }
  if (!isRightKeyed) {
    const keyNames = columnsOf(right.source, 'key').map((column) => quoteName(column.name))
    const rule =
      keyNames.length === 1
        ? `on its primary key, ${keyNames.join('')}`
        : `on a primary key of one column, but its key is ${keyNames.join(', ')}`
    const advice =
      leftKind === 'TABLE' && isLeftKeyed
        ? ` Group ${name} by this column in a table of its own, and join that table.${clause.type === 'INNER' ? ` Or put ${name} first.` : ''}`
        : ''
    throw new KsqlError(`The table ${name} can be joined only ${rule}.${advice}`, rightKey.span)
  }
}

function checkForeignKey(
  { clause, right, leftKey }: JoinStep,
  { first, isAllowed }: { first: QuerySource; isAllowed: boolean },
): void {
  if (!isAllowed)
    throw new KsqlError(
      'This is not the key of the joins before it, and only the first join of a query can use a foreign key.',
      leftKey.span,
    )
  if (clause.type === 'RIGHT' || clause.type === 'OUTER')
    throw new KsqlError('A join on a foreign key must be a JOIN or a LEFT JOIN.', clause.span)
  if (first.source.window !== null || right.source.window !== null)
    throw new KsqlError('Windowed tables cannot be joined on a foreign key.', clause.span)
}

function checkCoPartitioning(
  { clause, right: { source: right }, isLeftKeyed, isRightKeyed }: JoinStep,
  { source: left }: QuerySource,
): void {
  const [leftName, rightName] = [quoteName(left.name), quoteName(right.name)]
  if (left.partitionCount !== right.partitionCount) {
    throw new KsqlError(
      `${leftName} and ${rightName} are not co-partitioned: their topics have ${left.partitionCount} and ${right.partitionCount} partitions. ` +
        `Join a copy instead: CREATE ${right.kind} … WITH (PARTITIONS = ${left.partitionCount}) AS SELECT * FROM ${rightName};`,
      clause.span,
    )
  }
  if (left.window === null && right.window === null) return
  if (
    left.window === null ||
    right.window === null ||
    (left.window.type === 'SESSION') !== (right.window.type === 'SESSION')
  ) {
    const describe = ({ window }: typeof left) => (window === null ? 'no windows' : `${window.type} windows`)
    throw new KsqlError(
      `The keys cannot match: ${leftName} has ${describe(left)}, and ${rightName} has ${describe(right)}.`,
      clause.span,
    )
  }
  if (!isLeftKeyed || !isRightKeyed)
    throw new KsqlError('Windowed sources can be joined only on their keys.', clause.on.span)
}
