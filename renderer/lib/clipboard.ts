/** Copies text to the clipboard. Returns false if the browser does not allow this. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    // The permission is denied, or the page has no focus. The caller reports the problem.
    return false
  }
}

/** Like `copyText`, with a second form for programs that read HTML. */
export async function copyRichText({
  text,
  html,
}: {
  readonly text: string
  readonly html: string
}): Promise<boolean> {
  const toBlob = (content: string, type: string) => ({ [type]: new Blob([content], { type }) })
  try {
    await navigator.clipboard.write([
      new ClipboardItem({ ...toBlob(text, 'text/plain'), ...toBlob(html, 'text/html') }),
    ])
    return true
  } catch {
    return copyText(text) // the browser may allow only plain text
  }
}
