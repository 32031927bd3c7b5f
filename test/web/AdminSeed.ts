/** Adds to a server of `Seed.ts` what its staff works with: rules, reports, an appeal, applications and the like. */
import { people } from "./People.ts"
import { landscape, portrait } from "./Pictures.ts"
import { appTokenOf, fileForm, makeCall, password, type Seeded } from "./Seed.ts"

const rules = [
  ["Be kind", "Criticise ideas, never people."],
  ["No advertising", "Recommending something that you like is fine."],
  ["Keep nests secret", "Do not say where rare birds breed."]
]

const about = "## Who we are\n\nA club of people who **look up**. We meet on Sundays.\n\n- Walks\n- Counts\n- Cake"
const walk =
  "**Dawn walk on Sunday** :marta:\nWe meet at the old mill. Bring:\n\n- boots\n- tea\n\nPictures go to #birds."

/** `owner` is a token of ada as the owner. Returns the id of an open report. */
export const seedAdmin = async (url: string, { people: made, posts }: Seeded, owner: string): Promise<string> => {
  const call = makeCall(url)
  const admin = (method: string, path: string, body: object) => call(method, `/api/x/admin/${path}`, owner, body)
  const person = (name: string) => made.get(name)!
  const ruleIds: Array<string> = []
  for (const [text, hint] of rules) ruleIds.push((await admin("POST", "rules", { text, hint }))["id"]!)
  await admin("PUT", `accounts/${person("marta").id}/role`, { role: "moderator" })
  await admin("PUT", "logo", fileForm("image", await landscape(0), "image/jpeg"))
  await admin("POST", "documents/about", { text: about })
  for (const { name } of people) {
    const picture = await portrait(name)
    const more = { shortcode: name, category: "Members" }
    if (picture !== undefined) await admin("POST", "emoji", fileForm("image", picture, "image/png", more))
  }
  const starts_at = new Date(Date.now() + 7 * 86_400_000).toISOString()
  await admin("POST", "announcements", { text: "The winter count begins today.", starts_at })
  await admin("POST", "announcements", { text: walk, content_type: "text/markdown" })
  for (const keyword of ["cheap seeds", "Gewinnspielbenachrichtigung"]) await admin("POST", "keywords", { keyword })
  await call("POST", "/api/v1/admin/email_domain_blocks", owner, { domain: "spam.example" })
  const keys = `apps/${(await admin("POST", "apps", { name: "Bird counter" }))["id"]}/keys`
  for (const kind of ["server", "signing"]) await admin("POST", keys, { kind, days: 365 })

  const report = (by: string, about: string, post: number, comment: string) =>
    call("POST", "/api/v1/reports", person(by).token, {
      account_id: person(about).id,
      status_ids: [posts[post]],
      category: "violation",
      rule_ids: [ruleIds[2]],
      comment
    })
  await report("omar", "lena", 6, "هذا المنشور يكشف مكان العش.")
  const open = await report("noor", "kenji", 7, "The second picture shows exactly where the nest is.")
  const warning = { text: "Please keep to the subject.", status_ids: [posts[3]], rule_ids: [ruleIds[1]] }
  await call("POST", `/api/v1/admin/accounts/${person("sam").id}/action`, owner, warning)
  const [sanction] = Object.values(await call("GET", "/api/x/sanctions", person("sam").token)) as [{ id: string }]
  await call("POST", `/api/x/sanctions/${sanction.id}/appeal`, person("sam").token, { text: "Trains are my subject." })

  await admin("PATCH", "settings", { sign_up: "approval" })
  await call("POST", "/api/x/invitations", owner, { note: "Poster in the library", expires_in: 30 * 86_400 })
  await call("POST", "/api/x/invitations", owner, { max_uses: 1 })
  const app = await appTokenOf(call)
  for (const [username, reason] of [["bea", "Marta told me about the walks."], ["yuki", "毎朝カラスを見ています。"]]) {
    const email = `${username}@rookery.example`
    await call("POST", "/api/v1/accounts", app, { username, email, password, agreement: true, reason })
  }
  return open["id"]!
}
