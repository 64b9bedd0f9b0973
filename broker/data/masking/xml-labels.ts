/** Finds the values of named elements, attributes and pairs in a text that contains XML. The XML can be cut or broken. */
import {
  findLabels,
  isKeyName,
  isValueName,
  type Label,
  listValuesWithoutKey,
  type Member,
} from './labels.ts'

/** Like `TextRange`. */
interface XmlRange {
  readonly start: number
  readonly end: number
  readonly isInXml: true
}

interface Wanted {
  /** For the name of an element. */
  readonly isLabel: (name: string) => boolean
  readonly isWanted: (label: Label) => boolean
}

/** `start` is the position of an element's tag, or of an attribute's value. */
type Node = Member & { readonly start: number }
type Attribute = Node & { readonly end: number }

interface OpenElement {
  readonly name: string
  readonly start: number
  readonly contentStart: number
  readonly attributes: readonly Attribute[]
  readonly children: Node[]
}

// A quotation mark ends at the next one of its kind, so only the last of each kind is read to the end of the text.
const MARKUP =
  /<!\[CDATA\[|<!--|<(\/?)([\p{L}_][\p{L}\d_.:-]*)(\s[^<>"']*(?:(?:"[^"]*"|'[^']*')[^<>"']*)*|\/)?>/gu
const WHOLE_MARKUP = new RegExp(MARKUP.source, 'uy')
const ATTRIBUTE = /(?<![\w.:-])([\w.:-]{1,200})\s{0,8}=\s{0,8}(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/dg

/** Returns the end of the whole tag at `start`, or -1. */
export function findTagEnd(text: string, start: number): number {
  WHOLE_MARKUP.lastIndex = start
  return text[start] === '<' && WHOLE_MARKUP.test(text) ? WHOLE_MARKUP.lastIndex : -1
}

/** Returns the texts and attributes inside the elements that are named. The tags stay, so that the text is still XML. */
export function findXmlValues(text: string, wanted: Wanted): XmlRange[] {
  const { nodeStarts, contentStarts } = findPairValues(text, wanted)
  const ranges: XmlRange[] = []
  const add = (start: number, end: number) => {
    if (/\S/.test(text.slice(start, end))) ranges.push({ start, end, isInXml: true })
  }
  let open: { readonly name: string; depth: number } | null = null
  let position = 0
  for (const { 0: markup, 1: slash, 2: name, index } of listMarkup(text, () => position)) {
    if (open !== null) add(position, index)
    position = index + markup.length
    if (name === undefined) {
      // Outside a named element, the content can be XML too.
      if (open === null) continue
      const mark = markup === '<!--' ? '-->' : ']]>'
      const end = text.indexOf(mark, position)
      add(position, end < 0 ? text.length : end)
      position = end < 0 ? text.length : end + mark.length
    } else if (slash === '/') {
      if (open?.name === name) open.depth -= 1
      if (open?.depth === 0) open = null
    } else {
      const isHidden = open !== null || nodeStarts.has(index) || wanted.isLabel(name)
      for (const { start, end } of listAttributes(markup, index))
        if (isHidden || nodeStarts.has(start)) add(start, end)
      if (markup.endsWith('/>')) continue
      if (isHidden || contentStarts.has(index)) open ??= { name, depth: 0 }
      if (open?.name === name) open.depth += 1
    }
  }
  if (open !== null) add(position, text.length)
  return ranges
}

function* listMarkup(text: string, getPosition: () => number): Generator<RegExpExecArray> {
  for (;;) {
    MARKUP.lastIndex = getPosition()
    const match = MARKUP.exec(text)
    if (match === null) return
    yield match
  }
}

/** Returns the nodes that a wanted label names, and the elements whose content it names. */
function findPairValues(text: string, { isWanted }: Wanted) {
  const [nodeStarts, contentStarts] = [new Set<number>(), new Set<number>()]
  const select = (members: readonly Node[], container: 'list' | 'object') =>
    [...findLabels(members, container)].flatMap(([node, labels]) => (labels.some(isWanted) ? node : []))
  // The text itself is the parent of the outermost elements.
  const stack: OpenElement[] = [{ name: '', start: -1, contentStart: 0, attributes: [], children: [] }]
  const openCounts = new Map<string, number>()
  /** `end` is null if the element has no closing tag. */
  const close = (end: number | null) => {
    const element = stack.pop()
    if (element === undefined) return
    const { name, start, contentStart, attributes, children } = element
    openCounts.set(name, (openCounts.get(name) ?? 0) - 1)
    const isLeaf = children.length === 0
    const labelText = isLeaf && end !== null ? readContent(text.slice(contentStart, end)) : null
    const type = isLeaf ? 'string' : 'object'
    stack.at(-1)?.children.push({ name: removePrefix(name), type, labelText, start })
    // Any attribute can label a text. Only a key can label elements.
    const hasContent = labelText !== ''
    const content: Node = { name: isLeaf ? 'value' : 'innerValue', type, labelText: null, start }
    for (const node of select([...attributes, ...(hasContent ? [content] : [])], 'object'))
      (node === content ? contentStarts : nodeStarts).add(node.start)
    const isList = children.length > 1 && children.every((child) => child.name === children[0]?.name)
    const shared = attributes.filter((each) => isKeyName(each.name) || isValueName(each.name))
    const groups = isLeaf ? [] : splitPairs(children)
    const values = [
      ...(isList ? select(children, 'list') : []),
      ...groups.flatMap((group) => select(groups.length === 1 ? [...shared, ...group] : group, 'object')),
    ]
    const isCut = end === null && start >= 0 && text.trimStart().startsWith('<')
    for (const node of [...values, ...(isCut ? listValuesWithoutKey([...attributes, ...children]) : [])])
      nodeStarts.add(node.start)
  }
  let position = 0
  for (const { 0: markup, 1: slash, 2: name, index } of listMarkup(text, () => position)) {
    position = index + markup.length
    if (name === undefined) continue
    if (slash === '/') {
      if (!openCounts.get(name)) continue
      while (stack.at(-1)?.name !== name) close(index)
      close(index)
    } else {
      const attributes = listAttributes(markup, index)
      stack.push({ name, start: index, contentStart: position, attributes, children: [] })
      openCounts.set(name, (openCounts.get(name) ?? 0) + 1)
      if (markup.endsWith('/>')) close(position)
    }
  }
  while (stack.length > 0) close(null)
  return { nodeStarts, contentStarts }
}

/** One element can contain several pairs in a row, as in a property list. Each begins like the first. */
function splitPairs(children: readonly Node[]): Node[][] {
  const keyNames = children.map(({ name }) => name).filter(isKeyName)
  const hasSeveral = new Set(keyNames).size < keyNames.length
  const first = hasSeveral ? children.find(({ name }) => isKeyName(name) || isValueName(name)) : undefined
  const groups: Node[][] = [[]]
  for (const child of children)
    if (child.name === first?.name) groups.push([child])
    else groups.at(-1)?.push(child)
  return groups
}

function readContent(source: string): string {
  return source.replace(/<!\[CDATA\[|\]\]>|<!--[^<>]*-->/g, '').trim()
}

/** Returns an XML name without its namespace prefix. */
export function removePrefix(name: string): string {
  return name.slice(name.indexOf(':') + 1)
}

/** Leaves out the namespaces. `offset` is the place of the tag in its text. */
function listAttributes(tag: string, offset: number): Attribute[] {
  return [...tag.matchAll(ATTRIBUTE)].flatMap(({ 1: name = '', indices }): Attribute | [] => {
    const [start = 0, end = 0] = indices?.[2] ?? indices?.[3] ?? indices?.[4] ?? []
    if (/^xmlns\b/.test(name)) return []
    const place = { start: offset + start, end: offset + end }
    return { name: removePrefix(name), type: 'string', labelText: tag.slice(start, end), ...place }
  })
}
