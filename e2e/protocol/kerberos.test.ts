/** Logs in to the brokers with tickets of MIT's KDC on 127.0.0.1. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net, { type AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { DAY_MS, HOUR_MS } from '#broker/base/units'
import type { RunningCluster } from '#broker/launch'
import { saslAuthenticate } from '#broker/protocol/generated/sasl-authenticate'
import { KafkaError } from '#broker/protocol/kafka-error'
import { parseNameRules } from '#broker/security/kerberos/name-rules'
import { gssapiMechanism } from '#broker/security/sasl/gssapi'
import { followServiceKeys } from '#broker/server/node/security/security-files'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { REQUIRES_JAVA } from '../clients/external-clients.ts'
import { findFreePort } from '../interop/apache-kafka.ts'

/** Each is also the name of a service that has only this type. */
const TYPES = ['aes128-cts', 'aes256-cts', 'aes128-sha2', 'aes256-sha2']
const PACKAGES = ['kcat', 'krb5-kdc', 'krb5-admin-server', 'libsasl2-modules-gssapi-mit']
const JAVA = `public class Login { public static void main(String[] args) throws Exception {
  var settings = new java.util.Properties();
  for (var pair : args) settings.put(pair.split("=")[0], pair.split("=", 2)[1]);
  try (var admin = org.apache.kafka.clients.admin.Admin.create(settings)) { admin.listTopics().names().get(); }
} }`

