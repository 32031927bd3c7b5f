/** The scenarios for what release 0.5 added to posts, groups and apps. */
import { formOf } from "@rookery/testkit/files/Documents"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  formatting: async ({ ada, word }) => {
    const status = `**Tea** at _five_, \`@${word}bob\`\n\n- cups\n- milk\n\n> 2 \\* 3`
    const { id } = await ada("write", "POST v1/statuses", { status, content_type: "text/markdown" })
    await ada("source", `GET v1/statuses/${id}/source`)
    await ada("edit", `PUT v1/statuses/${id}`, { status: "~~Tea~~ coffee" })
    await ada("plain", "POST v1/statuses", { status: "**Tea**" })
  },
  files: async ({ ada }) => {
    const { id } = await ada("upload", "POST v2/media", formOf("notes.txt", Buffer.from("Page 1")))
    await ada("attach", "POST v1/statuses", { status: "Notes", media_ids: [id] })
    await ada("unknown kind", "POST v2/media", formOf("notes.bin", Buffer.from([0, 1, 2, 3])))
  },
  reactions: async ({ ada, bob }) => {
    const path = `x/statuses/${(await ada(undefined, "POST v1/statuses", { status: "Hatched" })).id}`
    await bob("react", `PUT ${path}/reaction`, { emoji: "👍" })
    await bob("change", `PUT ${path}/reaction`, { emoji: "🎉" })
    await bob("no emoji", `PUT ${path}/reaction`, { emoji: "no" })
    await ada("who", `GET ${path}/reacted_by?emoji=🎉`)
    await bob("take back", `DELETE ${path}/reaction`)
  },
  "reply rules": async ({ ada, bob, nobody }) => {
    const { id } = await ada(undefined, "POST v1/statuses", { status: "Which hedge?" })
    const reply = await bob(undefined, "POST v1/statuses", { status: "None", in_reply_to_id: id })
    await ada("limit", `PUT v1/statuses/${id}/interaction_policy`, { reply_policy: "mentioned" })
    await bob("refused", "POST v1/statuses", { status: "Yew", in_reply_to_id: id })
    await ada("hide", `PUT x/statuses/${reply.id}/hidden`)
    await nobody("thread", `GET v1/statuses/${id}/context`)
    await nobody("whole thread", `GET v1/statuses/${id}/context?with_hidden=true`)
  },
  "join links and locks": async ({ ada, bob, word }) => {
    const group = { username: `${word}hedgers`, visibility: "public", joining: "open", posting: "moderators" }
    const { id } = await ada("create", "POST x/groups", group)
    await ada("link", `POST x/groups/${id}/link`)
    await bob(undefined, `POST x/groups/${id}/join`)
    await bob("a member starts a thread", "POST v1/statuses", { status: "Mine", group_id: id })
    const post = await ada(undefined, "POST v1/statuses", { status: "Monday", group_id: id })
    await ada("lock", `PUT x/groups/${id}/locks/${post.id}`)
    await bob("locked", "POST v1/statuses", { status: "When?", in_reply_to_id: post.id })
  },
  "feeds and own ids": async ({ ada, as, owner, word }) => {
    const { id } = await owner(undefined, "POST x/admin/apps", { name: `${word} shop` })
    const { secret } = await owner(undefined, `POST x/admin/apps/${id}/keys`, { kind: "server" })
    const [app, user] = [as(secret), as(`${secret}:7`)]
    await app(undefined, "POST x/app/accounts", { external_id: 7, username: `${word}seller` })
    await user("follow", "POST x/feeds/shop:1/follow")
    await ada("a member follows", "POST x/feeds/shop:1/follow")
    const draft = { custom: { kilos: 2 }, activity_type: "offer", external_id: "plums", feeds: ["shop:1"] }
    await user("post", "POST v1/statuses", draft)
    await user("merge", "PATCH x/statuses/ext::plums/custom", { custom: { price: 3 } })
    await app("merge into an account", "PATCH x/app/accounts/7/custom", { custom: { stall: 4 } })
    await app("find", "GET x/app/statuses?external_id[]=plums")
    await user("followed", "GET x/followed_feeds")
    await user("unfollow", "POST x/feeds/shop:1/unfollow")
  }
}
