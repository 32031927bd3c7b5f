/** Derives the colours of both themes from the owner's accent colour, so that text stays readable with any choice. */

type Rgb = ReadonlyArray<number>

const rgbOf = (colour: string): Rgb => [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16))

const mixed = (colour: string, other: string, share: number): string => {
  const to = rgbOf(other)
  const channels = rgbOf(colour).map((from, i) => Math.round(from + (to[i]! - from) * share))
  return `#${channels.map((value) => value.toString(16).padStart(2, "0")).join("")}`
}

/** Relative luminance, as WCAG 2 defines it. */
const luminanceOf = (colour: string): number => {
  const [red, green, blue] = rgbOf(colour).map((value) => value / 255)
    .map((value) => value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!
}

export const contrastOf = (one: string, other: string): number => {
  const [a, b] = [luminanceOf(one) + 0.05, luminanceOf(other) + 0.05]
  return Math.max(a, b) / Math.min(a, b)
}

/** What WCAG's level AA asks of normal text. */
const contrastMin = 4.5

/** From the web app's `tokens.css`. `hardest` is the background on which the accent has the least contrast. */
const themes = {
  light: { towards: "#000000", base: "#ffffff", hardest: "#f1ede5", tint: 0.08 },
  dark: { towards: "#ffffff", base: "#12141d", hardest: "#1c1f2b", tint: 0.12 }
}

export interface Shades {
  readonly accent: string
  /** A background with a hint of the accent. */
  readonly soft: string
}

/** Darkens or lightens a colour such as `#1a7f37` no more than necessary. */
export const shadesOf = (colour: string, theme: keyof typeof themes): Shades => {
  const { base, hardest, tint, towards } = themes[theme]
  const soft = mixed(base, colour, tint)
  const steps = Array.from({ length: 100 }, (_, step) => mixed(colour, towards, step / 100))
  const accent = steps.find((one) => Math.min(contrastOf(one, hardest), contrastOf(one, soft)) >= contrastMin)
  return { accent: accent ?? towards, soft }
}
