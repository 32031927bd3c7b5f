/** The people of one run, and what they have done before the viewer opens the app. */
import { appTokenOf, makeCall, password } from "../Seed.ts"
import { runSql, type Site, soon } from "../Site.ts"

/**
 * `bob` is the viewer, and `ivy` the owner.
 * A story that ends a relation has a person of its own, so that stories fit in any order.
 */
const roles = ["bob", "ada", "sam", "eve", "ivy", "kim", "lea", "max", "ned", "ola", "pia", "zoe"] as const
const friends = ["ada", "sam", "kim", "lea", "max", "ned", "ola"] as const

/** It needs an empty server. */
export const makeCast = async (site: Site) => {
  const send = makeCall(site.url)
  const appToken = await appTokenOf(send, "read write follow admin:read admin:write")
  const apply = (username: string, reason?: string) =>
    send("POST", "/api/v1/accounts", appToken, {
      username,
      email: `${username}@rookery.example`,
      password,
      agreement: true,
      reason
    })
  const signUp = async (name: string) => {
    const { access_token: token } = await apply(name)
    const call = (method: string, path: string, body?: object) => send(method, `/api/v1/${path}`, token, body)
    const post = (status: string, more = {}) => call("POST", "statuses", { status, ...more })
    return { name, token, call, post, id: (await call("GET", "accounts/verify_credentials")).id, profile: `/@${name}` }
  }
  const people = {} as Record<(typeof roles)[number], Awaited<ReturnType<typeof signUp>>>
  for (const role of roles) people[role] = await signUp(role)
  await runSql(site, (sql) => sql`UPDATE accounts SET role = 'owner' WHERE username = 'ivy'`)
  const { ada, bob, eve, kim, lea, max, ned, ola, sam } = people
  for (const role of friends) {
    await bob.call("POST", `accounts/${people[role].id}/follow`)
    await people[role].call("POST", `accounts/${bob.id}/follow`)
  }
  const makeList = async (title: string, member: { readonly id: string }, exclusive: boolean): Promise<string> => {
    const { id } = await bob.call("POST", "lists", { title, exclusive })
    await bob.call("POST", `lists/${id}/accounts`, { account_ids: [member.id] })
    return `/lists/${id}`
  }
  const lists = { open: await makeList("Open", kim, false), exclusive: await makeList("Exclusive", lea, true) }
  await bob.call("POST", `accounts/${eve.id}/mute`, { duration: 604_800 })
  await send("PATCH", "/api/v2/notifications/policy", bob.token, { for_private_mentions: "filter" })
  await bob.call("PATCH", "accounts/update_credentials", { locked: true })
  const tag = "birds"
  const poll = { options: ["Rooks", "Crows"], expires_in: 604_800 }
  for (const person of [kim, lea, ned, sam]) await person.post(`Hello from ${person.name}`)
  for (const person of [max, ola]) await person.post(`For the followers of ${person.name}`, { visibility: "private" })
  await eve.post(`Muted #${tag}`)
  await people.zoe.post(`A stranger on #${tag}`)
  await ada.post(`@${bob.name} Hello`, { visibility: "direct" })
  const posts = {
    adas: await ada.post(`By Ada #${tag}`, { poll }),
    bobs: await bob.post("By Bob"),
    poll: await bob.post("Which?", { poll })
  }
  await soon(async () => {
    const home = JSON.stringify(await bob.call("GET", "timelines/home"))
    const isMissing = (text: string): boolean => !home.includes(text)
    if ([kim, ned, sam, max, ola].map(({ name }) => name).concat("By Ada", "Which?").some(isMissing)) {
      throw new Error("home lacks posts")
    }
  })
  return { ...people, apply, lists, posts, tag }
}

export type Cast = Awaited<ReturnType<typeof makeCast>>
