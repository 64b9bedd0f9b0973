/** Finds messages and fields in the text of a `.proto` file. */
import { type ProtoToken, protoTokens } from '#broker/serde/protobuf/proto-tokens'

/**
 * Returns the character offset of a declaration, or null. `path` lists nested message names, then a field number or
 * oneof name: `#/Order/Address/3`.
 */
export function findDeclarationOffset(text: string, path: string): number | null {
  const [last = '', ...outer] = path.split('/').slice(1).reverse()
  const messages = outer.reverse()
  /** The names of the enclosing blocks. Null for blocks other than `message`, such as `oneof`. */
  const enclosingBlocks: (string | null)[] = []
  let statement: ProtoToken[] = []
  for (const { text: token, offset } of protoTokens(text)) {
    if (token === '}') enclosingBlocks.pop()
    else if (token === '{' || token === ';') {
      const isInTargetMessage =
        enclosingBlocks.filter((name) => name !== null).join('/') === messages.join('/')
      const found = isInTargetMessage ? findInStatement(statement, last) : null
      if (found !== null) return found
      const [keyword, name] = statement
      if (token === '{') enclosingBlocks.push(keyword?.text === 'message' ? (name?.text ?? null) : null)
    }
    if (token === '{' || token === ';' || token === '}') statement = []
    else statement.push({ text: token, offset })
  }
  return null
}

/** Finds `message NAME`, `oneof NAME` or `TYPE NAME = NUMBER`. */
function findInStatement(statement: readonly ProtoToken[], wanted: string): number | null {
  const [keyword, name] = statement
  if ((keyword?.text === 'message' || keyword?.text === 'oneof') && name?.text === wanted) return name.offset
  const equals = statement.findIndex(({ text }) => text === '=')
  if (equals < 2 || statement[equals + 1]?.text !== wanted) return null
  return statement[equals - 1]?.offset ?? null
}
