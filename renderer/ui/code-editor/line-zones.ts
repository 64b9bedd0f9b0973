/** Shows removed lines and error messages between the lines of an editor, as Monaco view zones. */
import type * as monaco from 'monaco-editor/editor/editor.api'
import { keyNames } from '../key-hint.tsx'
import type { RemovedLines } from './line-changes.ts'

type Editor = monaco.editor.IStandaloneCodeEditor

/** A message below a line. */
export interface LineNote {
  readonly line: number
  readonly message: string
  /** Whether Ctrl+. corrects the problem. */
  readonly hasFix: boolean
}

const LINE_HEIGHT = 18
const NOTE_PADDING = 8
/** Approximate width of a character in a message. Messages that are too long for one line need more space. */
const CHARACTER_WIDTH = 6.4
/** Width of the icon and the shortcut hint in a message. */
const NOTE_FRAME_WIDTH = 96

export class LineZones {
  readonly #editor: Editor
  #ids: readonly string[] = []
  #shownKey = ''

  constructor(editor: Editor) {
    this.#editor = editor
  }

  /** Replaces all zones if they have changed. */
  show(removed: readonly RemovedLines[], notes: readonly LineNote[]): void {
    const width = this.#editor.getLayoutInfo().contentWidth
    const key = JSON.stringify([removed, notes, notes.length > 0 ? width : 0])
    if (key === this.#shownKey) return
    this.#shownKey = key
    this.#editor.changeViewZones((zones) => {
      for (const id of this.#ids) zones.removeZone(id)
      this.#ids = [
        ...notes.map((note) => zones.addZone(noteZone(note, width))),
        ...removed.map((lines) => zones.addZone(removedZone(lines))),
      ]
    })
  }
}

function removedZone({ afterLine, lines }: RemovedLines): monaco.editor.IViewZone {
  return {
    afterLineNumber: afterLine,
    suppressMouseDown: true, // Monaco handles the click: it takes the focus and moves the cursor
    heightInLines: lines.length,
    domNode: element('code-removed', lines.join('\n')),
    marginDomNode: element('code-removed-margin', lines.map(() => '-').join('\n')),
  }
}

function noteZone({ line, message, hasFix }: LineNote, width: number): monaco.editor.IViewZone {
  const note = element('code-note', '')
  note.style.width = `${width}px`
  note.append(element('code-note-text', message))
  if (hasFix) note.append(element('code-note-keys', keyNames('mod+.').join(' ')))
  const domNode = element('code-note-zone', '') // Monaco changes the style of this element
  domNode.append(note)
  const lineCount = Math.ceil((message.length * CHARACTER_WIDTH) / Math.max(1, width - NOTE_FRAME_WIDTH))
  return {
    afterLineNumber: line,
    suppressMouseDown: true,
    heightInPx: Math.max(1, lineCount) * LINE_HEIGHT + NOTE_PADDING,
    domNode,
    marginDomNode: element('code-note-margin', ''),
  }
}

function element(className: string, text: string): HTMLElement {
  const node = document.createElement('div')
  node.className = className
  node.textContent = text
  return node
}
