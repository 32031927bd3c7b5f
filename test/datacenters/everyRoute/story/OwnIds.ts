/** An app names its posts by its own ids. Account 42 has the post "soup", and 43, in another cell, "bread". */
import type { Actor } from "../Stage.ts"

export const ownIds = async (server: Actor, baker: Actor) => {
  await baker("POST v1/statuses/ext:42:soup/favourite")
  await baker("PATCH x/statuses/ext::bread/custom", { custom: { hours: 3 } })
  await server("PATCH x/app/accounts/43/custom", { custom: { oven: "stone" } })
  const statuses = [{ author: "42", external_id: "soup" }, { author: "43", external_id: "bread" }]
  await server("PUT x/app/statuses", { statuses: statuses.map((one) => ({ ...one, activity_type: "cook" })) })
  await server("PATCH x/app/statuses/custom", { statuses: statuses.map((one) => ({ ...one, custom: { stars: 5 } })) })
  await server("GET x/app/statuses?external_id[]=soup&external_id[]=bread")
  await server("GET x/app/statuses?id[]=ext:42:soup&id[]=ext:43:bread")
  await server("PUT x/app/statuses/audience", { statuses: statuses.map((one) => ({ ...one, visibility: "private" })) })
  await server("POST x/app/statuses/delete", { statuses })
  const members = [{ external_id: "42", role: "moderator" }, { external_id: "43", role: "moderator" }]
  await server("PUT x/app/groups/cooks", { username: "cooks", custom: { oven: "wood" }, members })
  await server("PATCH x/app/groups/cooks/members", { members: [{ external_id: "43", role: "none" }] })
  await server("GET x/app/groups/cooks")
  await server("DELETE x/app/groups/cooks")
}
