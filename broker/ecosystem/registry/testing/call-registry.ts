/** Calls the REST API of the registry and returns the parsed response body. An error response has `error_code`. */
export async function callRegistry(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, {
    method,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  const text = await response.text()
  return text === '' ? null : JSON.parse(text)
}
