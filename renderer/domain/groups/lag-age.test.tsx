import { expect, it } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { LagAge } from './lag-age.tsx'

it('marks the delay of a group whose lag is partial', async () => {
  const screen = await renderWidget(<LagAge age={{ seconds: 0, isLowerBound: false }} isPartial />)
  await expect.element(screen.getByText('≥ 0 s')).toBeVisible()
})
