/** A narrow no-break space. */
const THIN_SPACE = '\u202f'

/** Formats `1204` as `1,204`. Pass integers above 2^53 as a string, so that all digits are kept. */
export function formatInteger(value: number | string): string {
  const digits = typeof value === 'string' ? value.replace('-', '') : Math.trunc(Math.abs(value)).toString()
  // Pattern cost: the widest integer, of 128 bits, has 39 digits.
  const groupedDigits = digits.replace(/\B(?=(\d{3})+$)/g, ',')
  return Number(value) < 0 ? `\u2212${groupedDigits}` : groupedDigits
}

/** Formats `12400000` as `12.4M`. Callers should show the exact number in a tooltip. */
export function formatCompact(value: number): string {
  const magnitude = Math.abs(value)
  if (magnitude < 10_000) return formatInteger(value)
  for (const [limit, divisor, suffix] of COMPACT_STEPS) {
    if (magnitude < limit) return `${trimTrailingZeros((value / divisor).toPrecision(3))}${suffix}`
  }
  return formatInteger(value)
}

const COMPACT_STEPS = [
  [999_500, 1e3, 'k'],
  [999_500_000, 1e6, 'M'],
  [999_500_000_000, 1e9, 'G'],
  [Number.POSITIVE_INFINITY, 1e12, 'T'],
] as const

/** Formats `0.4213` as `42 %`. */
export function formatPercent(ratio: number): string {
  const percent = ratio * 100
  if (percent > 0 && percent < 1) return `<1${THIN_SPACE}%`
  return `${Math.round(percent)}${THIN_SPACE}%`
}

/** Formats a count with its noun: `plural(3, 'topic')` is `3 topics`. */
export function plural(count: number, noun: string, pluralNoun = `${noun}s`): string {
  return `${formatInteger(count)} ${count === 1 ? noun : pluralNoun}`
}

function trimTrailingZeros(text: string): string {
  return text.includes('.') ? text.replace(/\.?(?<!0)0+$/, '') : text
}
