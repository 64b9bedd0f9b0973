const WIDTH = 76
const HEIGHT = 16

/**
 * A small line chart without axes. Its scale starts at zero. Screen readers ignore the chart, so the caller must also
 * show the current value as text.
 */
export function Sparkline({ values }: { readonly values: readonly number[] }) {
  const maxValue = Math.max(...values)
  const points = values.map((value, index) => {
    const x = (index / Math.max(1, values.length - 1)) * WIDTH
    const y = HEIGHT - 1 - (maxValue === 0 ? 0 : (value / maxValue) * (HEIGHT - 2))
    return `${x.toFixed(1)},${y.toFixed(1)}`
  })
  return (
    <svg
      className="rate-line"
      width={WIDTH}
      height={HEIGHT}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <polyline points={points.join(' ')} fill="none" stroke="currentColor" />
    </svg>
  )
}
