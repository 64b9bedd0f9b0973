import { useState } from 'react'
import { expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'
import { renderWidget } from '../testing/render-widget.tsx'
import { Button } from './button.tsx'
import { Dialog } from './dialog.tsx'

function TwoDialogs() {
  const [titles, setTitles] = useState(['Webhook'])
  return titles.map((title) => (
    <Dialog
      key={title}
      name="metrics/webhook"
      isOpen
      title={title}
      onClose={() => setTitles((current) => current.filter((other) => other !== title))}
    >
      <Button onClick={() => setTitles([title, 'Question'])}>Ask</Button>
    </Dialog>
  ))
}

it('closes only the upper of two dialogs with Escape', async () => {
  await renderWidget(<TwoDialogs />)
  await page.getByRole('button', { name: 'Ask' }).click()
  await expect.element(page.getByText('Question')).toBeInTheDocument()
  await userEvent.keyboard('{Escape}')
  await expect.element(page.getByText('Question')).not.toBeInTheDocument()
  await expect.element(page.getByText('Webhook')).toBeInTheDocument()
})
