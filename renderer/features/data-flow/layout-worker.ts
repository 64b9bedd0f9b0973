/** Lays out the map off the UI thread. It answers each request, in their order. */
import { type LayoutInput, layOut } from './layout.ts'

addEventListener('message', ({ data }: MessageEvent<LayoutInput>) => postMessage(layOut(data)))
