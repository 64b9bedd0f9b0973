import { useState } from 'react'
import { expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { TraceField } from './trace-field.tsx'

it('waits for the topics if Enter comes before them', async () => {
  const control = { trace: null, start: vi.fn(), stop: () => {}, clear: vi.fn() }
  function Page() {
    const [topics, setTopics] = useState<string[]>([])
    return (
      <>
        <TraceField control={control} listTopics={() => topics} isReady={topics.length > 0} />
        <button type="button" onClick={() => setTopics(['orders'])}>
          Load
        </button>
      </>
    )
  }
  const screen = await renderWithClient(<Page />)
  await screen.getByRole('textbox', { name: 'Trace a key or header value' }).fill('o-1')
  await userEvent.keyboard('{Enter}')
  await expect.element(screen.getByText('Waiting for the list of topics…')).toBeVisible()
  expect(control.clear).toHaveBeenCalled()
  await screen.getByRole('button', { name: 'Load' }).click()
  await expect.poll(() => control.start.mock.calls).toMatchObject([[{ value: 'o-1', topics: ['orders'] }]])
})
