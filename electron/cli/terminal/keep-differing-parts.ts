type Sides = Readonly<Record<'source' | 'target', string | null>>

/** Two schemas that are both shorter than this are easier to compare whole. */
const MIN_SHORTENED_CHARACTERS = 60

/** Shortens two schemas to the fields that the other one lacks. An ellipsis stands for what they share. */
export function keepDifferingParts(sides: Sides): Sides {
  const { source, target } = sides
  if (source === null || target === null || Math.max(source.length, target.length) < MIN_SHORTENED_CHARACTERS)
    return sides
  const [sourceParts, targetParts] = [split(source), split(target)]
  const [ownOfSource, ownOfTarget] = [subtract(sourceParts, targetParts), subtract(targetParts, sourceParts)]
  // Only the order differs.
  if (ownOfSource.length + ownOfTarget.length === 0) return sides
  const join = (parts: readonly string[]) => ['…', ...parts.map((part) => `${part} …`)].join(' ')
  return { source: join(ownOfSource), target: join(ownOfTarget) }
}

/** A part is about one field, in Avro, Protobuf and JSON Schema. */
function split(schema: string): string[] {
  return schema
    .replaceAll(/\s+/g, ' ')
    .split(/(?<=\} ?\]? ?,|;|"fields" ?: ?\[|"properties" ?: ?\{)/)
    .map((part) => part.trim())
    .filter((part) => identify(part) !== '')
}

/** Without its closing brackets, the last field is like any other. */
function identify(part: string): string {
  return part.replace(/(?<![ ,}\]])[ ,}\]]+$/, '')
}

function subtract(parts: readonly string[], others: readonly string[]): string[] {
  const free = Map.groupBy(others, identify)
  return parts.filter((part) => free.get(identify(part))?.pop() === undefined)
}
