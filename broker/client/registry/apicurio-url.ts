/** Apicurio Registry has its own API beside its Confluent API. Each function also takes a list of URLs. */

const API_PATH = /\/apis\/(registry|ccompat)\/v\d+\/*(?=$|[\s,;])/g

/** True for the URL of Apicurio's own API, or of its Confluent API. */
export function isApicurioUrl(url: string): boolean {
  return url.search(API_PATH) >= 0
}

/** Replaces Apicurio's own API by its Confluent API. Any other URL stays. */
export function toConfluentUrl(url: string): string {
  return url.replace(API_PATH, (path, api) => (api === 'registry' ? '/apis/ccompat/v7' : path))
}

/** Returns the URL below which Apicurio has the versions of its own API. */
export function toApicurioUrl(url: string): string {
  return url.replace(API_PATH, '/apis/registry')
}
