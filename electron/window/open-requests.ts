/**
 * Passes links, `.loupe` files and clicked notifications to the UI, which checks them and decides what to show. A request waits
 * here until the UI takes it, because the window can be closed or still loading.
 */
import { app } from 'electron'
import { fieldsOf } from '#broker/base'
import type { OpenRequest } from '#contract/app/system'
import { MAX_LINK_CHARACTERS } from '#logic/app-links'
import { toOpenRequest } from '../flags/app-flags.ts'
import type { OpenRequests } from '../platform/platform.ts'

/** Call it at the start, because macOS sends the link or file that started the app before the `ready` event. */
export function collectOpenRequests(showWindow: () => void): OpenRequests {
  const listeners = new Set<() => void>()
  let waitingRequest: OpenRequest | null = null
  const open = (request: OpenRequest) => {
    // One character too many lets the UI report the size.
    waitingRequest = { ...request, text: request.text.slice(0, MAX_LINK_CHARACTERS + 1) }
    for (const listener of listeners) listener()
    void app.whenReady().then(showWindow)
  }
  app.on('open-url', (event, url) => {
    event.preventDefault()
    open({ type: 'link', text: url })
  })
  app.on('open-file', (event, file) => {
    event.preventDefault()
    open({ type: 'file', text: file })
  })
  // Chromium reorders the arguments of a second start, so that start sends its link or file as data.
  app.on('second-instance', (_event, _argv, _directory, data) => {
    const { base64 } = fieldsOf(data)
    if (typeof base64 === 'string') open(toOpenRequest(Buffer.from(base64, 'base64').toString()))
    else showWindow()
  })
  return {
    open,
    take: () => {
      const request = waitingRequest
      waitingRequest = null
      return request
    },
    onChange: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}

/**
 * Returns what a second start sends to the first. On Linux, Electron loses a text that V8 stores with two bytes for each
 * character, as it does the path of a `file:` URL with a letter such as é.
 */
export function toInstanceData(target: string | null): { readonly base64?: string } {
  return target === null ? {} : { base64: Buffer.from(target).toString('base64') }
}
