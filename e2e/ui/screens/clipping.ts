import type { Page } from '@playwright/test'

/** Returns the buttons, tabs and inputs that an edge cuts off. Scrolling down to a control is fine; sideways only in a table or graph. */
export function findClippedControls(page: Page): Promise<string[]> {
  return page
    .locator('.button, .icon-button, [role="tab"], [role="radio"], input[type="text"], .filter-field')
    .evaluateAll((controls) =>
      controls
        .filter((control) => {
          const box = control.getBoundingClientRect()
          if (
            box.width < 2 ||
            !control.checkVisibility({ visibilityProperty: true }) ||
            control.closest('[role="grid"], .monaco-editor')
          )
            return false
          let canScrollDown = false
          for (let parent = control.parentElement; parent !== null; parent = parent.parentElement) {
            const { overflowX, overflowY } = getComputedStyle(parent)
            const { left, right, top, bottom } = parent.getBoundingClientRect()
            canScrollDown ||= overflowY === 'auto'
            if (overflowX !== 'visible' && (box.left < left - 1 || box.right > right + 1)) return true
            if (overflowY === 'hidden' && !canScrollDown && (box.top < top - 1 || box.bottom > bottom + 1))
              return true
          }
          return false
        })
        .map((control) => control.ariaLabel ?? control.textContent),
    )
}
