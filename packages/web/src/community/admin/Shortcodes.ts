/** Names new emoji after their files. */
import { shortcodeMax } from "@rookery/domain/community/CustomEmoji"

/** Leaves room for a number. */
const stemMax = shortcodeMax - 5

/** `Café Crème.PNG` becomes `cafe_creme`, or `cafe_creme_2` if that is among `taken`, which are in lower case. */
export const shortcodeOf = (fileName: string, taken: ReadonlySet<string>): string => {
  const dot = fileName.lastIndexOf(".")
  const plain = fileName.slice(0, dot > 0 ? dot : undefined).normalize("NFKD").toLowerCase().replaceAll("ß", "ss")
  const words = plain.replaceAll(/\p{M}/gu, "").match(/[a-z0-9]+/g) ?? []
  const name = words.join("_").slice(0, stemMax)
  const stem = name.length < 2 ? ["emoji", ...words].join("_") : name
  let shortcode = stem
  for (let number = 2; taken.has(shortcode); number++) shortcode = `${stem}_${number}`
  return shortcode
}
