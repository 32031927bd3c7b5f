/** All pictures of the demo, ready to upload. */
import sharp from "sharp"
import { people } from "./Community.ts"
import { jpeg, landscape, portrait } from "./Pictures.ts"
import { landscapes, subjects } from "./Subjects.ts"

export interface Drawings {
  readonly portraits: ReadonlyMap<string, Buffer | undefined>
  readonly scenes: ReadonlyMap<string, Buffer>
  /** By shortcode. */
  readonly emoji: ReadonlyMap<string, Buffer>
}

const emojiShapes = {
  rook:
    `<circle cx="16" cy="16" r="16" fill="#cfc4f0"/><path d="M7 29c0-10 0-22 10-22 4 0 6 3 7 6v4c-2 4-3 9-4 14.500` +
    `A16 16 0 0 1 7 29z" fill="#2b2750"/><path d="M22 12l9 4-9 2z" fill="#77738c"/><circle cx="18" cy="13" r="1.600" fill="#fff"/>`,
  bread: `<path d="M1 21c0-9 7-14 15-14s15 5 15 14q0 5-5 5H6q-5 0-5-5z" fill="#c98a45"/>` +
    `<path d="M8 18l3-6m4 6l3-7m4 7l2-5" stroke="#f6dfb5" stroke-width="2.500" stroke-linecap="round"/>`,
  tree:
    `<rect x="14" y="18" width="4" height="13" rx="1" fill="#8a5a3b"/><g fill="#4f9d69"><circle cx="16" cy="10" r="9"/>` +
    `<circle cx="9" cy="17" r="6"/><circle cx="23" cy="17" r="6"/></g>`,
  coffee: `<path d="M3 13h21v8a9 9 0 0 1-9 9h-3a9 9 0 0 1-9-9z" fill="#c8553d"/><g fill="none" stroke-width="2.500" ` +
    `stroke-linecap="round"><path d="M24 16h2a4 4 0 0 1 0 8h-3" stroke="#c8553d"/><path d="M10 9q-2-3 1-6m6 6q-2-3 1-6" stroke="#a3a0b2"/></g>`
}

const drawEmoji = (shapes: string): Promise<Buffer> =>
  sharp(
    Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="96" height="96" viewBox="0 0 32 32">${shapes}</svg>`)
  )
    .png().toBuffer()

export const drawAll = async (): Promise<Drawings> => ({
  portraits: new Map(await Promise.all(Object.keys(people).map(async (name) => [name, await portrait(name)] as const))),
  scenes: new Map(
    await Promise.all([
      ...landscapes.map(async (name, n) => [name, await landscape(n)] as const),
      ...Object.entries(subjects).map(async ([name, subject]) => [name, await jpeg(...subject)] as const)
    ])
  ),
  emoji: new Map(
    await Promise.all(
      Object.entries(emojiShapes).map(async ([name, shapes]) => [name, await drawEmoji(shapes)] as const)
    )
  )
})
