/** Writes expressions in Flink SQL, with the meaning that they have in streaming SQL. */
import { assertNever } from '../../../base/index.ts'
import { compileExpression } from '../expressions/compile-expression.ts'
import type { Scope } from '../expressions/scope.ts'
import { BUILT_IN_FUNCTIONS } from '../functions/function-registry.ts'
import type { Expression, ExpressionOf } from '../language/ast.ts'
import { fingerprintOf } from '../language/expression-tree.ts'
import { quoteText } from '../language/suggest-name.ts'
import { findCast } from '../types/cast.ts'
import { formatType, isNumeric, NULL_TYPE, type SqlType, STRING, TIMESTAMP } from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { createTextWriter } from '../types/value-text.ts'
import { FLINK_FUNCTIONS } from './flink-functions.ts'
import type { FlinkReport } from './flink-report.ts'
import { readStored, type StoredColumn } from './flink-table.ts'
import { quote, writeType } from './flink-text.ts'

/** A value that Flink has already: a column, or the result of an earlier step. */
export type KnownValue = Omit<StoredColumn, 'name'> & { readonly sql: string }

/** Translates the expressions of one query. */
export class FlinkExpressions {
  readonly #scope: Scope
  readonly #report: FlinkReport
  readonly #knownValues = new Map<string, KnownValue>()

  /** `scope` must know the types of all columns and aggregates. */
  constructor(scope: Scope, report: FlinkReport) {
    this.#scope = scope
    this.#report = report
  }

  /** From now on, an equal expression is written as this value. */
  define(node: Expression, value: string | KnownValue): void {
    const known =
      typeof value === 'string' ? { sql: value, type: this.typeOf(node), isJsonText: false } : value
    this.#knownValues.set(fingerprintOf(node), known)
  }

