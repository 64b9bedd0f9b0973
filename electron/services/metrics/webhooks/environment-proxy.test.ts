import { expect, it } from 'vitest'
import { findProxy } from './environment-proxy.ts'

it.each([
  ['https://hooks.slack.com/x', '', true],
  ['https://hooks.slack.com/x', '*', false],
  ['https://hooks.slack.com/x', 'a.example, .Slack.com', false],
  ['https://hooks.slack.com/x', '*.slack.com:443', false],
  ['https://hooks.slack.com/x', 'slack.com:8443,ack.com,.,10.0.0.0/8,/,::/999', true],
  ['https://10.1.2.3:9093', '10.0.0.0/8', false],
  ['https://10.1.2.3:9093', '10.1.2.3:9093', false],
  ['https://10.1.2.3:9093', '2.3,10.2.0.0/16,10.0.0.0/', true],
  ['https://[fd00::1]', 'fd00::/8', false],
  ['https://localhost:9093', '', false],
  ['https://127.0.0.2', '', false],
  ['https://[::1]', '', false],
  ['http://alerts.example', '', false],
])('sends %s with NO_PROXY=%s through HTTPS_PROXY: %s', (url, NO_PROXY, isProxied) => {
  expect(findProxy(url, { HTTPS_PROXY: 'proxy:3128', NO_PROXY }) !== undefined).toBe(isProxied)
})

it('reads the kind, the port and the login of a proxy, and keeps the password out of an error', () => {
  const url = 'https://hooks.example'
  expect(findProxy(url, { https_proxy: 'http://a%5Cb:p%40ss@proxy/', HTTPS_PROXY: 'other:1' })).toEqual({
    type: 'http',
    host: 'proxy',
    port: 80,
    login: { username: 'a\\b', password: 'p@ss' },
  })
  expect(findProxy(url, { ALL_PROXY: 'socks5h://[::1]' })).toMatchObject({
    type: 'socks5',
    host: '::1',
    port: 1_080,
  })
  expect(() => findProxy(url, { HTTPS_PROXY: 'ftp://ann:secret@proxy' })).toThrow(
    /^HTTPS_PROXY must be (?!.*secret)/,
  )
})

it('takes the variables of the login shell that the app lacks', () => {
  const shell = { LOUPE_SHELL_https_proxy: 'shell:3128', LOUPE_SHELL_NO_PROXY: 'corp.test' }
  expect(findProxy('https://hooks.test', shell)?.host).toBe('shell')
  expect(findProxy('https://hooks.test', { ...shell, https_proxy: 'own:1' })?.host).toBe('own')
  expect(findProxy('https://chat.corp.test', shell)).toBeUndefined()
})
