/** Stories in which other people act through the API, while the viewer's windows are open. */
import * as Seeded from "@rookery/testkit/Seeded"
import { accountsKey } from "@rookery/web/StorageKeys"
import { press } from "../PageSteps.ts"
import type { Stage, Story } from "./Run.ts"

type Person = Stage["ada"]

const threadOf = ({ account, id }): string => `/@${account.acct}/${id}`

/** Each returns the function that undoes it. */
const reactions: Readonly<Record<string, (by: Person, post) => Promise<() => Promise<unknown>>>> = {
  like: async ({ call }, { id }) => {
    await call("POST", `statuses/${id}/favourite`)
    return () => call("POST", `statuses/${id}/unfavourite`)
  },
  repost: async ({ call }, { id }) => {
    await call("POST", `statuses/${id}/reblog`)
    return () => call("POST", `statuses/${id}/unreblog`)
  },
  reply: async ({ call, post }, { account, id }) => {
    const reply = await post(`@${account.acct} A reply`, { in_reply_to_id: id })
    return () => call("DELETE", `statuses/${reply.id}`)
  },
  quote: async ({ call, post }, { id }) => {
    const quote = await post("A quote", { quoted_status_id: id })
    return () => call("DELETE", `statuses/${quote.id}`)
  }
}

const reactAndUndo = async ({ random, step }: Stage, by: Person, post, within: "minute" | "seconds") => {
  const kinds = Seeded.shuffled(random, Object.keys(reactions))
  // The reactions come in one or two steps, and so do their ends.
  const inSteps = (all: ReadonlyArray<string>) => {
    const cut = random.chance(0.5) ? all.length : 1 + random.int(all.length - 1)
    return [all.slice(0, cut), all.slice(cut)].filter((some) => some.length > 0)
  }
  const undo = new Map<string, () => Promise<unknown>>()
  for (const some of inSteps(kinds)) {
    await step(`${by.name} reacts: ${some.join(", ")}`, async () => {
      for (const kind of some) undo.set(kind, await reactions[kind](by, post))
    }, within)
  }
  for (const some of inSteps(Seeded.shuffled(random, kinds))) {
    await step(`${by.name} undoes: ${some.join(", ")}`, async () => {
      for (const kind of some) await undo.get(kind)()
    }, within)
  }
}

export const reactionsToMe: Story = async (stage) => {
  const { ada, bob, open, posts, watch } = stage
  await open("/", bob.profile, threadOf(posts.bobs))
  await watch("/", "/notifications", "/notifications?show=mentions", `${threadOf(posts.bobs)}/likes`)
  await reactAndUndo(stage, ada, posts.bobs, "seconds")
}

export const reactionsToOthers: Story = async (stage) => {
  const { ada, posts, sam, tag, watch } = stage
  await watch("/", ada.profile, threadOf(posts.adas), `/tags/${tag}`)
  await reactAndUndo(stage, sam, posts.adas, "minute")
}

export const voteInMyPoll: Story = async ({ ada, bob, posts, random, step, watch }) => {
  await watch("/", bob.profile)
  const choices = [random.int(2)]
  await step("Ada votes", () => ada.call("POST", `polls/${posts.poll.poll.id}/votes`, { choices }), "minute")
}

export const authorBlocksMe: Story = async ({ bob, max, step, watch }) => {
  await watch("/")
  await step("Max blocks the viewer", () => max.call("POST", `accounts/${bob.id}/block`), "minute")
}

export const authorRemovesMe: Story = async ({ bob, ola, step, watch }) => {
  await watch("/", ola.profile)
  const remove = () => ola.call("POST", `accounts/${bob.id}/remove_from_followers`)
  await step("Ola removes the viewer from her followers", remove, "minute")
}

export const postComesAndGoes: Story = async ({ kim, lists, random, step, tag, watch }) => {
  await watch("/", kim.profile, lists.open, `/tags/${tag}`, "/public")
  let path = ""
  await step("Kim posts", async () => path = `statuses/${(await kim.post(`At 8 #${tag}`)).id}`, "minute")
  await step("Kim edits the post", () => kim.call("PUT", path, { status: `At 9 #${tag}` }), "minute")
  if (random.chance(0.7)) await step("Kim deletes the post", () => kim.call("DELETE", path), "minute")
}

export const postIsNarrowed: Story = async ({ kim, lists, sam, step, tag, watch }) => {
  const post = await kim.post(`Too hasty #${tag}`)
  const narrow = (visibility: string) => () => kim.call("PUT", `../x/statuses/${post.id}/audience`, { visibility })
  await sam.call("POST", `accounts/${kim.id}/follow`)
  await watch("/", kim.profile, lists.open, `/tags/${tag}`, "/public", threadOf(post))
  await step("Kim narrows a post to her followers", narrow("private"), "minute")
  await step("Sam comments", () => sam.post("A comment", { in_reply_to_id: post.id }), "minute")
  await step("Kim narrows it to herself", narrow("only_me"), "minute")
}

export const messageComesAndGoes: Story = async ({ ada, bob, random, step, watch }) => {
  await watch("/", "/conversations", `/conversations/@${ada.name}`)
  const [status, visibility] = [`@${bob.name} Gate 8`, "direct"]
  let path = ""
  await step("Ada sends a message", async () => path = `statuses/${(await ada.post(status, { visibility })).id}`)
  if (random.chance(0.5)) await step("Ada edits it", () => ada.call("PUT", path, { status: `@${bob.name} Gate 9` }))
  await step("Ada deletes it", () => ada.call("DELETE", path))
}

export const messageRequest: Story = async ({ bob, open, page, step, watch, zoe }) => {
  await watch("/", "/conversations")
  await step("Zoe, a stranger, sends a message", () => zoe.post(`@${bob.name} Hi`, { visibility: "direct" }))
  await open("/conversations/requests")
  await step("the viewer accepts the request", () => press(page, "Accept"))
}

export const followRequest: Story = async ({ bob, open, page, pia, random, step, watch }) => {
  await watch("/notifications", bob.profile, `${bob.profile}/followers`, "/follow-requests")
  await step("Pia asks to follow", () => pia.call("POST", `accounts/${bob.id}/follow`))
  if (random.chance(0.7)) {
    await open("/follow-requests")
    await step("the viewer accepts her", () => press(page, "Accept"))
  }
  await step("Pia unfollows", () => pia.call("POST", `accounts/${bob.id}/unfollow`), "minute")
}

export const loginEnds: Story = async ({ page, step }) => {
  const stored = await page.evaluate<string>(`localStorage.getItem("${accountsKey}")`)
  const token = stored.split(`"token":"`)[1].split(`"`)[0]
  await step("the login is ended elsewhere", async () => {
    const headers = { authorization: `Bearer ${token}` }
    const { ok, status } = await fetch(new URL("/log-out", page.url()), { method: "POST", headers })
    if (!ok) throw new Error(`the logout got ${status}`)
  })
}
