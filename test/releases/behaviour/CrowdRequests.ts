/** The scenarios for what release 0.7 added to threads, search and invitations. */
import { vi } from "@effect/vitest"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "top replies": async ({ ada, bob, owner }) => {
    const { id } = await ada(undefined, "POST v1/statuses", { status: "Which tree?" })
    const reply = (status: string) => bob(undefined, "POST v1/statuses", { status, in_reply_to_id: id })
    await reply("Oak")
    const liked = await reply("Elm")
    await reply("Ash")
    await owner(undefined, `POST v1/statuses/${liked.id}/favourite`)
    const top = () => ada("top", `GET v1/statuses/${id}/context?order=top`)
    await vi.waitUntil(async () => (await top()).descendants[0]?.id === liked.id, { timeout: 60_000 })
    await ada("by time", `GET v1/statuses/${id}/context`)
  },
  "other forms of a word": async ({ ada, word }) => {
    await ada(undefined, "POST v1/statuses", { status: `${word} gardens`, language: "en" })
    const search = `GET v2/search?type=statuses&q=${word}+gardening`
    const withForms = () => ada("with forms", `${search}&word_forms=true`)
    await vi.waitUntil(async () => (await withForms()).statuses.length > 0, { timeout: 60_000 })
    await ada("exact", search)
  },
  "exclusive invitations": async ({ bob, mailedPath, owner, signUp, word }) => {
    await owner(undefined, "POST x/groups", { username: `${word}quartet`, visibility: "private" })
    const person = { email: `${word}lea@example.org`, name: "Lea", groups: `@${word}quartet` }
    const list = { people: [person], exclusive: true }
    const { people } = await owner(undefined, "POST x/admin/personal_invitations", list)
    const link: string = people[0].invitation.url ?? await mailedPath(person.email)
    const path = `x/join/${link.split("/").at(-1)}`
    await bob("invitee without an account", `GET ${path}/invitee`)
    await bob("another joins unconfirmed", `POST ${path}`)
    const lea = await signUp("lea")
    await bob("invitee with an account", `GET ${path}/invitee`)
    await bob("another joins", `POST ${path}`, { confirmed: true })
    await lea("the invitee joins", `POST ${path}`)
  }
}
