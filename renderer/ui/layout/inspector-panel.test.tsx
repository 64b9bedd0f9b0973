import { beforeEach, describe, expect, it } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { InspectorPanel } from './inspector-panel.tsx'
import { Inspector, setInspectorOpen, useInspector } from './slots.tsx'

function TestPage({ hasContent }: { readonly hasContent: boolean }) {
  const { isOpen, hasPageContent } = useInspector()
  return (
    <>
      {hasContent && <Inspector title="orders">12 partitions</Inspector>}
      {isOpen && hasPageContent && <InspectorPanel />}
    </>
  )
}

beforeEach(() => setInspectorOpen(true))

describe('InspectorPanel', () => {
  it('shows the content that the page provides until the user closes the inspector', async () => {
    const screen = await renderWidget(<TestPage hasContent />)
    const panel = screen.getByRole('complementary', { name: 'Inspector' })
    await expect.element(panel.getByRole('heading', { name: 'orders' })).toBeVisible()
    await expect.element(panel).toMatchTextContent(/12 partitions/)
    await panel.getByRole('button', { name: 'Close inspector' }).click()
    await expect.element(panel).not.toBeInTheDocument()
  })

  it('is hidden if the page has no content for the inspector', async () => {
    const screen = await renderWidget(<TestPage hasContent={false} />)
    await expect.element(screen.getByRole('complementary')).not.toBeInTheDocument()
  })
})
