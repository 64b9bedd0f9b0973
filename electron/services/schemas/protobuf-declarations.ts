/** Finds messages and fields in the text of a `.proto` file. */
import { type ProtoToken, protoTokens } from '#broker/data/serde'

/**
 * Returns the character offset of a declaration, or null. `path` lists nested message names, then a field number or
 * oneof name: `#/Order/Address/3`.
 */
export function findDeclarationOffset(text: string, path: string): number | null {
  const [lastSegment = '', ...outerSegments] = path.split('/').slice(1).reverse()
  const messageNames = outerSegments.reverse()
  /** The names of the enclosing blocks. Null for blocks other than `message`, such as `oneof`. */
  const enclosingBlocks: (string | null)[] = []
  let statement: ProtoToken[] = []
  for (const { text: token, offset } of protoTokens(text)) {
    if (token === '}') enclosingBlocks.pop()
    else if (token === '{' || token === ';') {
      const isInTargetMessage =
        enclosingBlocks.filter((name) => name !== null).join('/') === messageNames.join('/')
      const declarationOffset = isInTargetMessage ? findInStatement(statement, lastSegment) : null
      if (declarationOffset !== null) return declarationOffset
      const [keyword, name] = statement
      if (token === '{') enclosingBlocks.push(keyword?.text === 'message' ? (name?.text ?? null) : null)
    }
    if (token === '{' || token === ';' || token === '}') statement = []
    else statement.push({ text: token, offset })
  }
  return null
}

/**
 * Returns the character offset of NAME if the statement is a matching `message NAME`, `enum NAME`, `oneof NAME` or
 * `TYPE NAME = NUMBER`. Otherwise returns null.
 */
function findInStatement(statement: readonly ProtoToken[], nameOrNumber: string): number | null {
  const [keyword, name] = statement
  if (['message', 'enum', 'oneof'].includes(keyword?.text ?? '') && name?.text === nameOrNumber)
    return name.offset
  const equalsIndex = statement.findIndex(({ text }) => text === '=')
  if (equalsIndex < 2 || statement[equalsIndex + 1]?.text !== nameOrNumber) return null
  return statement[equalsIndex - 1]?.offset ?? null
}
