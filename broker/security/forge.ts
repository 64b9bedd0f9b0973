import { createRequire } from 'node:module'
import type Forge from 'node-forge'

/** A value in ASN.1. */
export type Asn1 = Forge.asn1.Asn1

/**
 * Loads node-forge on first use. Most threads import this module but never use a key store, so they avoid the cost of
 * loading the library.
 */
export function loadForge(): typeof Forge {
  return createRequire(import.meta.url)('node-forge')
}
