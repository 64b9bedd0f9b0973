import type { Locator, Page } from '@playwright/test'
import type { CaveatCode } from '#contract/caveat'
import type { AppErrorCode } from '#contract/errors'

/** Locates the caveats, refusals and failures with a code, whatever their sentence is. */
export function findNotice(scope: Page | Locator, code: CaveatCode | AppErrorCode): Locator {
  return scope.locator(`[data-code="${code}"]:visible`)
}
