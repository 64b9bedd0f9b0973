/** Renders a JSON document as an expandable tree. Scalars are shown exactly as in the source. */
import { ChevronDown, ChevronRight } from 'lucide-react'
import { type ReactNode, useMemo, useState } from 'react'
import {
  findJsonRoot,
  formatInteger,
  type JsonSpan,
  listChildren,
  listJsonChildren,
  readJsonScalar,
} from '#broker/data'
import { formatAsHex } from '#logic/records/hex-text'
import type { Match } from '#logic/records/text-matches'
import { CopyButton } from '../../ui/copy-button.tsx'
import { MarkedText, type Marks, NO_MARKS } from './view/marked-text.tsx'
import './json-tree.css'

/** The number of children that a node shows initially. Each click on a "more" button shows this many more. */
const CHILDREN_PER_STEP = 200
/** A document is unfolded up to this many lines, which are about four screens. */
const MAX_UNFOLDED_LINES = 120
/** A list, or an item of a list, of at most this length stays on one line, which shows all of it. */
const MAX_ONE_LINE_CHARACTERS = 44
/** Limits for the summary of a collapsed node: the number of children, and the number of characters per child. */
const MAX_SUMMARY_CHILDREN = 8
const MAX_SUMMARY_CHARACTERS = 100
/** A match that lies deeper is not unfolded, because each level is a call on the stack. */
const MAX_REVEALED_DEPTH = 100

/** Renders the actions for a scalar value. The actions are visible while the pointer is on the row of the value. */
export type RenderScalarActions = (path: readonly string[], value: string, isString: boolean) => ReactNode

export interface JsonTreeProps {
  /** Valid JSON. It can be very large, because only the expanded levels are parsed. */
  readonly text: string
  readonly label?: string
  readonly actions?: RenderScalarActions | undefined
  /** The tree unfolds to the current match. */
  readonly marks?: Marks
}

interface Tree {
  readonly text: string
  readonly actions: RenderScalarActions | undefined
  readonly marks: Marks
  /** The positions of the objects and arrays that are unfolded at first. */
  readonly unfoldedStarts: ReadonlySet<number>
}

interface NodeProps {
  readonly tree: Tree
  /** The keys and array indexes that lead from the root to this node. */
  readonly path: readonly string[]
  readonly node: JsonSpan
  readonly name?: ReactNode
}

export function JsonTree({ text, label = 'JSON', actions, marks = NO_MARKS }: JsonTreeProps) {
  const root = useMemo(() => findJsonRoot(text), [text])
  const unfoldedStarts = useMemo(() => chooseUnfolded(text, root), [text, root])
  const props = { tree: { text, actions, marks, unfoldedStarts }, path: [], node: root }
  return (
    <ul key={text.length} className="json-tree mono" role="tree" aria-label={label}>
      {hasChildren(text, root) ? <Children {...props} /> : <ScalarNode {...props} />}
    </ul>
  )
}

function hasChildren(text: string, { type, start, end }: JsonSpan): boolean {
  return (type === 'object' || type === 'array') && text.slice(start + 1, end - 1).trim() !== ''
}

/** Unfolds level by level, and in each level the small nodes first, as long as the lines last. */
function chooseUnfolded(text: string, root: JsonSpan): ReadonlySet<number> {
  const starts = new Set<number>()
  let lineCount = 0
  for (let level = [root]; level.length > 0;) {
    level = level
      .toSorted((left, right) => left.end - left.start - (right.end - right.start))
      .flatMap((node) => {
        if (!hasChildren(text, node) || lineCount >= MAX_UNFOLDED_LINES) return []
        const { children, count } = listJsonChildren(text, node, MAX_UNFOLDED_LINES)
        if (lineCount + count > MAX_UNFOLDED_LINES && node !== root) return []
        starts.add(node.start)
        lineCount += count
        return children.filter(
          (child) => !((node.type === 'array' || child.type === 'array') && fitsOneLine(text, child)),
        )
      })
  }
  return starts
}

function fitsOneLine(text: string, node: JsonSpan): boolean {
  if (node.end - node.start > MAX_ONE_LINE_CHARACTERS) return false
  const children = listChildren(text, node)
  return children.length <= MAX_SUMMARY_CHILDREN && !children.some((child) => hasChildren(text, child))
}

/** Returns the position of a property's name, without its quotation marks. */
function findName(text: string, previousEnd: number, child: JsonSpan): Match {
  return { start: text.indexOf('"', previousEnd) + 1, end: text.lastIndexOf('"', child.start - 1) }
}

function findMatchInside({ marks: { current } }: Tree, node: JsonSpan): Match | null {
  return current !== null && current.start > node.start && current.start < node.end ? current : null
}

