/** Stories in which rows of a long list come and go around the viewer's place: posts, a group, and the staff's pages. */
import type { Rows } from "./Places.ts"
import type { Stage, Story } from "./Run.ts"

const rowCount = 10

/** Makes rows of different heights. Returns their ids by the text that names each. */
const makeRows = async ({ random }: Stage, make: (text: string) => Promise<{ id }>): Promise<Map<string, string>> => {
  const ids = new Map<string, string>()
  for (let i = 0; i < rowCount; i++) ids.set(`Row ${i}.`, (await make(`Row ${i}.${"\nmore".repeat(random.int(3))}`)).id)
  return ids
}

/** Removes a row above the viewer's place, then the row at their place, and in the end all others. */
const removeRows = async (
  stage: Stage,
  ids: Map<string, string>,
  remove: (id: string) => Promise<unknown>,
  lastStep = stage.step
) => {
  const removeAll = async (names: ReadonlyArray<string>): Promise<void> => {
    for (const name of names) {
      await remove(ids.get(name))
      ids.delete(name)
    }
  }
  const oneOf = (texts: Rows["above"]): ReadonlyArray<string> => {
    const names = [...ids.keys()].filter((name) => texts.some((text) => text.includes(name)))
    return names.length === 0 ? [] : [stage.random.pick(names)]
  }
  await stage.scrolledStep("a row above the place goes", ({ above }) => removeAll(oneOf(above)))
  await stage.scrolledStep("the row at the place goes", ({ anchor }) => removeAll(oneOf([anchor])))
  await lastStep("all other rows go", () => removeAll([...ids.keys()]), "minute")
}

export const postsGoAroundMyPlace: Story = async (stage) => {
  const { kim, lists, step, tag, watch } = stage
  let ids = new Map<string, string>()
  await step(
    "Kim posts a lot",
    async () => ids = await makeRows(stage, (text) => kim.post(`${text} #${tag}`)),
    "minute"
  )
  await watch("/", kim.profile, lists.open, `/tags/${tag}`, "/public")
  await removeRows(stage, ids, (id) => kim.call("DELETE", `statuses/${id}`))
}

export const repliesGoAroundMyPlace: Story = async (stage) => {
  const { bob, kim, posts, step, watch } = stage
  const reply = (text: string) => kim.post(text, { in_reply_to_id: posts.bobs.id })
  let ids = new Map<string, string>()
  await step("Kim replies a lot", async () => ids = await makeRows(stage, reply), "minute")
  await watch(`${bob.profile}/${posts.bobs.id}`, `${kim.profile}?show=replies`)
  await removeRows(stage, ids, (id) => kim.call("DELETE", `statuses/${id}`))
}

export const groupLife: Story = async (stage) => {
  const { bob, sam, scrolledStep, step, watch } = stage
  const group = await sam.call("POST", "../x/groups", { username: "choir", visibility: "public", discoverable: true })
  const ids = await makeRows(stage, (text) => sam.post(text, { group_id: group.id }))
  // It comes before the page opens, since a long page only counts new replies, unlike a fresh tab.
  ids.set("Reply", (await sam.post("Reply", { in_reply_to_id: ids.get("Row 7.") })).id)
  await watch("/groups", "/groups/@choir")
  await step("the viewer joins on another device", () => bob.call("POST", `../x/groups/${group.id}/join`), "minute")
  await watch("/groups/@choir")
  await scrolledStep("Sam posts", async () => ids.set("News", (await sam.post("News", { group_id: group.id })).id))
  await removeRows(stage, ids, (id) => sam.call("DELETE", `statuses/${id}`))
}

export const staffWork: Story = async (stage) => {
  const { apply, bob, eve, ivy, pia, scrolledStep, step, watch, zoe } = stage
  const appoint = () => ivy.call("PUT", `../x/admin/accounts/${bob.id}/role`, { role: "moderator" })
  await step("Ivy makes the viewer a moderator", appoint, "minute")
  const report = (comment: string) => pia.call("POST", "reports", { account_id: zoe.id, comment })
  await watch("/admin/reports")
  let ids = new Map<string, string>()
  await step("Pia reports a lot", async () => ids = await makeRows(stage, report))
  await scrolledStep("Pia reports once more", async () => ids.set("Another", (await report("Another")).id))
  // A scrolled step lets a minute pass. The staff's badge is polled, so it needs longer than other badges.
  await removeRows(stage, ids, (id) => ivy.call("POST", `admin/reports/${id}/resolve`), scrolledStep)
  await watch("/admin/log", "/admin/reports?show=resolved")
  await scrolledStep("Ivy limits Eve", () => ivy.call("POST", `admin/accounts/${eve.id}/action`, { type: "silence" }))
  await step("Ivy undoes it", () => ivy.call("POST", `admin/accounts/${eve.id}/unsilence`), "minute")

  const setSignUp = (mode: string) => ivy.call("PATCH", "../x/admin/settings", { sign_up: mode })
  let applicants = 0
  const applyWith = async (reason: string) => {
    await apply(`applicant${applicants++}`, reason)
    return (await ivy.call("GET", "../x/admin/accounts/search?status=pending"))[0]
  }
  await step("Ivy asks for applications", () => setSignUp("approval"), "minute")
  await watch("/admin/applications")
  await scrolledStep("many people apply", async () => ids = await makeRows(stage, applyWith))
  await removeRows(stage, ids, (id) => ivy.call("POST", `admin/accounts/${id}/reject`), scrolledStep)
  await step("Ivy opens the sign-up again", () => setSignUp("open"), "minute")
}
