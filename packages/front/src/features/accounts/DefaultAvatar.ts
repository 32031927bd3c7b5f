/**
 * The avatar of somebody who has not chosen one: four quarter circles on a colour. It follows from the account's id, so
 * it is the same in every datacenter. It is a PNG, since native apps and link previews show no SVG.
 */
import * as Png from "../media/pictures/Png.ts"

const hues = 16
/** Each of the four quarter circles has its centre in one of four corners. */
const shapes = 4 ** 4

/** Number of different avatars. */
export const designs = hues * shapes

export const pathPattern = "/avatars/default/:name"

/**
 * Fibonacci hashing: the top 12 bits of the product depend on all bits of the id, so that neighbouring ids look
 * unrelated.
 */
const designOf = (account: bigint): number => Number(BigInt.asUintN(64, account * 0x9e3779b97f4a7c15n) >> 52n)

export const pathOf = (account: bigint): string => `/avatars/default/${designOf(account)}.png`

/** Returns the design that a file name such as `17.png` stands for. */
export const designNamed = (name: string): number | undefined =>
  /^(?:0|[1-9][0-9]{0,3})\.png$/.test(name) && parseInt(name, 10) < designs ? parseInt(name, 10) : undefined

/** In pixels. The figure stays inside the circle to which apps cut avatars. */
const size = 240
const tile = 66
const margin = size / 2 - tile

/** Converts HSL to RGB. `hue` is in degrees, the others are from 0 to 1. */
const rgbOf = (hue: number, saturation: number, lightness: number): ReadonlyArray<number> =>
  [0, 8, 4].map((offset) => {
    const sector = (offset + hue / 30) % 12
    const amplitude = saturation * Math.min(lightness, 1 - lightness)
    return 255 * (lightness - amplitude * Math.max(-1, Math.min(sector - 3, 9 - sector, 1)))
  })

/** How much of a pixel the figure covers, from 0 to 1. `x` and `y` count from the figure's top left corner. */
const coverAt = (shape: number, x: number, y: number): number => {
  if (Math.min(x, y) < 0 || Math.max(x, y) >= 2 * tile) return 0
  const corner = shape >> 2 * (Math.floor(x / tile) + 2 * Math.floor(y / tile))
  const distance = Math.hypot(x % tile + 0.5 - (corner & 1) * tile, y % tile + 0.5 - (corner >> 1 & 1) * tile)
  return Math.max(0, Math.min(1, tile - distance + 0.5))
}

/** Returns the PNG of a design. It needs no image library, so it also works where that cannot run. */
export const draw = async (design: number): Promise<Uint8Array> => {
  const hue = design % hues * 360 / hues
  const ground = rgbOf(hue, 0.45, 0.38)
  const figure = rgbOf(hue + 30, 0.7, 0.88)
  const pixels = new Uint8Array(3 * size * size)
  for (let i = 0; i < size * size; i++) {
    const cover = coverAt(Math.floor(design / hues), i % size - margin, Math.floor(i / size) - margin)
    for (let c = 0; c < 3; c++) pixels[3 * i + c] = ground[c]! + cover * (figure[c]! - ground[c]!)
  }
  return await Png.ofRgb(pixels, size)
}
