/** Attached files. */
import { awkwardName, formOf } from "@rookery/testkit/files/Documents"
import { refused } from "../Stage.ts"
import { type Cast, post } from "./Cast.ts"

export const files = async ({ ann, cat, eve, members, visitors }: Cast) => {
  const attach = async (name: string) => [(await cat("POST v2/media", formOf(name, Buffer.from("Page 1")))).id]
  const open = await post(cat, "The worksheet", { media_ids: await attach(awkwardName) })
  await members(`GET v1/statuses/${open.id}`)
  await visitors(`GET ${open.media_attachments[0].url}`)

  const message = await post(cat, "@ann Your marks", { visibility: "direct", media_ids: await attach("marks.txt") })
  const path = `v1/statuses/${message.id}`
  await cat(`PUT ${path}`, { status: "@ann Your marks, again" })
  await eve(`GET ${path}`, undefined, refused)
  for (const { media_attachments: [{ url }] } of [await ann(`GET ${path}`), (await ann(`GET ${path}/history`))[0]]) {
    await visitors(`GET ${url}`)
    await visitors(`GET ${url.split("?")[0]}`, undefined, refused)
  }
  await cat(`DELETE ${path}`)
  await cat(`DELETE v1/statuses/${open.id}`)
}
