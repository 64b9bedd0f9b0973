/**
 * Arranges MBean names as a tree. Its levels are the domain, the `type` property, the `name` property, and the
 * remaining properties.
 */

export interface TreeNode {
  readonly key: string
  readonly label: string
  readonly children: Map<string, TreeNode>
  /** The MBean name, or null if the node is only a folder. */
  mbean: string | null
}

export interface TreeRow {
  readonly node: TreeNode
  readonly level: number
  /** Whether the folder is expanded. Undefined for a leaf. */
  readonly isOpen: boolean | undefined
}

const collator = new Intl.Collator('en', { numeric: true })

export function buildMBeanTree(names: readonly string[]): TreeNode {
  const root: TreeNode = { key: '', label: '', children: new Map(), mbean: null }
  for (const name of names) {
    const colonIndex = name.indexOf(':')
    const properties: readonly string[] =
      name.slice(colonIndex + 1).match(/(?:(?<!\\)"(?:[^"\\]|\\.)*"|[^,])+/g) ?? []
    const propertyValue = (key: string) =>
      properties.find((property) => property.startsWith(key))?.slice(key.length) ?? ''
    // Reversing the properties puts `topic` before `partition`, and `request` before `error`.
    const remainingProperties = properties
      .filter((property) => !/^(type|name)=/.test(property))
      .reverse()
      .join(', ')
    let node = root
    for (const label of [
      name.slice(0, colonIndex),
      propertyValue('type='),
      propertyValue('name='),
      remainingProperties,
    ].filter(Boolean)) {
      const child = node.children.get(label) ?? {
        key: `${node.key}/${label}`,
        label,
        children: new Map(),
        mbean: null,
      }
      node.children.set(label, child)
      node = child
    }
    node.mbean = name
  }
  return root
}

/** Returns one row for each visible descendant of `parent`, in display order. */
export function getVisibleRows(
  parent: TreeNode,
  isOpen: (node: TreeNode, level: number) => boolean,
  level = 1,
): TreeRow[] {
  return [...parent.children.values()]
    .sort((a, b) => collator.compare(a.label, b.label))
    .flatMap((node) => {
      const row = { node, level, isOpen: node.children.size === 0 ? undefined : isOpen(node, level) }
      return row.isOpen ? [row, ...getVisibleRows(node, isOpen, level + 1)] : [row]
    })
}
