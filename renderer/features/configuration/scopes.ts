import { AppError } from '#contract/errors'
import { ObjectKind, type ObjectScope, parseScope } from '#contract/kafka/config-files'

export const SCOPES_EXAMPLE = 'topic:orders*, schema:orders*'

/** @throws AppError with code `invalid-input`. */
export function parseScopes(text: string): ObjectScope[] {
  return text
    .split(/[\s,]+/)
    .filter(Boolean)
    .map((word) => {
      const scope = parseScope(word)
      if (scope !== null) return scope
      throw new AppError(
        'invalid-input',
        `${word} is not a scope such as topic:orders*. The kinds are ${ObjectKind.options.join(', ')}.`,
      )
    })
}
