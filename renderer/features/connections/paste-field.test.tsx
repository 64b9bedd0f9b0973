import { expect, it, vi } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { PasteField } from './paste-field.tsx'

it('reports invalid YAML, and fills the form only after a cluster is chosen', async () => {
  const onSettingsPasted = vi.fn()
  const screen = await renderWidget(<PasteField onSettingsPasted={onSettingsPasted} />)
  const field = screen.getByLabelText('Paste any client configuration')
  await field.fill('kafka:\n  brokers: a:1\n\tsecurity.protocol: SSL')
  await expect.element(screen.getByText(/not valid YAML in line 3/)).toBeVisible()

  await field.fill('[prod]\nbootstrap.servers=p:1\nsasl.password=s\n[dev]\nbootstrap.servers=d:1')
  await screen.getByRole('combobox', { name: 'The text contains 2 clusters or profiles' }).click()
  expect(onSettingsPasted).not.toHaveBeenCalled()
  await screen.getByRole('option', { name: 'dev: d:1' }).click()
  expect(onSettingsPasted).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ bootstrapServers: 'd:1', secrets: {} }),
  )
})