  typeOf(node: Expression): SqlType {
    return node.kind === 'timeUnit' || node.kind === 'lambda'
      ? NULL_TYPE
      : compileExpression(node, this.#scope).type
  }

  /** Writes a condition, where null counts as false anyway. */
  writeCondition(node: Expression): string {
    if (this.#knownValues.has(fingerprintOf(node))) return this.write(node)
    if (node.kind === 'logical')
      return `(${this.writeCondition(node.left)} ${node.operator} ${this.writeCondition(node.right)})`
    const isPlain =
      node.kind === 'comparison' || ((node.kind === 'between' || node.kind === 'in') && !node.isNegated)
    return isPlain ? this.#writeTest(node) : this.write(node)
  }

  /** The result needs no parentheses around it. */
  write(node: Expression): string {
    const known = this.#findKnown(node)
    if (known === undefined) return this.#writeNode(node)
    const type = this.typeOf(node)
    return (
      readStored(known.sql, known, type) ??
      this.#report.refuse(
        `Flink cannot read the times in a value of the type ${formatType(type)}.`,
        node.span,
      )
    )
  }

  /** Follows fields and items in the stored value, whose names can have another letter case. */
  #findKnown(node: Expression): KnownValue | undefined {
    const known = this.#knownValues.get(fingerprintOf(node))
    if (known !== undefined || (node.kind !== 'field' && node.kind !== 'subscript')) return known
    const baseType = this.typeOf(node.base)
    const { sql, type } = this.#findKnown(node.base) ?? {
      sql: `(${this.#writeNode(node.base)})`,
      type: baseType,
    }
    const part = (text: string, partType: SqlType) => ({ sql: text, type: partType, isJsonText: false })
    if (node.kind === 'field') {
      const index =
        baseType.kind === 'STRUCT' ? baseType.fields.findIndex(({ name }) => name === node.name) : -1
      const field = type.kind === 'STRUCT' ? type.fields[index] : undefined
      return field && part(`${sql}.${quote(field.name)}`, field.type)
    }
    const index = this.write(node.index)
    if (type.kind === 'MAP') return part(`${sql}[${index}]`, type.value)
    // A negative position counts from the end.
    const isPositive = node.index.kind === 'integer' && node.index.value > 0
    const position = isPositive
      ? index
      : `CASE WHEN ${index} < 0 THEN CARDINALITY(${sql}) + 1 + ${index} ELSE NULLIF(${index}, 0) END`
    return type.kind === 'ARRAY' ? part(`${sql}[${position}]`, type.item) : undefined
  }

  #writeNode(node: Expression): string {
    switch (node.kind) {
      case 'null':
        return 'NULL'
      case 'boolean':
        return node.value ? 'TRUE' : 'FALSE'
      case 'integer':
        return String(node.value)
      case 'double':
        return `CAST(${node.value.toExponential()} AS DOUBLE)`
      case 'bigint':
      case 'decimal':
        return node.text
      case 'string':
        return quoteText(node.value)
      case 'timeUnit':
        return node.unit
      case 'sign':
        return `(${node.operator} ${this.write(node.operand)})`
      case 'arithmetic':
        return this.#writeArithmetic(node)
      // In streaming SQL, a comparison with null is false, and not null.
      case 'comparison':
        return `((${this.#writeTest(node)}) IS TRUE)`
      case 'between':
      case 'in':
        return `((${this.#writeTest(node)}) IS ${node.isNegated ? 'NOT ' : ''}TRUE)`
      case 'logical':
        return `(${this.write(node.left)} ${node.operator} ${this.write(node.right)})`
      case 'not':
        return `(NOT ${this.write(node.operand)})`
      case 'isNull':
        return `(${this.write(node.operand)} IS ${node.isNegated ? 'NOT ' : ''}NULL)`
      case 'like': {
        const escape = node.escape === null ? '' : ` ESCAPE ${quoteText(node.escape)}`
        return `(${this.write(node.operand)} ${node.isNegated ? 'NOT ' : ''}LIKE ${this.write(node.pattern)}${escape})`
      }
      case 'case': {
        const write = (condition: Expression) =>
          node.operand === null ? this.writeCondition(condition) : this.write(condition)
        const branches = node.branches.map(
          ({ when, result }) => ` WHEN ${write(when)} THEN ${this.write(result)}`,
        )
        return `CASE${node.operand ? ` ${this.write(node.operand)}` : ''}${branches.join('')}${node.otherwise ? ` ELSE ${this.write(node.otherwise)}` : ''} END`
      }
      case 'cast':
        return this.#writeCast(node.operand, this.typeOf(node))
      case 'array':
        return this.#construct(node, 'ARRAY[]', node.items)
      case 'map':
        return this.#construct(
          node,
          'MAP[]',
          node.entries.flatMap(({ key, value }) => [key, value]),
        )
      case 'struct':
        return this.#construct(
          node,
          'ROW()',
          node.fields.map(({ value }) => value),
        )
      case 'call':
        return this.#writeCall(node)
      case 'column':
      case 'field':
      case 'subscript':
      case 'lambda':
      case 'lambdaVariable':
        return this.#report.refuse('Loupe cannot write this expression in Flink SQL.', node.span)
      default:
        return assertNever(node)
    }
  }

  #construct(node: Expression, form: string, parts: readonly Expression[]): string {
    if (parts.length === 0) return this.#report.refuse('Flink has no empty ARRAY, MAP or STRUCT.', node.span)
    const list = parts.map((part) => this.write(part)).join(', ')
    return `CAST(${form.slice(0, -1)}${list}${form.slice(-1)} AS ${writeType(this.typeOf(node))})`
  }

  #writeArithmetic(node: ExpressionOf<'arithmetic'>): string {
    const [left, right] = [this.write(node.left), this.write(node.right)]
    const { kind } = this.typeOf(node)
    if (kind === 'STRING') return `(COALESCE(${left}, 'null') || COALESCE(${right}, 'null'))`
    const divides = node.operator === '/' || node.operator === '%'
    if (divides && kind === 'DECIMAL')
      this.#report.differences.add('A DECIMAL division that is not exact is null in Loupe. Flink rounds it.')
    if (node.operator === '%' && kind === 'DOUBLE')
      return this.#report.refuse('Flink has no remainder of a DOUBLE.', node.span)
    // A division by zero would fail the job.
    const needsGuard =
      divides && kind !== 'DOUBLE' && !(node.right.kind === 'integer' && node.right.value !== 0)
    const sql = `(${left} ${node.operator} ${needsGuard ? `NULLIF(${right}, 0)` : right})`
    return node.operator === '%' ? `CAST(${sql} AS ${writeType(this.typeOf(node))})` : sql
  }

  #writeTest(node: ExpressionOf<'comparison' | 'between' | 'in'>): string {
    if (node.kind === 'comparison') {
      const operator = node.operator === '!=' ? '<>' : node.operator
      return `${this.#writeSide(node.left, node.right)} ${operator} ${this.#writeSide(node.right, node.left)}`
    }
    const [operand, side] = [
      this.write(node.operand),
      (other: Expression) => this.#writeSide(other, node.operand),
    ]
    return node.kind === 'in'
      ? `${operand} IN (${node.items.map(side).join(', ')})`
      : `${operand} BETWEEN ${side(node.low)} AND ${side(node.high)}`
  }

  /** Streaming SQL converts a text to the type of the other side. */
  #writeSide(side: Expression, other: Expression): string {
    const type = this.typeOf(other)
    if (this.typeOf(side).kind !== 'STRING' || type.kind === 'STRING') return this.write(side)
    const isRowTime =
      type.kind === 'BIGINT' &&
      other.kind === 'column' &&
      /(^|_)(ROWTIME|WINDOWSTART|WINDOWEND)$/.test(other.name)
    if (side.kind === 'string' && isRowTime) return String(Number(findCast(STRING, TIMESTAMP)?.(side.value)))
    return this.#writeCast(side, type)
  }

  #writeCast(operand: Expression, type: SqlType): string {
    const [sql, from] = [this.write(operand), this.typeOf(operand)]
    const cast = `CAST(${sql} AS ${writeType(type)})`
    if (from.kind === 'NULL' || from.kind === type.kind) return cast
    if (operand.kind === 'string' && isTimeKind(type.kind))
      return `${type.kind} ${quoteText(createTextWriter(type)(findCast(STRING, type)?.(operand.value) ?? 0).replace('T', ' '))}`
    // A text that does not fit would fail the job.
    if (from.kind === 'STRING')
      return `TRY_CAST(${type.kind === 'TIMESTAMP' ? `REPLACE(${sql}, 'T', ' ')` : sql} AS ${writeType(type)})`
    if (type.kind !== 'STRING' || isNumeric(from) || from.kind === 'DATE') return cast
    if (from.kind === 'BOOLEAN') return `LOWER(${cast})`
    if (from.kind === 'TIMESTAMP') return `REPLACE(${cast}, ' ', 'T')`
    return this.#report.refuse(
      `Flink writes a ${from.kind} as another text, so this CAST has no equal.`,
      operand.span,
    )
  }

  #writeCall(node: ExpressionOf<'call'>): string {
    const { name, arguments: nodes, span } = node
    if (!BUILT_IN_FUNCTIONS.has(name))
      return this.#report.refuse(`${name} is your own function, which Flink cannot run.`, span)
    const write = FLINK_FUNCTIONS.get(name)
    if (write === undefined)
      return this.#report.refuse(`Loupe knows no equal of the function ${name} in Flink.`, span)
    if (name.endsWith('_BY_OFFSET'))
      this.#report.differences.add(
        `For ${name}, Flink takes the records in the order of their arrival. That is the order of the offsets only within a partition.`,
      )
    if (/^(PARSE_|STRINGTO)/.test(name))
      this.#report.differences.add(`In ${name}, Flink ignores a time zone in the text.`)
    const type = nodes[0] === undefined ? NULL_TYPE : this.typeOf(nodes[0])
    const sql = write({
      sql: nodes.map((argument) => this.write(argument)),
      nodes,
      type,
      resultType: this.typeOf(node),
    })
    return sql ?? this.#report.refuse(`Flink has no equal of ${name} with these arguments.`, span)
  }
}
