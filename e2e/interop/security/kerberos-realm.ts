/** A temporary MIT Kerberos realm on 127.0.0.1. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { loadKerberos } from '#broker/net/kerberos'
import { freePort } from '../apache-kafka.ts'
import type { Run } from '../program.ts'

const REALM = 'LOUPE.TEST'
const BROKER = 'kafka/127.0.0.1'

/** Starts a KDC and lets this process use it. Returns the login module for a broker, or null without Kerberos. */
export async function startRealm({ folder, commands }: Run): Promise<string | null> {
  if (loadKerberos() === null || spawnSync('kdb5_util').error !== undefined) {
    process.stdout.write(
      'SKIPPED Kerberos: it needs the package kerberos and the programs of krb5-kdc and krb5-admin-server\n',
    )
    return null
  }
  const file = (name: string) => path.join(folder, name)
  const address = `127.0.0.1:${await freePort()}`
  fs.writeFileSync(
    file('krb5.conf'),
    `[libdefaults]
default_realm = ${REALM}
dns_canonicalize_hostname = false
default_ccache_name = MEMORY:loupe
default_client_keytab_name = ${file('client.keytab')}
[realms]
${REALM} = {
  kdc = ${address}
  kdc_listen = ${address}
  kdc_tcp_listen = ${address}
  database_name = ${file('principals')}
  key_stash_file = ${file('stash')}
}
`,
  )
  process.env['KRB5_CONFIG'] = file('krb5.conf')
  await commands.run({ file: 'kdb5_util', args: ['create', '-s', '-P', 'test'] })
  for (const [principal, keytab] of [
    [BROKER, 'broker.keytab'],
    ['billing', 'client.keytab'],
  ] as const) {
    await commands.run({ file: 'kadmin.local', args: ['addprinc', '-randkey', principal] })
    await commands.run({ file: 'kadmin.local', args: ['ktadd', '-k', file(keytab), principal] })
  }
  commands.start({ file: 'krb5kdc', args: ['-n'] })
  return `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true isInitiator=false keyTab="${file('broker.keytab')}" principal="${BROKER}@${REALM}"`
}
