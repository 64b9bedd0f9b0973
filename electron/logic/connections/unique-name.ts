/** Leaves room for the number within the 80 characters of a connection's name. */
const MAX_BASE_NAME_LENGTH = 72

/** Returns the name, with a number after it if it is in use. */
export function makeUniqueName(requestedName: string, usedNames: ReadonlySet<string>): string {
  let name = requestedName
  for (let suffix = 2; usedNames.has(name); suffix += 1)
    name = `${requestedName.slice(0, MAX_BASE_NAME_LENGTH)} (${suffix})`
  return name
}
