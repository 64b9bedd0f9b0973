/** Finds what is cut off or overlaps on the screen. While a dialog is open, only the dialog counts. */
import type { Page } from '@playwright/test'

const HEADINGS =
  'h1, h2, h3, thead th, [role="columnheader"], [role="tab"], .page-tabs-more, .page-summary > :not(.truncate)'
const CONTROLS = 'button, a[href], input, textarea, select, [role="tab"]'

/** Returns the titles, headers and tabs whose text an edge or an ellipsis cuts. Scrolling to a text is fine. */
export function findCutHeadings(page: Page): Promise<string[]> {
  return page.evaluate((selector) => {
    const root = [...document.querySelectorAll('[role="dialog"]')].at(-1) ?? document.body
    const isCut = (text: Node) => {
      const range = document.createRange()
      range.selectNodeContents(text)
      const box = range.getBoundingClientRect()
      if (box.width === 0 || text.parentElement?.closest('.visually-hidden')) return false
      let [scrollsX, scrollsY] = [false, false]
      for (let parent = text.parentElement; parent !== null; parent = parent.parentElement) {
        const { overflowX, overflowY } = getComputedStyle(parent)
        const { left, right, top, bottom } = parent.getBoundingClientRect()
        scrollsX ||= overflowX === 'auto' || overflowX === 'scroll'
        scrollsY ||= overflowY === 'auto' || overflowY === 'scroll'
        if (!scrollsX && overflowX !== 'visible' && (box.left < left - 1 || box.right > right + 1))
          return true
        if (!scrollsY && overflowY !== 'visible' && (box.top < top - 3 || box.bottom > bottom + 3))
          return true
      }
      return false
    }
    return [...root.querySelectorAll(selector)]
      .filter((heading) => {
        if (!heading.checkVisibility({ visibilityProperty: true })) return false
        const texts = document.createTreeWalker(heading, NodeFilter.SHOW_TEXT)
        while (texts.nextNode()) if (isCut(texts.currentNode)) return true
        return false
      })
      .map((heading) => `cut: ${heading.textContent}`)
  }, HEADINGS)
}

/** Returns the controls that overlap another control or a title, and those that something else covers. */
export function findOverlaps(page: Page): Promise<string[]> {
  return page.evaluate((selector) => {
    const root = [...document.querySelectorAll('[role="dialog"]')].at(-1) ?? document.body
    const nameOf = (element: Element) =>
      (element.ariaLabel ?? element.textContent).slice(0, 40) || element.className
    /** The part of the element that its ancestors let through. */
    const visibleBox = (element: Element) => {
      let { left, right, top, bottom } = element.getClientRects()[0] ?? new DOMRect()
      for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
        if (getComputedStyle(parent).overflow === 'visible') continue
        const box = parent.getBoundingClientRect()
        ;[left, right] = [Math.max(left, box.left), Math.min(right, box.right)]
        ;[top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)]
      }
      return { element, left, right, top, bottom }
    }
    const boxes = [...root.querySelectorAll(`${selector}, h1`)]
      .filter(
        (element) =>
          element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
          !element.closest('.monaco-editor, .skip-link, .visually-hidden, [inert]'),
      )
      .map(visibleBox)
      .filter(({ left, right, top, bottom }) => right - left > 4 && bottom - top > 4)
    // A field contains its own buttons, such as the arrows of a number. A column's menu lies on its header.
    const belongTogether = (one: Element, other: Element) =>
      one.contains(other) ||
      other.contains(one) ||
      one.closest('.mantine-Input-wrapper')?.contains(other) === true ||
      other.closest('.sheet-menu')?.parentElement === one.parentElement
    return boxes.flatMap((box, index) => {
      const { element, left, right, top, bottom } = box
      const neighbour = boxes
        .slice(index + 1)
        .find(
          (other) =>
            Math.min(right, other.right) - Math.max(left, other.left) > 2 &&
            Math.min(bottom, other.bottom) - Math.max(top, other.top) > 2 &&
            !belongTogether(element, other.element),
        )?.element
      const cover = document.elementFromPoint((left + right) / 2, (top + bottom) / 2)
      const isCovered =
        cover !== null && !belongTogether(element, cover) && !cover.closest('[role="tooltip"]')
      const culprit = neighbour ?? (isCovered ? cover : undefined)
      return culprit === undefined ? [] : [`overlap: ${nameOf(element)} and ${nameOf(culprit)}`]
    })
  }, CONTROLS)
}

/** Returns the tables, buttons and filters that stick out of their container, and so lie over its neighbour. */
export function findSpills(page: Page): Promise<string[]> {
  return page.locator('.plain-table, .button, .filter-field, .segmented').evaluateAll((elements) =>
    elements
      .filter((element) => {
        const parent = element.parentElement
        if (parent === null || getComputedStyle(parent).overflowX !== 'visible') return false
        const { right, width } = parent.getBoundingClientRect()
        return width > 0 && element.getBoundingClientRect().right > right + 10
      })
      .map((element) => `overlap: ${(element.ariaLabel ?? element.textContent).slice(0, 40)} sticks out`),
  )
}

/**
 * Returns the elements that scroll for so little that their content could fit: sideways for less than a narrow column, or
 * down for a few pixels in a bar or a field.
 */
export function findNeedlessScrollbars(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const [minWidth, minHeight] = [48, 4]
    const root = [...document.querySelectorAll('[role="dialog"]')].at(-1) ?? document.body
    return [...root.querySelectorAll<HTMLElement>('*')].flatMap((element) => {
      const [x, y] = [element.scrollWidth - element.clientWidth, element.scrollHeight - element.clientHeight]
      // Code keeps its lines, and the width of a map depends on what runs at the moment.
      if (x + y === 0 || element.closest('.monaco-editor, textarea, .mono, .flow-map')) return []
      const { overflowX, overflowY, scrollbarWidth } = getComputedStyle(element)
      const isNeedless =
        (overflowX === 'auto' && x > 0 && x < minWidth) ||
        (overflowY === 'auto' && y > 0 && y < minHeight && element.clientHeight < 200)
      return isNeedless && scrollbarWidth !== 'none'
        ? `scrollbar: ${element.ariaLabel ?? element.className} for ${x} × ${y} px`
        : []
    })
  })
}

/** Reports a focus that is on nothing, on a hidden element, or behind an open dialog. */
export function findLostFocus(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { activeElement, body } = document
    if (activeElement === null || activeElement === body || !activeElement.checkVisibility())
      return ['focus: lost']
    const dialog = [...document.querySelectorAll('[role="dialog"]')].at(-1)
    return dialog?.contains(activeElement) === false ? ['focus: behind the dialog'] : []
  })
}
