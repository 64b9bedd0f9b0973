/** Parses one document, or JSON lines. A number becomes a text such as `#0.10`, so that all its digits are compared. */
export function parseExactJson(output: string): ReturnType<typeof JSON.parse>[] {
  const exact = output.replaceAll(/"(?:[^"\\]|\\.)*"|(-?\d[\d.e+-]*)/g, (text, number) =>
    number ? `"#${text}"` : text,
  )
  return exact
    .trim()
    .split(/(?<=[}\]])\n(?=[{[])/)
    .map((text) => JSON.parse(text))
}
