import { useState } from 'react'
import { expect, it } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { changeDraft, createDraft, NEW_KUBERNETES_SETTINGS } from './connection-form.ts'
import { KubernetesFields } from './kubernetes-fields.tsx'

const login = { authentication: 'scram-sha-512' }
const SHOP = {
  name: 'shop',
  namespace: 'kafka',
  isStrimzi: true,
  connectUrls: [],
  users: [{ name: 'billing', ...login }],
  listeners: [
    { name: 'tls', bootstrapServers: 'shop.kafka.svc:9093', hasTls: true, isDirect: false, ...login },
  ],
}

it('fills the form from a listener, and drops the login in another context', async () => {
  let latest = createDraft(null)
  function Form() {
    const [draft, setDraft] = useState(latest)
    return (
      <KubernetesFields
        draft={draft}
        settings={draft.security.kubernetes ?? NEW_KUBERNETES_SETTINGS}
        problems={{}}
        savedSecrets={[]}
        onChange={(change) => {
          latest = changeDraft(latest, change)
          setDraft(latest)
        }}
      />
    )
  }
  const screen = await renderWithClient(<Form />, {
    connections: {
      discover: async () => ({ contexts: ['staging', 'production'], clusters: [SHOP], problems: [] }),
    },
  })
  const choose = async (name: string, option: RegExp) => {
    await screen.getByRole('combobox', { name }).click()
    await screen.getByRole('option', { name: option }).click()
  }
  await choose('Kubernetes context', /staging/)
  await choose('Cluster and listener', /shop/)
  await choose('Kafka user', /billing/)
  expect(latest).toMatchObject({
    name: 'shop',
    bootstrapServers: 'shop.kafka.svc:9093',
    security: {
      protocol: 'SASL_SSL',
      kubernetes: { context: 'staging', namespace: 'kafka', user: 'billing' },
    },
  })
  await choose('Kubernetes context', /production/)
  expect(latest).toMatchObject({ security: { kubernetes: { user: '' } }, secrets: { password: '' } })
})
