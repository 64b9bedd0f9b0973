/** A fallback timeout, because the browser stops painting if the window becomes hidden during the wait. */
const MAX_WAIT_MS = 100

/** Resolves after the browser has painted the next frame. Resolves immediately in a hidden window. */
export function nextFrame(): Promise<void> {
  if (document.hidden) return Promise.resolve()
  return new Promise((resolve) => {
    setTimeout(resolve, MAX_WAIT_MS)
    requestAnimationFrame(() => setTimeout(resolve))
  })
}
