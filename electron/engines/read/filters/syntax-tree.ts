/** Parses a user's JavaScript condition (ADR 36). */
import { type AnyNode, parse } from 'acorn'
import { AppError } from '#contract/errors'
import { getErrorMessage } from '../../decode/index.ts'

/** @throws AppError with code `invalid-input`. */
export function parseJavaScript(code: string): AnyNode {
  try {
    return parse(code, { ecmaVersion: 'latest', allowReturnOutsideFunction: true })
  } catch (cause) {
    throw new AppError('invalid-input', `The condition cannot be read: ${getErrorMessage(cause)}.`, { cause })
  }
}

/** Returns the direct children in the order of the source. */
export function listChildren(node: AnyNode): AnyNode[] {
  return Object.values(node)
    .flat()
    .filter((item): item is AnyNode => typeof item === 'object' && item !== null && 'type' in item)
    .toSorted((a, b) => a.start - b.start)
}
