/** Draws a large text or a hex dump as a virtual list. */

import { useEffect, useMemo, useState } from 'react'
import type { Payload } from '#contract/kafka/messages'
import { VirtualList } from '../../../ui/virtual-list.tsx'
import { BYTES_PER_ROW, decodeBase64Range, type HexRow, hexRow, hexRowStarts } from './hex.ts'
import { findLineStarts } from './line-starts.ts'
import { MarkedText, type Marks } from './marked-text.tsx'

const LINE_HEIGHT = 18

/** The width of one character, and the total width of the padding and the scroll bar. Both are in pixels. */
const CHARACTER_WIDTH = 6.6
const LINE_PADDING = 34
const MIN_LINE_CHARACTERS = 20

/** Renders a large text as a virtual list, wrapped to the width of the panel. */
export function LongText({
  text,
  marks,
  partLabel,
}: {
  readonly text: string
  readonly marks: Marks
  readonly partLabel: string
}) {
  const [container, setContainer] = useState<HTMLDivElement | null>(null)
  const width = useWidth(container)
  const maxCharacters = Math.max(MIN_LINE_CHARACTERS, Math.floor((width - LINE_PADDING) / CHARACTER_WIDTH))
  const lineStartIndexes = useMemo(
    () => (width === 0 ? [] : findLineStarts(text, maxCharacters)),
    [text, width, maxCharacters],
  )
  const { current } = marks
  useEffect(() => {
    if (current === null || container === null) return
    const index = lineStartIndexes.findLastIndex((start) => start <= current.start)
    const list = container.firstElementChild
    const top = index * LINE_HEIGHT - container.clientHeight / 2
    list?.scrollTo({ top })
    // The list can be taller than the room of the record, and its first and last lines cannot move to its middle.
    const distance = top - (list?.scrollTop ?? 0)
    const isCentred = Math.abs(distance) < container.clientHeight / 4
    container.scrollIntoView({ block: isCentred ? 'center' : distance < 0 ? 'start' : 'end' })
  }, [current, container, lineStartIndexes])
  return (
    <div ref={setContainer} className="payload-view-lines">
      <VirtualList
        label={`Text of the ${partLabel}`}
        items={lineStartIndexes}
        rowHeight={LINE_HEIGHT}
        getKey={(start) => start}
        render={(start, index) => (
          <div className="payload-line mono">
            <MarkedText {...{ text, marks, start }} end={lineStartIndexes[index + 1] ?? text.length} />
          </div>
        )}
      />
    </div>
  )
}

/** Width in pixels of a row with sixteen bytes. */
const FULL_HEX_WIDTH = 590

function useWidth(element: HTMLElement | null): number {
  const [width, setWidth] = useState(0)
  useEffect(() => {
    if (element === null) return
    const observer = new ResizeObserver(() => setWidth(element.clientWidth))
    observer.observe(element)
    return () => observer.disconnect()
  }, [element])
  return width
}

export function HexView({ payload, partLabel }: { readonly payload: Payload; readonly partLabel: string }) {
  const base64 = payload.base64 ?? ''
  const sizeBytes = payload.isPartial === true ? (base64.length / 4) * 3 : payload.sizeBytes
  const [container, setContainer] = useState<HTMLDivElement | null>(null)
  const width = useWidth(container)
  const bytesPerRow = width >= FULL_HEX_WIDTH ? BYTES_PER_ROW : BYTES_PER_ROW / 2
  const rowStarts = useMemo(() => hexRowStarts(sizeBytes, bytesPerRow), [sizeBytes, bytesPerRow])
  return (
    <div ref={setContainer} className="payload-view-lines">
      {width > 0 && (
        <VirtualList
          label={`Bytes of the ${partLabel}`}
          items={rowStarts}
          rowHeight={LINE_HEIGHT}
          getKey={(start) => start}
          render={(start) => (
            <HexLine
              row={hexRow(decodeBase64Range(base64, start, bytesPerRow), start, bytesPerRow)}
              digitCount={sizeBytes.toString(16).length}
            />
          )}
        />
      )}
    </div>
  )
}

/** A shorter address leaves room for the text in a narrow inspector. */
function HexLine({ row, digitCount }: { readonly row: HexRow; readonly digitCount: number }) {
  return (
    <div className="hex-row mono">
      <span className="muted">{row.address.slice(-Math.max(2, digitCount))}</span>
      <span>{row.hex}</span>
      <span className="secondary">{row.ascii}</span>
    </div>
  )
}
