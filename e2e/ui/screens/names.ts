/** Reads the screen as a person does: only the characters that no container cuts off count. */
import type { Page } from '@playwright/test'

/** What one line of text shows, and what the page contains there. */
interface CutText {
  readonly whole: string
  readonly shown: string
  readonly hasSign: boolean
  /** The width of the widest room in its table or row that nothing uses, in pixels. */
  readonly unusedWidth: number
}

/** With less room than this, a name would gain only a few characters, and the columns need some air. */
const MAX_UNUSED_WIDTH = 120
/** A resource's name, as opposed to a sentence or a record's value. */
const NAME = /(?<![\w.-])[\w.-]{24,}|CN=/

/**
 * Returns two different names that look the same, text that is cut without a sign, and names that are cut beside unused
 * room. While a dialog is open, only the dialog counts.
 */
export async function findUnreadable(page: Page): Promise<string[]> {
  const cuts = await listCutTexts(page)
  const names = cuts.filter(({ whole, shown }) => NAME.test(whole) && !/^[{[]/.test(whole) && shown !== '')
  const problems = [
    ...cuts.filter(({ hasSign }) => !hasSign).map(({ whole, shown }) => `no sign: "${shown}" of ${whole}`),
    ...names
      .filter(({ whole, shown }) => names.some((other) => other.shown === shown && other.whole !== whole))
      .map(({ shown }) => `same look: ${shown}`),
    ...names
      .filter(({ unusedWidth }) => unusedWidth > MAX_UNUSED_WIDTH)
      .map(({ shown, unusedWidth }) => `unused room: ${Math.round(unusedWidth)} px beside ${shown}`),
  ]
  return [...new Set(problems)]
}

/**
 * For what the user approves: returns each text in the last match of `selector` that is cut, even with a sign, or that needs
 * scrolling sideways.
 */
export async function findCutTexts(page: Page, selector: string): Promise<string[]> {
  const cuts = await listCutTexts(page, selector)
  const overflows = await page
    .locator(selector)
    .last()
    .evaluate((root) =>
      [root, ...root.querySelectorAll('*:not(.monaco-editor *, pre, textarea, input)')]
        .filter((element) => {
          const { overflowX, webkitLineClamp } = getComputedStyle(element)
          return (
            (/auto|scroll/.test(overflowX) && element.scrollWidth > element.clientWidth + 1) ||
            (webkitLineClamp !== 'none' && element.scrollHeight > element.clientHeight + 1)
          )
        })
        .map(({ textContent }) => `out of view: ${textContent.slice(0, 200)}`),
    )
  return [...cuts.map(({ whole, shown }) => `cut: "${shown}" of ${whole}`), ...overflows]
}

function listCutTexts(page: Page, selector = '[role="dialog"]'): Promise<CutText[]> {
  return page.evaluate((rootSelector) => {
    const root = [...document.querySelectorAll(rootSelector)].at(-1) ?? document.body
    const range = document.createRange()
    const listTexts = (element: Element) => {
      const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
      const texts: Node[] = []
      while (walker.nextNode()) texts.push(walker.currentNode)
      return texts.filter(
        ({ parentElement: parent }) =>
          parent?.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
          !parent.closest('.visually-hidden, .monaco-editor, .skip-link, svg, textarea'),
      )
    }
    const boxOf = (node: Node) => {
      range.selectNodeContents(node)
      return range.getBoundingClientRect()
    }
    /** Returns the innermost element that cuts the text sideways. Scrolling to a text is fine. */
    const findCutter = (text: Node) => {
      const box = boxOf(text)
      const name = text.parentElement?.closest('.name[data-cut]') ?? null
      if (box.width === 0 || box.top > innerHeight || box.bottom < 0) return null
      for (let parent = text.parentElement; parent !== null; parent = parent.parentElement) {
        const { overflowX } = getComputedStyle(parent)
        const { left, right } = parent.getBoundingClientRect()
        if (overflowX === 'auto' || overflowX === 'scroll') break
        if (overflowX !== 'visible' && (box.left < left - 1.5 || box.right > right + 1.5))
          return { element: parent, isClipped: true }
      }
      return name && { element: name, isClipped: false }
    }
    const readShown = (element: Element) => {
      const { left, right } = element.getBoundingClientRect()
      const readCharacter = (text: Node, index: number) => {
        range.setStart(text, index)
        range.setEnd(text, index + 1)
        const box = range.getBoundingClientRect()
        if (box.width === 0) return '…'
        return box.left >= left - 1 && box.right <= right + 1 ? text.nodeValue?.[index] : ''
      }
      return listTexts(element)
        .flatMap((text) =>
          Array.from((text.nodeValue ?? '').slice(0, 400), (_, at) => readCharacter(text, at)),
        )
        .join('')
        .replace(/…+/g, '…')
    }
    const measureContent = (cell: Element) => {
      const graphics = [...cell.querySelectorAll('svg, input, .name, .group-bar, [role="meter"]')]
      const boxes = [...listTexts(cell).map(boxOf), ...graphics.map((each) => each.getBoundingClientRect())]
      const filled = boxes.filter(({ width }) => width > 0)
      return Math.max(
        0,
        Math.max(...filled.map(({ right }) => right)) - Math.min(...filled.map(({ left }) => left)),
      )
    }
    const unusedByTable = new Map<Element, number>()
    /** A column of names counts as used, because rows that are out of view can have longer ones. */
    const measureTable = (table: Element) => {
      const rows = [...table.querySelectorAll('[role="row"], tr')]
      const headers = [...(rows[0]?.children ?? [])]
      const fullRows = rows.filter(({ children }) => children.length >= headers.length - 1)
      const unused = headers.map((header, index) => {
        const cells = fullRows.flatMap(({ children }) => children[index] ?? [])
        if (table.matches('[role="grid"]') && cells.some((cell) => cell.querySelector('.name'))) return 0
        return header.getBoundingClientRect().width - Math.max(...cells.map(measureContent))
      })
      const filler =
        (rows[0]?.getBoundingClientRect().right ?? 0) - (headers.at(-1)?.getBoundingClientRect().right ?? 0)
      return Math.max(filler, ...unused)
    }
    const measureUnused = (element: Element) => {
      const table = element.closest('[role="grid"], table')
      if (table === null) {
        const row = element.closest('.row, .tab-strip ul')
        return row === null ? 0 : row.getBoundingClientRect().width - measureContent(row)
      }
      if (!unusedByTable.has(table)) unusedByTable.set(table, measureTable(table))
      return unusedByTable.get(table) ?? 0
    }
    const cutters = new Map(
      listTexts(root).flatMap((text) => {
        const cutter = findCutter(text)
        return cutter === null ? [] : [[cutter.element, cutter.isClipped] as const]
      }),
    )
    return [...cutters].map(([element, isClipped]) => {
      const { textOverflow, display } = getComputedStyle(element)
      // A flex or grid container draws no ellipsis, and neither does a box that cuts a box inside it.
      const drawsEllipsis =
        textOverflow === 'ellipsis' && !/flex|grid/.test(display) && !element.querySelector('.name')
      return {
        whole: element.textContent.slice(0, 400),
        shown: readShown(element),
        hasSign: !isClipped || drawsEllipsis,
        unusedWidth: measureUnused(element),
      }
    })
  }, selector)
}
