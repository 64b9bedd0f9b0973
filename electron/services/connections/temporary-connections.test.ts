import { expect, it } from 'vitest'
import { AttachInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId, toSampledId } from '#contract/values'
import { TemporaryConnections } from './temporary-connections.ts'

const toInput = (bootstrapServers: string, connectUrls: string) =>
  AttachInput.parse({
    bootstrapServers,
    isLocal: false,
    secrets: {},
    security: { ...NO_CONNECTION_SECURITY, connectUrls },
  })

it('protects the Connect worker of a saved connection under any bootstrap address', () => {
  const connections = new TemporaryConnections()
  const { profile } = connections.attach(toInput('production:9092', 'http://worker:8083'), [])
  const guardOf = (url: string) =>
    connections.attach(toInput('other:9092', url), [{ ...profile, guard: 'readOnly' }]).profile.guard
  expect(['http://WORKER:8083/', 'http://worker:8084'].map(guardOf)).toEqual(['readOnly', 'open'])
})

it('shares the samples of a saved connection only with the same login', () => {
  const connections = new TemporaryConnections()
  const input = toInput('production:9092', '')
  const saved = { ...connections.attach(input, []).profile, id: ConnectionId.parse('saved') }
  const sampledIdOf = (username: string) =>
    toSampledId(
      connections.attach({ ...input, security: { ...input.security, username } }, [saved]).profile.id,
    )
  expect(sampledIdOf('')).toBe('saved')
  expect(sampledIdOf('reader')).not.toBe('saved')
})
