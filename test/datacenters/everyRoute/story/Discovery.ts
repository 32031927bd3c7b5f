/** Finding posts and people. */
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import { type Cast, idOf, post } from "./Cast.ts"

export const search = async ({ ann, bob, members, servers, visitors }: Cast) => {
  // Other cells must find its words, and neither the name nor the hashtag in its code.
  const formatted = await post(bob, "_@ann_ An un**usual** nest in the _#yew_: `@cat #fir`", {
    content_type: "text/markdown"
  })
  await servers.run("search-index")
  await servers.run("remote-account-ranks")
  for (
    const path of [`v1/statuses/${formatted.id}`, "v1/timelines/tag/yew", "v1/timelines/tag/fir", "v2/search?q=unusual"]
  ) {
    await members(`GET ${path}`)
  }
  for (
    const query of ["elm", "tree&type=statuses", "unlisted", "meet", `news&account_id=${idOf(bob)}`, "%23e", "rook"]
  ) {
    await members(`GET v2/search?q=${query}`)
  }
  await members("GET v2/search?q=trees&word_forms=true&time_zone=Asia/Tokyo")
  const { url } = await post(bob, "Found by its address")
  await members(`GET v2/search?resolve=true&q=${url}`)
  await members("GET v1/accounts/search?q=rook")
  await ann("GET v1/accounts/search?q=rook&following=true")
  await members("GET v1/tags/elm")
  await servers.run("remote-account-ranks")
  for (const order of ["active", "new"]) await visitors(`GET v1/directory?order=${order}`)
}

export const trends = async (
  { ann, bob, cat, dan, eve, fay, max, members, mona, servers, settle, staff, visitors }: Cast
) => {
  // Hashtags with equally many people would be ranked by the seconds between their posts.
  await post(dan, "I live in an #elm")
  const { id } = await post(eve, "Everybody likes the #elm")
  for (const person of [ann, bob, cat, dan, fay]) await person(`POST v1/statuses/${id}/favourite`)
  await settle()
  await servers.inAll(GraphRunStore.use(({ request }) => request))
  for (const job of ["graph-job", "search-index", "trends"] as const) await servers.run(job)
  for (const kind of ["", "/tags", "/statuses", "/links"]) await visitors(`GET v1/trends${kind}`)
  await members("GET x/trends/community")
  for (const kind of ["", "/tags", "/statuses", "/links"]) await bob.vary(`v1/trends${kind}`, "limit=1&offset=1")
  await bob.vary("x/trends/community", "limit=40&offset=40")
  for (const kind of ["tags", "statuses", "links", "links/publishers"]) {
    const path = `v1/admin/trends/${kind}`
    const [first] = await staff(`GET ${path}`)
    await max.vary(path, "limit=1&offset=1")
    await mona(`POST ${path}/${first.id}/reject`)
    await mona(`GET ${path}`)
    await visitors(`GET v1/trends/${kind.split("/")[0]}`)
    await max(`POST ${path}/${first.id}/approve`)
  }
}

export const graph = async ({ ann, bob, cat, dan, eve, fay, members }: Cast) => {
  await members(`GET v1/accounts/familiar_followers?id[]=${idOf(eve)}&id[]=${idOf(bob)}&id[]=${idOf(dan)}`)
  await members(`GET x/accounts/${idOf(dan)}/common`)
  await ann(`GET x/accounts/${idOf(cat)}/common?with=${idOf(eve)}`)
  await members(`GET x/accounts/${idOf(ann)}/path?to=${idOf(fay)}`)
  for (const version of ["v1", "v2", "x"]) await members(`GET ${version}/suggestions`)
  await ann(`DELETE v1/suggestions/${idOf(eve)}`)
  await ann("GET v2/suggestions")
}

export const forYou = async ({ ann, bob, fay, members, staff }: Cast) => {
  const path = "x/timelines/for-you"
  const { id } = await post(fay, "Something for you")
  await members(`GET ${path}?mark_seen=false&limit=40`)
  await ann(`GET ${path}?activity_type[]=dive`)
  // Scores fade by the second.
  await ann(`GET ${path}/explain?status_id=${id}`, undefined, { steady: ({ reason, shown }) => ({ reason, shown }) })
  await ann(`PUT ${path}/controls`, { strangers: 20, languages: ["en"] })
  await ann(`POST ${path}/seen`, { status_ids: [id] })
  await ann(`POST ${path}/show_less`, { status_id: id })
  await ann(`GET ${path}/controls`)
  await ann(`DELETE ${path}/show_less?status_id=${id}`)
  await staff("GET x/admin/for_you")
  await bob.twoPages(`${path}?mark_seen=false&earlier=true&limit=1`)
}
