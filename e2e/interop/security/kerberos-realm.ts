/** A temporary MIT Kerberos realm on 127.0.0.1. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { loadKerberos } from '#broker/client/connection/kerberos'
import { findFreePort } from '../apache-kafka.ts'
import type { RunContext } from '../program.ts'

const REALM = 'LOUPE.TEST'
const BROKER_PRINCIPAL = 'kafka/127.0.0.1'

/**
 * Starts a KDC, and sets `KRB5_CONFIG` so that this process uses the KDC. Returns the JAAS config for a broker, or null
 * if Kerberos is not installed.
 */
export async function startRealm({ folder, commands }: RunContext): Promise<string | null> {
  if (loadKerberos() === null || spawnSync('kdb5_util').error !== undefined) {
    process.stdout.write(
      'SKIPPED Kerberos: install the npm package kerberos and the system packages krb5-kdc and krb5-admin-server\n',
    )
    return null
  }
  const filePath = (name: string) => path.join(folder, name)
  const address = `127.0.0.1:${await findFreePort()}`
  fs.writeFileSync(
    filePath('krb5.conf'),
    `[libdefaults]
default_realm = ${REALM}
dns_canonicalize_hostname = false
default_ccache_name = MEMORY:loupe
default_client_keytab_name = ${filePath('client.keytab')}
[realms]
${REALM} = {
  kdc = ${address}
  kdc_listen = ${address}
  kdc_tcp_listen = ${address}
  database_name = ${filePath('principals')}
  key_stash_file = ${filePath('stash')}
}
`,
  )
  process.env['KRB5_CONFIG'] = filePath('krb5.conf')
  await commands.run({ file: 'kdb5_util', args: ['create', '-s', '-P', 'test'] })
  for (const [principal, keytab] of [
    [BROKER_PRINCIPAL, 'broker.keytab'],
    ['billing', 'client.keytab'],
  ] as const) {
    await commands.run({ file: 'kadmin.local', args: ['addprinc', '-randkey', principal] })
    await commands.run({ file: 'kadmin.local', args: ['ktadd', '-k', filePath(keytab), principal] })
  }
  commands.start({ file: 'krb5kdc', args: ['-n'] })
  return `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true isInitiator=false keyTab="${filePath('broker.keytab')}" principal="${BROKER_PRINCIPAL}@${REALM}"`
}
