/** Returns the name that an export has until it is complete. */
export function partialPath(filePath: string): string {
  return `${filePath}.part`
}