function Children({ tree, path, node }: NodeProps) {
  const { text, marks } = tree
  const children = useMemo(() => listChildren(text, node), [text, node])
  const [page, setPage] = useState({ from: 0, to: CHILDREN_PER_STEP, match: NO_MARKS.current })
  const match = findMatchInside(tree, node)
  if (match !== page.match) {
    const index = match === null ? -1 : children.findIndex(({ end }) => match.start < end)
    const from = index - (index % CHILDREN_PER_STEP)
    const isShown = index < 0 || (index >= page.from && index < page.to)
    setPage(isShown ? { ...page, match } : { from, to: from + CHILDREN_PER_STEP, match })
  }
  const more = (count: number, word: string, change: Partial<typeof page>) =>
    count > 0 && (
      <li role="none">
        <button type="button" className="json-tree-more" onClick={() => setPage({ ...page, ...change })}>
          {formatInteger(count)} {word}
        </button>
      </li>
    )
  return (
    <>
      {more(page.from, 'earlier', { from: page.from - CHILDREN_PER_STEP })}
      {children.slice(page.from, page.to).map((child, index) => {
        const previousEnd = children[page.from + index - 1]?.end ?? node.start
        const name = (
          <span className="json-key json-tree-name">
            {node.type === 'array' ? (
              child.name
            ) : (
              <MarkedText {...{ text, marks }} {...findName(text, previousEnd, child)} />
            )}
            :
          </span>
        )
        const Node = hasChildren(text, child) ? ContainerNode : ScalarNode
        return <Node key={child.start} tree={tree} path={[...path, child.name]} node={child} name={name} />
      })}
      {more(children.length - page.to, 'more', { to: page.to + CHILDREN_PER_STEP })}
    </>
  )
}

function ScalarNode({ tree: { text, actions, marks }, path, node, name }: NodeProps) {
  const value = readJsonScalar(text, node)
  const hex = node.type === 'string' ? formatAsHex(value) : null
  const hasActions = path.length > 0 && node.type !== 'object' && node.type !== 'array'
  return (
    <>
      <li role="treeitem" aria-level={Math.max(1, path.length)} className="json-tree-row">
        {name}
        <div className={`json-${node.type} json-tree-scalar`}>
          <MarkedText {...{ text, marks }} start={node.start} end={node.end} />
        </div>
        <span className="json-tree-actions">
          {hasActions && actions?.(path, value, node.type === 'string')}
          <CopyButton isSmall what="value" text={value} />
        </span>
      </li>
      {hex !== null && (
        <li role="none" className="json-tree-row">
          <span className="payload-word json-tree-name">hex</span>
          <span className="secondary json-tree-scalar">{hex}</span>
          <span className="json-tree-actions">
            <CopyButton isSmall what="hex" text={hex} />
          </span>
        </li>
      )}
    </>
  )
}

function ContainerNode(props: NodeProps) {
  const { tree, path, node, name } = props
  const { text } = tree
  const [fold, setFold] = useState({ isOpen: tree.unfoldedStarts.has(node.start), match: NO_MARKS.current })
  const match = path.length > MAX_REVEALED_DEPTH ? null : findMatchInside(tree, node)
  if (match !== fold.match) setFold({ isOpen: fold.isOpen || match !== null, match })
  const { isOpen } = fold
  const { children, count } = useMemo(() => listJsonChildren(text, node, MAX_SUMMARY_CHILDREN), [text, node])
  const isObject = node.type === 'object'
  return (
    <li role="treeitem" aria-level={path.length} aria-expanded={isOpen}>
      <div className="json-tree-row">
        <button
          type="button"
          className="json-tree-fold"
          aria-label={`${isOpen ? 'Collapse' : 'Expand'} ${path.at(-1)}`}
          onClick={() => setFold({ isOpen: !isOpen, match })}
        >
          {isOpen ? <ChevronDown size={12} /> : <ChevronRight size={12} />}
        </button>
        {name}
        {isOpen ? (
          <span className="muted">{isObject ? `{${count}}` : `[${count}]`}</span>
        ) : (
          <span
            className={fitsOneLine(text, node) ? 'muted' : 'json-tree-summary muted truncate'}
            title={`${count} ${isObject ? 'fields' : 'items'}`}
          >
            {isObject ? '{ ' : '[ '}
            {children.map(({ name: childName, type, start, end }, index) => (
              <span key={start}>
                {index > 0 && ', '}
                {isObject && <span className="json-key">{childName}: </span>}
                <span className={`json-${type}`}>
                  {hasChildren(text, { type, start, end })
                    ? `${text[start]}…${text[end - 1]}`
                    : text.slice(start, Math.min(end, start + MAX_SUMMARY_CHARACTERS))}
                </span>
              </span>
            ))}
            {count > children.length && ', …'}
            {isObject ? ' }' : ' ]'}
          </span>
        )}
        <span className="json-tree-actions">
          <CopyButton isSmall what="JSON" text={text.slice(node.start, node.end)} />
        </span>
      </div>
      {isOpen && (
        <ul role="group">
          <Children {...props} />
        </ul>
      )}
    </li>
  )
}

/** Python and .NET write `J\u00fcrgen` for `Jürgen`. The escapes that JSON needs stay. */
export function showLetters(json: string): string {
  if (!json.includes('\\u')) return json
  return json.replaceAll(/(?:\\u[\da-f]{4})+|\\\\/gi, (escapes) =>
    JSON.stringify(JSON.parse(`"${escapes}"`)).slice(1, -1),
  )
}
