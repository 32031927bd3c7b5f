/** People of all cells react to a post. */
import { paging, refused } from "../Stage.ts"
import { type Cast, post } from "./Cast.ts"

export const reactions = async ({ ann, bob, cat, eve, fay, members, settle }: Cast) => {
  const { id } = await post(bob, "The eggs have hatched")
  const [status, reaction] = [`v1/statuses/${id}`, `x/statuses/${id}/reaction`]
  const reactedBy = (emoji: string) => `x/statuses/${id}/reacted_by?emoji=${encodeURIComponent(emoji)}`

  await ann(`PUT ${reaction}`, { emoji: "👍" })
  await ann(`PUT ${reaction}`, { emoji: "🎉" })
  for (const path of [status, reactedBy("🎉"), reactedBy("👍"), "v1/favourites"]) await ann(`GET ${path}`)
  for (const person of [bob, cat, eve]) await person(`PUT ${reaction}`, { emoji: "🎉" })
  await fay(`PUT ${reaction}`, { emoji: "no" }, refused)
  await fay(`PUT ${reaction}`, { emoji: "🐣" })
  await cat(`POST ${status}/favourite`)
  for (const path of [status, reactedBy("🎉")]) await members(`GET ${path}`)
  await cat.pages(`${reactedBy("🎉")}&limit=3`)
  await bob("GET v1/notifications?types[]=favourite&limit=4")

  await settle()
  await cat.vary(reactedBy("🎉"), paging)
  for (const stream of ["/reactions?", "?stream=reactions&"]) {
    const close = await ann.listen(`v1/streaming${stream}posts=${id}`)
    await close(1, (events) => events.slice(0, 1))
  }

  await fay(`DELETE ${reaction}`)
  await ann(`POST ${status}/unfavourite`)
  await members(`GET ${status}`)
  await bob(`DELETE ${status}?delete_media=true`)
}
