/**
 * Exports what a list shows as CSV. An element with `data-csv` contributes that exact value in place of its text. Its
 * `data-csv-note`, such as "at least" or the reason for a missing value, goes into a further column.
 */
import { type RefObject, useEffect, useEffectEvent } from 'react'
import { saveFile } from '../lib/save-file.ts'
import { formatCsv, type PlainValue } from '../lib/sheet-text.ts'

const EXPORT_EVENT = 'loupe-export-csv'

/** The content of a cell, the unit of its exact value, and its note. */
export type ShownValue =
  (PlainValue & { readonly unit?: string | undefined; readonly note?: string | undefined }) | null

export function readShownValue(cell: Element): ShownValue {
  const collect = (node: Node): string => {
    if (!(node instanceof HTMLElement)) return node instanceof Text ? removeGrouping(node) : ''
    if (node.ariaHidden === 'true') return ''
    const ownText = node.dataset['csv'] ?? (node.classList.contains('name') ? node.textContent : undefined)
    return `\0${ownText ?? [...node.childNodes].map(collect).join('')}\0`
  }
  // Elements are separated by layout, which the text does not contain.
  const text = collect(cell)
    .replace(/(?<! ) *\0[ \0]*/g, ' ')
    .trim()
  const note = cell.querySelector('.skeleton')
    ? 'not loaded'
    : cell.querySelector<HTMLElement>('[data-csv-note]')?.dataset['csvNote']
  if (text === '' && note === undefined) return null
  const digits = text.replace(/^\u2212(?=\d)/, '-')
  const unit = cell.querySelector<HTMLElement>('[data-unit]')?.dataset['unit']
  return { text: digits, isNumber: /^-?\d+(\.\d+)?$/.test(digits), unit, note }
}

/** Removes the commas from counts. Monospaced text is data, in which a comma can separate the items of a list. */
function removeGrouping({ data, parentElement }: Text): string {
  if (parentElement?.closest('.figure, .mono')?.matches('.mono:not(.figure)')) return data
  return data.replaceAll(/(?<![\w,.])\d{1,3}(?:,\d{3})+(?!,?\d)/g, (count) => count.replaceAll(',', ''))
}

/** A CSV file has no place for a note, so the name of an incomplete list says that it is. */
export function saveCsv(
  { label, isIncomplete = false }: { readonly label: string; readonly isIncomplete?: boolean | undefined },
  headers: readonly string[],
  lines: readonly (readonly ShownValue[])[],
): void {
  const headerLine = headers.map((header, index) => {
    const unit = lines.find((values) => values[index]?.unit !== undefined)?.[index]?.unit
    return { text: unit === undefined ? header : `${header} (${unit})` }
  })
  // The notes come last, so that the other columns keep their places.
  const notedIndexes = [...headers.keys()].filter((index) =>
    lines.some((values) => values[index]?.note !== undefined),
  )
  const noteHeaders = notedIndexes.map((index) => ({ text: `${headers[index]} note` }))
  const toCell = (text = '', value?: ShownValue) => (text === '' ? null : { ...value, text })
  const rows = lines.map((values) => [
    ...values.map((value) => (value?.note === undefined ? value : toCell(value.text, value))),
    ...notedIndexes.map((index) => toCell(values[index]?.note)),
  ])
  saveFile(
    `${label}${isIncomplete ? ' (incomplete)' : ''}.csv`,
    formatCsv([[...headerLine, ...noteHeaders], ...rows]),
  )
}

/** Returns a function that exports the list that has the focus, or else the page's first. Null if there is none. */
export function findListExport(): (() => void) | null {
  const lists = [...document.querySelectorAll<HTMLElement>('.page [data-exports-csv]')].filter((list) =>
    list.checkVisibility(),
  )
  const list = lists.find((candidate) => candidate.contains(document.activeElement)) ?? lists[0]
  return list === undefined ? null : () => list.dispatchEvent(new Event(EXPORT_EVENT))
}

/** Calls `onExport` when the palette asks for the export of this element, which must have `data-exports-csv`. */
export function useExportRequest(element: RefObject<HTMLElement | null>, onExport: () => void): void {
  const listener = useEffectEvent(onExport)
  useEffect(() => {
    const list = element.current
    list?.addEventListener(EXPORT_EVENT, listener)
    return () => list?.removeEventListener(EXPORT_EVENT, listener)
  }, [element])
}
