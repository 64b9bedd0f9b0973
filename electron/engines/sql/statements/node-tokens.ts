import { type SqlSpan, tokenizeSql } from '#logic/sql/sql-text'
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
