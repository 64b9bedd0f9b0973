/**
 * The UI preview: renders the app with the fake client, so that it needs no cluster. Open it at
 * `/testing/preview.html?scenario=data|empty|loading|error|large&theme=light|dark|system&welcome=1#/…`.
 */
import '../styles/all.ts'
import { createRoot } from 'react-dom/client'
import { App } from '../app/app.tsx'
import { createFixedBackendConnection } from '../bridge/backend-connection.ts'
import { createFakeClient, type FakeClientOptions } from './fake-client.ts'

const LARGE_TOPIC_COUNT = 10_000

const scenarios: Readonly<Record<string, FakeClientOptions>> = {
  data: {},
  empty: { isEmpty: true },
  loading: { isLoading: true },
  error: { isFailing: true },
  large: { topicCount: LARGE_TOPIC_COUNT },
}

const searchParams = new URLSearchParams(window.location.search)
const chosenTheme = searchParams.get('theme')
const theme = chosenTheme === 'light' || chosenTheme === 'dark' ? chosenTheme : 'system'
const client = createFakeClient({
  ...scenarios[searchParams.get('scenario') ?? 'data'],
  settings: { theme, timeZone: 'utc', hasSeenWelcome: searchParams.get('welcome') === null },
})
const root = document.getElementById('root')
if (root !== null) createRoot(root).render(<App connection={createFixedBackendConnection(client)} />)
