/** See `emojiPlugin.ts`. */
declare module "*.json?emoji" {
  import type { Emoji } from "@rookery/web/emoji/emoji"

  const all: ReadonlyArray<Emoji>
  export default all
}