describe(
  'Kerberos',
  skipUnless(spawnSync('dpkg', ['-s', ...PACKAGES]).status === 0, `install ${PACKAGES.join(', ')}`),
  () => {
    let folder: string
    let kdc: ChildProcess
    let cluster: RunningCluster
    const options = () => ({
      cwd: folder,
      env: {
        PATH: `${process.env['PATH']}:/usr/sbin`,
        KRB5_CONFIG: `${folder}/krb5.conf`,
        KRB5_KDC_PROFILE: `${folder}/krb5.conf`,
      },
    })
    const run = (file: string, ...args: string[]) => promisify(execFile)(file, args, options())
    const jaasOf = (keytab: string) =>
      `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="${folder}/${keytab}"`
    const loginOf = (service: string, id = service) => [
      'security.protocol=SASL_PLAINTEXT',
      `sasl.kerberos.service.name=${service}`,
      `client.id=${id}`,
    ]
    const kcat = (service: string, address = cluster.bootstrap) =>
      run(
        'kcat',
        '-L',
        '-m30',
        '-b',
        address,
        '-Xsasl.kerberos.min.time.before.relogin=0',
        ...loginOf(service).map((pair) => `-X${pair}`),
      )

    beforeAll(async () => {
      folder = createTemporaryFolder()
      const address = `127.0.0.1:${await findFreePort()}`
      fs.writeFileSync(
        `${folder}/krb5.conf`,
        `[libdefaults]
default_realm = LOUPE.TEST
dns_canonicalize_hostname = false
dns_lookup_kdc = false
default_ccache_name = ${folder}/tickets
[realms]
LOUPE.TEST = {
  kdc = ${address}
  kdc_listen = ${address}
  kdc_tcp_listen = ${address}
  database_name = ${folder}/principals
  key_stash_file = ${folder}/stash
}
`,
      )
      await run('kdb5_util', 'create', '-s', '-P', 'test')
      const add = async (principal: string, keytab: string, type = 'aes256-cts') => {
        await run('kadmin.local', 'addprinc', '-randkey', principal)
        await run('kadmin.local', 'setstr', principal, 'session_enctypes', type)
        await run('kadmin.local', 'ktadd', '-k', keytab, '-e', `${type}:normal`, principal)
      }
      // Java looks up the name of an address.
      for (const type of TYPES)
        for (const host of ['127.0.0.1', 'localhost']) await add(`${type}/${host}`, 'broker', type)
      await add('billing', 'client')
      kdc = spawn('krb5kdc', ['-n'], { ...options(), stdio: 'ignore' })
      await vi.waitFor(() => run('kinit', '-kt', 'client', 'billing'), { timeout: WAIT_TIMEOUT_MS })

      cluster = await startTestCluster({
        brokers: 1,
        combined: true,
        security: 'sasl_plaintext',
        configs: { 'sasl.enabled.mechanisms': 'PLAIN,GSSAPI', 'sasl.jaas.config': `${jaasOf('broker')};` },
      })
    })
    afterAll(async () => {
      kdc?.kill()
      await cluster?.stop()
    })

    it.each(TYPES)('accepts kcat with %s', async (type) => {
      await kcat(type)
      expect((await cluster.clients.describe(type)).principals).toEqual(['User:billing'])
    })

    it('accepts Java', REQUIRES_JAVA, async () => {
      fs.writeFileSync(`${folder}/Login.java`, JAVA)
      await run(
        'java',
        '-Djava.security.krb5.conf=krb5.conf',
        '-cp',
        process.env['LOUPE_KAFKA_CLASSPATH'] ?? '',
        'Login.java',
        `bootstrap.servers=${cluster.bootstrap}`,
        `sasl.jaas.config=${jaasOf('client')} principal="billing";`,
        ...loginOf('aes256-cts', 'java'),
      )
      expect((await cluster.clients.describe('java')).principals).toEqual(['User:billing'])
    })

    it('accepts a key that was added to the keytab while it runs', async () => {
      await run('kadmin.local', 'addprinc', '-randkey', 'later/127.0.0.1')
      await run('kadmin.local', 'ktadd', '-k', 'broker', 'later/127.0.0.1')
      await kcat('later')
      expect((await cluster.clients.describe('later')).principals).toEqual(['User:billing'])
    })

    it('refuses a login that is repeated, late, damaged or for another key', async () => {
      const tokens: Buffer[] = []
      const relay = net.createServer((socket) => {
        const broker = net.connect(Number(cluster.bootstrap.split(':')[1]), '127.0.0.1')
        socket
          .on('error', () => {})
          .pipe(broker.on('error', () => {}))
          .pipe(socket)
        socket.on('data', (frame: Buffer) => {
          if (frame.readInt16BE(4) === saslAuthenticate.key)
            tokens.push(frame.subarray(18 + frame.readInt16BE(12)))
        })
      })
      onTestFinished(() => void relay.close())
      await once(relay.listen(0, '127.0.0.1'), 'listening')
      await kcat('aes256-cts', `127.0.0.1:${(relay.address() as AddressInfo).port}`) // it is a TCP server
      const create = (laterMs = 0, keytab = 'broker') =>
        gssapiMechanism({
          readKeys: followServiceKeys(jaasOf(keytab)),
          toUsername: parseNameRules(['DEFAULT']),
          clock: { nowMs: () => Date.now() + laterMs },
        })
      const logIn = async (mechanism = create(), messages = tokens) => {
        const exchange = mechanism()
        let problem: string | undefined
        for (const message of messages)
          try {
            const { identity } = await exchange.next(message)
            if (identity !== null) return `User:${identity.username}`
          } catch (error) {
            if (!(error instanceof KafkaError)) throw error
            problem ??= error.message
          }
        return problem
      }
      const mechanism = create()
      expect(await logIn(mechanism)).toBe('User:billing')
      expect(await logIn(mechanism)).toMatch('replay')
      expect(await logIn(create(HOUR_MS))).toMatch('clocks')
      expect(await logIn(create(2 * DAY_MS))).toMatch('expired')
      expect(await logIn(create(0, 'client'))).toMatch('No AES key')
      for (const [index, token] of tokens.entries())
        for (let position = 0; position < token.length; position += 1) {
          expect(await logIn(create(), tokens.with(index, token.subarray(0, position)))).not.toMatch('User:')
          const result = await logIn(
            create(),
            tokens.with(index, Buffer.from(token.with(position, ~token.readUInt8(position)))),
          )
          // Both tokens end in a checksum. Some earlier bytes, such as version numbers, have no meaning.
          expect(result).not.toMatch(position >= token.length - 20 ? /User:/ : /User:(?!billing$)/)
        }
    })
  },
)
