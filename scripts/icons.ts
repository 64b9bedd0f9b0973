/** `node scripts/icons.ts`: renders `renderer/icon.svg` into the icon files of Linux, Windows and macOS. */
import fs from 'node:fs'
import path from 'node:path'
import { chromium } from 'playwright'
import { root } from './steps.ts'
import { CHROMIUM_FLAGS, findChromium } from './test-runner/test-tools.ts'

const LINUX_SIZES = [64, 256, 512]
const WINDOWS_SIZES = [16, 32, 48, 256]
/** The entry types of an ICNS file that contain a PNG, with their sizes. */
const MACOS_SIZES = { ic11: 32, ic12: 64, ic07: 128, ic08: 256, ic09: 512 }

const { path: executablePath, reason } = findChromium()
if (executablePath === null) throw new TypeError(reason)
const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_FLAGS] })
const page = await browser.newPage()
await page.setContent(
  `<body style="margin:0">${fs.readFileSync(path.join(root, 'renderer/icon.svg'), 'utf8')}`,
)

for (const size of LINUX_SIZES) writeIcon(`${size}x${size}.png`, await render(size))
writeIcon('icon.ico', await renderIco())
writeIcon('icon.icns', await renderIcns())
await browser.close()

async function render(size: number): Promise<Buffer> {
  await page.setViewportSize({ width: size, height: size })
  return page.screenshot({ omitBackground: true })
}

/** An ICO file has a header of 6 bytes, an entry of 16 bytes for each image, and then the images. */
async function renderIco(): Promise<Buffer> {
  let file = Buffer.alloc(6 + 16 * WINDOWS_SIZES.length)
  file.set([0, 0, 1, 0, WINDOWS_SIZES.length])
  for (const [index, size] of WINDOWS_SIZES.entries()) {
    const image = await render(size)
    const position = 6 + 16 * index
    file.set([size % 256, size % 256, 0, 0, 1, 0, 32, 0], position)
    file.writeUInt32LE(image.length, position + 8)
    file.writeUInt32LE(file.length, position + 12)
    file = Buffer.concat([file, image])
  }
  return file
}

async function renderIcns(): Promise<Buffer> {
  const entries: Buffer[] = []
  for (const [type, size] of Object.entries(MACOS_SIZES)) entries.push(icnsEntry(type, await render(size)))
  return icnsEntry('icns', Buffer.concat(entries))
}

function icnsEntry(type: string, content: Buffer): Buffer {
  const entry = Buffer.concat([Buffer.from(type), Buffer.alloc(4), content])
  entry.writeUInt32BE(entry.length, 4)
  return entry
}

function writeIcon(name: string, content: Buffer): void {
  fs.writeFileSync(path.join(root, 'resources/icons', name), content)
}
