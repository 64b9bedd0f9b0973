import { describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { renderWidget } from '../testing/render-widget.tsx'
import { ConfirmDialog, type ConfirmDialogProps } from './confirm-dialog.tsx'

async function renderDialog(props: Partial<ConfirmDialogProps> = {}) {
  const onConfirm = vi.fn()
  const onCancel = vi.fn()
  const screen = await renderWidget(
    <ConfirmDialog
      name="topics/delete-topics"
      title="Delete topic"
      confirmLabel="Delete"
      onConfirm={onConfirm}
      onCancel={onCancel}
      {...props}
    >
      All records are lost.
    </ConfirmDialog>,
  )
  const dialog = screen.getByRole('dialog', { name: 'Delete topic' })
  await expect.element(dialog).toBeVisible()
  return { dialog, onConfirm, onCancel }
}

describe('ConfirmDialog', () => {
  it('confirms only after the user has typed the name', async () => {
    const { dialog, onConfirm } = await renderDialog({ nameToType: 'orders' })
    const input = dialog.getByRole('textbox')
    await expect.element(input).toHaveFocus()
    await userEvent.keyboard('order{Enter}')
    await expect.element(dialog).toMatchTextContent(/The text does not match “orders”\./)
    expect(onConfirm).not.toHaveBeenCalled()
    await userEvent.keyboard('s{Enter}')
    expect(onConfirm).toHaveBeenCalledExactlyOnceWith('orders')
  })

  it('cancels when the user presses Escape', async () => {
    const { onCancel, onConfirm } = await renderDialog()
    await userEvent.keyboard('{Escape}')
    expect(onCancel).toHaveBeenCalledOnce()
    expect(onConfirm).not.toHaveBeenCalled()
  })

  it('announces an error to screen readers', async () => {
    const { dialog } = await renderDialog({ problem: 'The broker did not respond.' })
    await expect.element(dialog.getByRole('alert')).toHaveTextContent('The broker did not respond.')
  })
})
