/** An app's feeds for things. */
import { paging } from "../Stage.ts"
import { type Cast, post } from "./Cast.ts"
import { steady } from "./Reading.ts"

export const feeds = async ({ actor, olga, servers, settle }: Cast) => {
  const path = `x/admin/apps/${(await olga("POST x/admin/apps", { name: "Shops" })).id}`
  const key = await olga(`POST ${path}/keys`, { kind: "server" })
  await olga(`PATCH ${path}`, { spread_accounts: true })
  const [server, seller, buyer] = [actor("the shop's server", 0), actor("a seller", 1), actor("a buyer", 2)]
  server.self.token = key.secret
  for (const [cell, person, username] of [[1, seller, "seller"], [2, buyer, "buyer"]] as const) {
    await servers.openOnly(cell)
    await server("POST x/app/accounts", { external_id: username, username })
    person.self.token = `${key.secret}:${username}`
  }
  await buyer("POST x/feeds/shop:1/follow")
  await buyer("GET x/feeds/shop:1")
  await buyer("GET x/followed_feeds")
  await settle()
  const close = await buyer.listen("v1/streaming/feed?feed=shop:1")
  const closeNamed = await buyer.listen("v1/streaming?stream=feed&feed=shop:1")
  await post(seller, "On air: fresh plums", { feeds: ["shop:1"] })
  await settle()
  await close(1, steady)
  await closeNamed(1, steady)
  await buyer("GET x/feeds/shop:1/statuses")
  await buyer.vary("x/feeds/shop:1/statuses", paging, "activity_type[]=sell", "only_media=true")
  await buyer.vary("x/followed_feeds", paging)
  await buyer("GET v1/timelines/home")
  await buyer("POST x/feeds/shop:1/unfollow")
  for (const id of ["seller", "buyer"]) await server(`DELETE x/app/accounts/${id}`)
  await settle()
  await olga(`DELETE ${path}/keys/${key.id}`)
  await olga(`DELETE ${path}`)
}
