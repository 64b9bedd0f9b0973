import { AppError } from '#contract/errors'
import { formatDate, zoneLabel } from '../../lib/format-time.ts'
import { timeTicks, VALUE_AXIS_WIDTH } from '../../ui/charts/axis.ts'
import { type ChartContext, timeAxisPercent } from './chart-context.ts'
import type { ChartData } from './use-chart-data.ts'

const SCALE = 2
const MARGIN = 16
const HEADER_HEIGHT = 40
const AXIS_HEIGHT = 14

/** Returns a PNG of the plot in `element`, with its title, legend and time axis. */
export async function renderChartPng(
  element: HTMLElement,
  {
    title,
    data,
    range,
    timeZone,
  }: Pick<ChartContext, 'range' | 'timeZone'> & { readonly title: string; readonly data: ChartData },
): Promise<Blob> {
  const renderError = new AppError('unsupported', 'The chart image could not be created.')
  const svg = element.querySelector('svg')
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d')
  if (svg === null || context === null) throw renderError
  const style = getComputedStyle(element)
  // Inline the page's CSS variables, because an SVG that is loaded as an image cannot read them.
  const inlineCssVariables = (text: string) =>
    text.replace(/var\((--[\w-]+)\)/g, (variable, name: string) =>
      name.startsWith('--size') ? style.getPropertyValue(name) : resolveCssColor(element, variable),
    )
  const svgSource = inlineCssVariables(new XMLSerializer().serializeToString(svg))
    .replace(/ style="[^"]*"/g, '')
    .replace('<svg', '<svg font-family="sans-serif"')
  const image = new Image()
  image.src = `data:image/svg+xml,${encodeURIComponent(svgSource)}`
  await image.decode()
  const { width, height } = image
  canvas.width = (width + 2 * MARGIN) * SCALE
  canvas.height = (HEADER_HEIGHT + height + AXIS_HEIGHT + 2 * MARGIN) * SCALE
  context.fillStyle = inlineCssVariables('var(--surface-page)')
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.setTransform(SCALE, 0, 0, SCALE, MARGIN * SCALE, MARGIN * SCALE)
  context.drawImage(image, 0, HEADER_HEIGHT)
  context.fillStyle = style.color
  context.font = `600 13px ${style.fontFamily}`
  context.fillText(
    `${title} (${formatDate(range.fromMs, timeZone)}, ${zoneLabel(timeZone, range.fromMs)})`,
    0,
    12,
  )
  context.font = `11px ${style.fontFamily}`
  let x = 0
  for (const { name, color } of data.series) {
    context.fillStyle = inlineCssVariables(color)
    context.fillText(name, x, 32)
    x += context.measureText(name).width + MARGIN
  }
  context.fillStyle = inlineCssVariables('var(--text-muted)')
  context.textAlign = 'center'
  const { ticksMs, format } = timeTicks(range, timeZone)
  for (const timeMs of ticksMs)
    context.fillText(
      format(timeMs),
      (timeAxisPercent(timeMs, range) / 100) * (width - VALUE_AXIS_WIDTH),
      HEADER_HEIGHT + height + AXIS_HEIGHT,
    )
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob === null ? reject(renderError) : resolve(blob))),
  )
}

/**
 * Resolves a CSS colour with a temporary element. The theme's colours use `light-dark()`, which a canvas does not
 * support.
 */
function resolveCssColor(parent: HTMLElement, color: string): string {
  const probe = document.createElement('span')
  probe.style.color = color
  parent.append(probe)
  const resolvedColor = getComputedStyle(probe).color
  probe.remove()
  return resolvedColor
}
