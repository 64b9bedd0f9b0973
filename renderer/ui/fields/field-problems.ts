/**
 * A field with invalid text blocks the main buttons and the shortcuts of its dialog, form or page. Otherwise, they would act with
 * the last valid value, which the user no longer sees.
 */

import { type RefObject, useEffect, useSyncExternalStore } from 'react'
import { createStore } from '../../lib/create-store.ts'
import { useDelayedFlag } from '../skeleton.tsx'

/** Give `data-fields` to a part of a page whose fields do not concern the page's other buttons. */
const SCOPE = 'form, [role="dialog"], [data-fields], .page'

const problems = createStore<readonly { readonly scope: Element; readonly problem: string }[]>([])

/** Text such as `1,` or `2 M` is invalid only until the next key. */
const MESSAGE_DELAY_MS = 500

/** Blocks the actions at once. Returns the message for the field after a short delay, or null. */
export function useBlockActions(
  input: RefObject<HTMLElement | null>,
  problem: string | undefined,
): string | null {
  useEffect(() => {
    const scope = input.current?.closest<HTMLElement>(SCOPE)
    if (problem === undefined || !scope) return
    const entry = { scope, problem }
    const block = (event: Event) => {
      const isShortcut =
        event instanceof KeyboardEvent && event.key === 'Enter' && (event.ctrlKey || event.metaKey)
      if (!isShortcut && event.type !== 'submit') return
      event.preventDefault()
      event.stopPropagation()
      input.current?.focus()
    }
    const controller = new AbortController()
    for (const type of ['keydown', 'submit'])
      scope.addEventListener(type, block, { capture: true, signal: controller.signal })
    problems.update((entries) => [...entries, entry])
    return () => {
      controller.abort()
      problems.update((entries) => entries.filter((other) => other !== entry))
    }
  }, [input, problem])
  return useDelayedFlag(problem !== undefined, MESSAGE_DELAY_MS) ? (problem ?? null) : null
}

/** Returns the problem of a field in the same dialog, form or page as the element, or null. */
export function useFieldProblem(element: RefObject<HTMLElement | null>): string | null {
  return useSyncExternalStore(
    problems.subscribe,
    () => problems.get().find(({ scope }) => scope.contains(element.current))?.problem ?? null,
  )
}
