const WIDTH = 180
const HEIGHT = 18

/** A small line chart without axes. The y-axis starts at zero, and unknown values leave gaps. */
export function Sparkline({ values }: { readonly values: readonly (number | null)[] }) {
  return (
    <svg
      className="sparkline"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path d={sparklinePath(values)} />
    </svg>
  )
}

/** Returns the SVG path of the line. */
export function sparklinePath(allValues: readonly (number | null)[]): string {
  const knownValues = allValues.slice(
    allValues.findIndex((value) => value !== null),
    allValues.findLastIndex((value) => value !== null) + 1,
  )
  // A single value is a level line.
  const values = knownValues.length === 1 ? [...knownValues, ...knownValues] : knownValues
  const max = Math.max(0, ...values.map((value) => value ?? 0))
  const step = WIDTH / Math.max(1, values.length - 1)
  let hasPreviousValue = false
  let path = ''
  for (const [index, value] of values.entries()) {
    if (value !== null) {
      const y = max === 0 ? HEIGHT - 1 : HEIGHT - 1 - (value / max) * (HEIGHT - 2)
      path += `${hasPreviousValue ? 'L' : 'M'}${roundToTenth(index * step)} ${roundToTenth(y)}`
    }
    hasPreviousValue = value !== null
  }
  return path
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10
}
