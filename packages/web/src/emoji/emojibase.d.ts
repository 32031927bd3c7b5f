/** See `EmojiPlugin.ts`. */
declare module "*.json?emoji" {
  import type { Emoji } from "@rookery/web/emoji/Emoji"

  const all: ReadonlyArray<Emoji>
  export default all
}
