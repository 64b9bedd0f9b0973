import { formatNames } from '#broker/data'
import { AppError } from '#contract/errors'

/** Returns the type of a topic that the user has named, or else all. @throws AppError with code `not-found`. */
export function chooseType<Type extends { readonly name: string }>(
  types: readonly Type[],
  chosenName: string | undefined,
): readonly Type[] {
  if (chosenName === undefined) return types
  const chosen = types.filter(({ name }) => name === chosenName)
  if (chosen.length > 0) return chosen
  const known = types.length === 0 ? '' : ` They have ${formatNames(types.map(({ name }) => name))}.`
  throw new AppError('not-found', `None of the topic's newest records has the type ${chosenName}.${known}`)
}
