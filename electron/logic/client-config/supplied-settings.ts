/** Finds the settings that Loupe can do without, but that the application of the pasted text needs. */

import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { SuppliedSetting } from '#contract/types/connection-checks'
import type { ConfigEntries } from './config-entries.ts'
import type { CollectedSettings } from './setting-readers.ts'

/** Takes the settings after all entries are read. The security protocol is left to the caller, which infers it. */
export function listSuppliedSettings(
  { security }: CollectedSettings,
  entries: ConfigEntries,
): SuppliedSetting[] {
  const valueOf = (suffix: string) =>
    entries.findLast(([name]) => `.${name}`.endsWith(`.${suffix}`) && !name.includes('registry.ssl'))?.[1]
  const has = (...suffixes: string[]) => suffixes.some((suffix) => valueOf(suffix) !== undefined)
  const supplied: SuppliedSetting[] = []
  // Java and librdkafka use GSSAPI by default, whatever the login module is. Other tools have other defaults.
  const { mechanism = NO_CONNECTION_SECURITY.mechanism } = security
  const usesKafkaNames = has('sasl.jaas.config') || (has('sasl.username') && has('bootstrap.servers'))
  const usesSasl = security.protocol?.startsWith('SASL') === true
  if (usesSasl && usesKafkaNames && mechanism !== 'GSSAPI' && !has('sasl.mechanism', 'sasl.mechanisms'))
    supplied.push({ name: 'sasl.mechanism', value: mechanism })
  // Loupe detects the type of a store. Java expects JKS or PKCS #12 unless it is told otherwise.
  for (const [store, inlineName] of [
    ['truststore', 'certificates'],
    ['keystore', 'key'],
  ]) {
    const isPem =
      has(`ssl.${store}.${inlineName}`) || /\.(pem|crt|cer)$/i.test(valueOf(`ssl.${store}.location`) ?? '')
    if (isPem && !has(`ssl.${store}.type`)) supplied.push({ name: `ssl.${store}.type`, value: 'PEM' })
  }
  // Only the registry client of Java needs to be told where the login is.
  if (has('sasl.jaas.config') && has('basic.auth.user.info') && !has('basic.auth.credentials.source'))
    supplied.push({ name: 'basic.auth.credentials.source', value: 'USER_INFO' })
  return supplied
}

/** Returns the sentence for a list that is not empty. */
export function describeSuppliedSettings(supplied: readonly SuppliedSetting[]): string {
  const list = supplied.map(({ name, value }) => `${name}=${value}`).join(', ')
  return `Loupe has assumed ${list}. Your application will not, so add ${supplied.length === 1 ? 'it' : 'them'} to its settings.`
}
