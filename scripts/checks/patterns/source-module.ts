/** Parses source files on demand, and finds the declaration of a name, also across imports. */
import { type ESTree, parseSync } from 'vite'
import { resolveSpecifier } from '../import-graph.ts'

export type Node = ESTree.Node

export interface SourceModule {
  readonly name: string
  readonly text: string
  readonly program: ESTree.Program
  readonly comments: readonly { readonly value: string; readonly start: number; readonly end: number }[]
}

/** Returns null if the file is not a source file of the repository. */
export type LoadModule = (name: string) => SourceModule | null

/** A place in a file. `ancestors` starts with the program. */
export interface Scope {
  readonly module: SourceModule
  readonly ancestors: readonly Node[]
}

export interface Declaration {
  /** The value of a constant, a function, or the parameter of a function. */
  readonly node: Node
  readonly scope: Scope
}

export function createModuleLoader(read: (name: string) => string | null): LoadModule {
  const modules = new Map<string, SourceModule | null>()
  const parse = (name: string): SourceModule | null => {
    const text = read(name)
    if (text === null) return null
    const { program, comments } = parseSync(name, text, { preserveParens: false })
    return { name, text, program, comments }
  }
  return (name) => {
    if (!modules.has(name)) modules.set(name, parse(name))
    return modules.get(name) ?? null
  }
}

export function listChildren(node: Node): Node[] {
  return Object.values(node).flat().filter(isNode)
}

/** Returns null for a variable that can change, for a destructured name, and for an import from a package. */
export function findDeclaration(name: string, scope: Scope, load: LoadModule): Declaration | null {
  for (const [index, ancestor] of [...scope.ancestors.entries()].toReversed()) {
    const outerScope = { module: scope.module, ancestors: scope.ancestors.slice(0, index + 1) }
    const parameters: readonly Node[] = 'params' in ancestor ? ancestor.params : []
    const parameter = parameters.find((each) => isBinding(each, name))
    if (parameter !== undefined) {
      const node = listDescendants(parameter).findLast(
        (each) => each.type === 'Identifier' && each.name === name,
      )
      return node ? { node, scope: outerScope } : null
    }
    for (const statement of listChildren(ancestor)) {
      const declaration = readDeclaration(name, statement, { scope: outerScope, load })
      if (declaration !== undefined) return declaration
    }
  }
  return null
}

/** Returns the argument of each call for a parameter, or null unless the function is only called, and only in its file. */
export function findArguments({ node, scope }: Declaration): Declaration[] | null {
  const { module, ancestors } = scope
  const owner = ancestors.at(-1)
  const holder = owner?.type === 'FunctionDeclaration' ? owner : ancestors.at(-2)
  if (owner === undefined || !('params' in owner) || holder === undefined || !('id' in holder)) return null
  const parameters: readonly Node[] = owner.params
  const { id } = holder
  const index = parameters.indexOf(node)
  if (id?.type !== 'Identifier' || index < 0) return null
  const parents = ancestors.slice(0, ancestors.indexOf(holder))
  if (parents.slice(-2).some(({ type }) => type === 'ExportNamedDeclaration')) return null
  const visit = (each: Node, path: readonly Node[]): (Declaration | null)[] => {
    if (each === id || !module.text.slice(each.start, each.end).includes(id.name)) return []
    if (each.type !== 'Identifier')
      return listChildren(each).flatMap((child) => visit(child, [...path, each]))
    if (each.name !== id.name) return []
    const call = path.at(-1)
    const argument =
      call?.type === 'CallExpression' && call.callee === each ? call.arguments[index] : undefined
    return [argument === undefined ? null : { node: argument, scope: { module, ancestors: path } }]
  }
  const uses = visit(module.program, [])
  return uses.length > 0 && uses.every((use) => use !== null) ? uses : null
}

/** Returns undefined if the statement does not declare the name. */
function readDeclaration(
  name: string,
  statement: Node,
  { scope, load }: { readonly scope: Scope; readonly load: LoadModule },
): Declaration | null | undefined {
  const node = statement.type === 'ExportNamedDeclaration' ? (statement.declaration ?? statement) : statement
  if (node.type === 'FunctionDeclaration') return node.id?.name === name ? { node, scope } : undefined
  if (node.type === 'VariableDeclaration') {
    const declarator = node.declarations.find(({ id }) => isBinding(id, name))
    if (declarator === undefined) return undefined
    const isConstant = node.kind === 'const' && declarator.id.type === 'Identifier'
    return isConstant && declarator.init !== null ? { node: declarator.init, scope } : null
  }
  if ((node.type !== 'ImportDeclaration' && node.type !== 'ExportNamedDeclaration') || node.source === null)
    return undefined
  const specifier = node.specifiers.find((each) =>
    isBinding('exported' in each ? each.exported : each.local, name),
  )
  if (specifier === undefined) return undefined
  const module = load(resolveSpecifier(scope.module.name, node.source.value))
  const original =
    'imported' in specifier ? specifier.imported : 'exported' in specifier ? specifier.local : null
  if (module === null || original?.type !== 'Identifier') return null
  return findDeclaration(original.name, { module, ancestors: [module.program] }, load)
}

function isBinding(node: Node, name: string): boolean {
  return listDescendants(node).some((each) => each.type === 'Identifier' && each.name === name)
}

function listDescendants(node: Node): Node[] {
  return [node, ...listChildren(node).flatMap(listDescendants)]
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value
}
