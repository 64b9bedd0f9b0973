import { expect, it } from 'vitest'
import { DEFAULT_SETTINGS, type Settings } from '#contract/app/settings'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { streamOf } from '../../testing/stub-client.ts'
import { useSettings } from './settings-context.tsx'

it('shows a saved value until the stream sends newer settings', async () => {
  const renderedLimits: number[] = []
  const nextItem = Promise.withResolvers<Settings>()
  const saving = Promise.withResolvers<void>()
  let isSaved = false
  function ScanLimit() {
    const { settings, isLoaded, update } = useSettings()
    if (renderedLimits.at(-1) !== settings.scanLimit) renderedLimits.push(settings.scanLimit)
    return (
      <button type="button" disabled={!isLoaded} onClick={() => saving.resolve(update({ scanLimit: 3500 }))}>
        {settings.scanLimit}
      </button>
    )
  }
  const screen = await renderWithClient(<ScanLimit />, {
    settings: {
      update: async () => {
        isSaved = true
        return { ...DEFAULT_SETTINGS, scanLimit: 3500 }
      },
      async *watch(input, options) {
        if (!isSaved) yield DEFAULT_SETTINGS
        yield* streamOf(await nextItem.promise)(input, options)
      },
    },
  })
  await screen.getByRole('button').click()
  await saving.promise
  await new Promise(requestAnimationFrame)
  nextItem.resolve({ ...DEFAULT_SETTINGS, scanLimit: 70 })
  await expect.element(screen.getByRole('button')).toHaveTextContent('70')
  expect(renderedLimits).toEqual([DEFAULT_SETTINGS.scanLimit, 3500, 70])
})
