import { expect, it } from 'vitest'
import { renderWidget } from '../testing/render-widget.tsx'
import { ContextMenu } from './menu.tsx'

it('keeps a long menu in the window if it fits neither below nor above the pointer', async () => {
  const entries = Array.from({ length: 40 }, (_, index) => ({
    id: String(index),
    label: `Entry ${index}`,
    onSelect: () => {},
  }))
  const at = { x: 20, y: window.innerHeight / 2 }
  const screen = await renderWidget(
    <ContextMenu at={at} entries={entries} label="Row actions" onClose={() => {}} />,
  )
  const menu = screen.getByRole('menu')
  await expect.element(menu).toBeVisible()
  const readBox = () => menu.element().getBoundingClientRect()
  expect(readBox().height).toBeGreaterThan(at.y)
  // A menu has no position in its first frame.
  await expect.poll(() => readBox().top > 0 && readBox().bottom <= window.innerHeight).toBe(true)
})
