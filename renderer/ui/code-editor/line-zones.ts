/** Shows removed lines and error messages between the lines of an editor, as Monaco view zones. */
import type * as monaco from 'monaco-editor/editor/editor.api'
import { keyNames } from '../key-hint.tsx'
import type { RemovedLines } from './line-changes.ts'

type Editor = monaco.editor.IStandaloneCodeEditor

/** An error message that is shown below a line. */
export interface LineNote {
  readonly line: number
  readonly message: string
  /** True if the problem has a quick fix (`Ctrl+.`). */
  readonly hasFix: boolean
}

const LINE_HEIGHT = 18
const NOTE_PADDING = 8
/** Approximate width of a character in a message. It is used to estimate how many lines the message needs. */
const CHARACTER_WIDTH = 6.4
/** Width of the icon and the shortcut hint in a message. */
const NOTE_ICON_AND_HINT_WIDTH = 96

export class LineZones {
  readonly #editor: Editor
  #zoneIds: readonly string[] = []
  #contentKey = ''

  constructor(editor: Editor) {
    this.#editor = editor
  }

  /** Replaces all view zones. Does nothing if the content is the same as in the last call. */
  show(removedBlocks: readonly RemovedLines[], notes: readonly LineNote[]): void {
    const width = this.#editor.getLayoutInfo().contentWidth
    const key = JSON.stringify([removedBlocks, notes, notes.length > 0 ? width : 0])
    if (key === this.#contentKey) return
    this.#contentKey = key
    this.#editor.changeViewZones((zones) => {
      for (const id of this.#zoneIds) zones.removeZone(id)
      this.#zoneIds = [
        ...notes.map((note) => zones.addZone(createNoteZone(note, width))),
        ...removedBlocks.map((lines) => zones.addZone(createRemovedLinesZone(lines))),
      ]
    })
  }
}

function createRemovedLinesZone({ afterLine, lines }: RemovedLines): monaco.editor.IViewZone {
  return {
    afterLineNumber: afterLine,
    suppressMouseDown: true, // Monaco handles the click: it focuses the editor and moves the cursor
    heightInLines: lines.length,
    domNode: createDiv('code-removed', lines.join('\n')),
    marginDomNode: createDiv('code-removed-margin', lines.map(() => '-').join('\n')),
  }
}

function createNoteZone({ line, message, hasFix }: LineNote, width: number): monaco.editor.IViewZone {
  const note = createDiv('code-note', '')
  note.style.width = `${width}px`
  note.append(createDiv('code-note-text', message))
  if (hasFix) note.append(createDiv('code-note-keys', keyNames('mod+.').join(' ')))
  const domNode = createDiv('code-note-zone', '') // a wrapper, because Monaco overwrites this element's style
  domNode.append(note)
  const lineCount = Math.ceil(
    (message.length * CHARACTER_WIDTH) / Math.max(1, width - NOTE_ICON_AND_HINT_WIDTH),
  )
  return {
    afterLineNumber: line,
    suppressMouseDown: true,
    heightInPx: Math.max(1, lineCount) * LINE_HEIGHT + NOTE_PADDING,
    domNode,
    marginDomNode: createDiv('code-note-margin', ''),
  }
}

function createDiv(className: string, text: string): HTMLElement {
  const node = document.createElement('div')
  node.className = className
  node.textContent = text
  return node
}
