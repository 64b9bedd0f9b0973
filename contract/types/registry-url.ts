import { z } from 'zod'
import { splitUrls } from '#broker/model'

/**
 * The URL of a schema registry that implements Confluent's REST API. A path `/contexts/NAME` selects a context, for
 * example `https://registry.example.org/contexts/.staging`. Several servers of one registry are separated by commas.
 */
export const RegistryUrl = z
  .string()
  .trim()
  .max(2_048)
  .regex(/^https?:\/\/[^\s/]+/i, 'The URL of a schema registry must start with http:// or https://.')

/** Stricter than `RegistryUrl`, which also reads saved connections. */
export const RegistryUrlInput = RegistryUrl.refine(
  (text) => splitUrls(text).every((url) => URL.canParse(url) && !new URL(url).host.includes(',')),
  'Enter valid URLs that each start with http:// or https://, separated by commas.',
)
