/**
 * The topic page reads several topics together if its parameter lists them with commas, which no name contains. A company's
 * names share a long start, so `12~end` stands for the first 12 characters of the name before it, and `end`.
 */

const MIN_SHARED_LENGTH = 8

/** Equal sets give the same text, and so the same tab. */
export function joinTopics(names: readonly string[]): string {
  return [...new Set(names)]
    .sort()
    .map((name, index, sorted) => {
      const previous = sorted[index - 1] ?? ''
      let length = 0
      while (length < previous.length && previous[length] === name[length]) length += 1
      return length < MIN_SHARED_LENGTH ? name : `${length}~${name.slice(length)}`
    })
    .join()
}

/** Returns null if the parameter is the name of one topic. */
export function splitTopics(parameter: string): readonly string[] | null {
  if (!parameter.includes(',')) return null
  let previous = ''
  const names = parameter.split(',').map((entry) => {
    previous = entry.replace(/^(\d{1,3})~/, (_, length: string) => previous.slice(0, Number(length)))
    return previous
  })
  return [...new Set(names)].filter((name) => name !== '')
}
