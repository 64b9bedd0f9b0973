import { assert } from '#broker/base/assert'
import { type SqlSpan, tokenizeSql } from '#contract/logic/sql/sql-text'
import { byteToCharOffset, type EditedText } from './edited-text.ts'
import { allNodes, listOperands, type SyntaxNode } from './syntax-tree.ts'

/** Finds the nodes of a syntax tree in the text of their statement. */
export class NodeTokens {
  readonly list: readonly SqlSpan[]
  readonly #statement: EditedText

  constructor(statement: EditedText) {
    this.#statement = statement
    this.list = tokenizeSql(statement.text)
  }

  /** Returns the index of the first token of a node. */
  indexOf(node: SyntaxNode): number {
    const offset = this.#offsetOf(node)
    return this.list.findIndex(({ end }) => end > offset)
  }

  /** Returns the text of the argument of COLUMNS. The location of a node can leave out its start, as that of a chained call does. */
  textOfSelector(argument: SyntaxNode): string {
    const { list } = this
    const innerIndex = this.indexOf(allNodes(argument).find((node) => node.query_location) ?? {})
    const first = list.findLastIndex(
      ({ text }, index) => index < innerIndex && /^columns$/i.test(text) && list[index + 1]?.text === '(',
    )
    assert(first >= 0, 'the argument of COLUMNS follows that word')
    let last = first + 1
    for (let depth = 1; depth > 0 && last < list.length; ) {
      last += 1
      depth += Number(list[last]?.text === '(') - Number(list[last]?.text === ')')
    }
    return this.#statement.text.slice(list[first + 1]?.end, list[last]?.start)
  }

  /** Returns the position of a node in the text that the user wrote. */
  originalOffsetOf(node: SyntaxNode): number {
    return this.#statement.originalOffset(this.#offsetOf(node))
  }

  /** Returns the operands of the call or comparison at a position of the user's text. */
  findOperands(tree: SyntaxNode, originalOffset: number): SyntaxNode[] {
    const operandLists = allNodes(tree)
      .filter((node) => node.query_location && listOperands(node).length > 0)
      .filter((node) => this.originalOffsetOf(node) === originalOffset)
      .map(listOperands)
    return operandLists.at(-1) ?? []
  }

  #offsetOf({ query_location: location = 0 }: SyntaxNode): number {
    return byteToCharOffset(this.#statement.text, location)
  }
}
