/** Splits a list such as that of `schema.registry.url`. A comma that no scheme follows belongs to its URL. */
export function splitUrls(text: string): string[] {
  return text.replace(/(?<![\s,])[\s,]+$/, '').split(/(?<![\s,;])[\s,;]+(?=https?:\/\/)/i)
}
