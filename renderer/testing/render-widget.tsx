import '../styles/all.ts'
import { MantineProvider } from '@mantine/core'
import type { ReactNode } from 'react'
import { cleanup, type RenderResult, render } from 'vitest-browser-react'
import { cssVariables, theme } from '../app/theme.tsx'

/** Renders a component with the styles of the app. First unmounts the component that the previous test rendered. */
export async function renderWidget(children: ReactNode): Promise<RenderResult> {
  await cleanup()
  return render(
    <MantineProvider theme={theme} cssVariablesResolver={cssVariables}>
      {children}
    </MantineProvider>,
  )
}
