/** Loads the emoji from this server, when a picker first opens. */
import { queryOptions } from "@tanstack/react-query"
import { type Emoji, withWordsOf } from "./Emoji.ts"

type Load = () => Promise<{ readonly default: ReadonlyArray<Emoji> }>

const english: Load = () => import("emojibase-data/en/data.json?emoji")

/** Emojibase has no Arabic names. */
const translations: Readonly<Record<string, Load>> = {
  de: () => import("emojibase-data/de/data.json?emoji"),
  es: () => import("emojibase-data/es/data.json?emoji"),
  ja: () => import("emojibase-data/ja/data.json?emoji"),
  zh: () => import("emojibase-data/zh/data.json?emoji")
}

/** One colourful emoji of each version that some devices lack, the newest first. */
const samples: ReadonlyArray<readonly [version: number, text: string]> = [
  [17, "\u{1faea}"],
  [16, "\u{1fae9}"],
  [15, "\u{1fae8}"],
  [14, "\u{1fae0}"],
  [13, "\u{1f972}"]
]
const versionOfAll = 12.1

/** A missing emoji is drawn as a box in the colour of the text, which is black here. */
const canDraw = (text: string): boolean => {
  const size = 16
  const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true })
  if (canvas === null) return true
  canvas.font = `${size}px sans-serif`
  canvas.fillText(text, 0, size)
  return canvas.getImageData(0, 0, size, size).data.some((value, i) => i % 4 === 0 && value > 100)
}

const load = async (language: string): Promise<ReadonlyArray<Emoji>> => {
  const [common, own] = await Promise.all([english(), translations[language]?.()])
  const all = own === undefined ? common.default : withWordsOf(own.default, common.default)
  const [newest = versionOfAll] = samples.find(([, text]) => canDraw(text)) ?? []
  return all.filter(({ version }) => version <= newest)
}

/** The emoji that this device can draw, with names in the language of `locale`. English words find them too. */
export const emojiQuery = (locale: string) =>
  queryOptions({
    queryKey: ["emoji", locale],
    queryFn: () => load(locale.split("-")[0]!),
    staleTime: Infinity,
    structuralSharing: false
  })
