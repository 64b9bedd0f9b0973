/** Playwright's route for a WebSocket costs several round trips for each message, so the messages travel in batches. */
import type { Page } from '@playwright/test'

/** A batch has one JSON message on each line. Call this after `routeWebSocket`, which replaces the page's class too. */
export async function installBatches(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.WebSocket = class extends WebSocket {
      readonly lines: string[] = []

      constructor(url: string | URL, protocols?: string | string[]) {
        super(url, protocols)
        this.addEventListener('message', (event) => {
          const lines = String(event.data).split('\n')
          if (lines.length === 1) return
          event.stopImmediatePropagation()
          for (const data of lines) this.dispatchEvent(new MessageEvent('message', { data }))
        })
      }

      override send(line: string): void {
        if (this.lines.push(line) === 1) queueMicrotask(() => super.send(this.lines.splice(0).join('\n')))
      }
    }
  })
}
