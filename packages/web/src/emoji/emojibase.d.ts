/** See `EmojiPlugin.ts`. */
declare module "*.json?emoji" {
  import type { Emoji } from "@rookery/web/internal/emoji/Emoji"

  const all: ReadonlyArray<Emoji>
  export default all
}
