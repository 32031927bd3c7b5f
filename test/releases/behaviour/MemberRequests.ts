/** The scenarios for what release 0.6 added to groups, texts and the care of members. */
import { formOf } from "@rookery/testkit/files/Documents"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "important posts and threads": async ({ ada, bob, word }) => {
    const draft = { username: `${word}parents`, visibility: "public", joining: "open" }
    const group = await ada(undefined, "POST x/groups", draft)
    const path = `x/groups/${group.id}`
    await bob(undefined, `POST ${path}/join`)
    const { id } = await ada(undefined, "POST v1/statuses", { status: "No school on Monday", group_id: group.id })
    await bob("a member marks", `PUT ${path}/important/${id}`)
    await ada("mark", `PUT ${path}/important/${id}`)
    await bob("list", `GET ${path}/important`)
    await ada("waiting", `GET ${path}/important/${id}/waiting`)
    await bob("a member asks who waits", `GET ${path}/important/${id}/waiting`)
    await bob("acknowledge", `POST ${path}/important/${id}/acknowledge`)
    await ada("nobody waits", `GET ${path}/important/${id}/waiting`)
    await ada("unmark", `DELETE ${path}/important/${id}`)
    for (const status of ["Why?", "All day?", "Thanks"]) {
      await bob(undefined, "POST v1/statuses", { status, in_reply_to_id: id })
    }
    await bob("threads", `GET ${path}/threads`)
  },
  "personal invitations": async ({ ada, owner, word }) => {
    const path = "x/admin/personal_invitations"
    await owner(undefined, "POST x/groups", { username: `${word}choir`, visibility: "private" })
    const guest = { email: `${word}guest@example.org`, name: "Gus Birk", groups: `@${word}choir` }
    const people = [guest, { email: `${word}ada@example.org` }, { email: "no address" }]
    await owner("preview", `POST ${path}/preview`, { people })
    await ada("a member invites", `POST ${path}`, { people })
    await owner("invite", `POST ${path}`, { people })
    await owner("again", `POST ${path}/preview`, { people: [guest] })
  },
  "another's personal invitation": async ({ bob, mailedPath, owner, signUp, word }) => {
    await owner(undefined, "POST x/groups", { username: `${word}band`, visibility: "private" })
    const tom = { email: `${word}tom@example.org`, groups: `@${word}band` }
    const { people } = await owner(undefined, "POST x/admin/personal_invitations", { people: [tom] })
    const link: string = people[0].invitation.url ?? await mailedPath(tom.email)
    await signUp("tom")
    await bob("join", `POST x/join/${link.split("/").at(-1)}`)
  },
  "helping somebody in": async ({ ada, bob, owner, word }) => {
    const path = `x/admin/accounts/${(await bob(undefined, "GET v1/accounts/verify_credentials")).id}`
    await owner("confirm again", `POST ${path}/confirm`, { email: `${word}bob@example.org` })
    await owner("password link", `POST ${path}/send_password_reset`)
    await ada("a member sends one", `POST ${path}/send_password_reset`)
  },
  quota: async ({ bob, owner }) => {
    await owner(undefined, "PATCH x/admin/settings", { quota_megabytes: 1 })
    await bob("below", "POST v2/media", formOf("short.txt", Buffer.from("Page 1")))
    await bob("above", "POST v2/media", formOf("long.txt", Buffer.alloc(1_200_000, "Page 1\n")))
    await bob("a member asks for the storage", "GET x/admin/storage")
    await owner(undefined, "PATCH x/admin/settings", { quota_megabytes: 0 })
  },
  "more formatting": async ({ ada, word }) => {
    const texts = {
      headings: "# Tea\n\nGreen\n\n---\n\nBlack",
      table: "| tea | minutes |\n|---|---|\n| green | 2 |",
      code: "```terraform\ncount = 2\n```",
      signs: `2*3*4 is _for you, @${word}bob_`
    }
    for (const [step, status] of Object.entries(texts)) {
      await ada(step, "POST v1/statuses", { status, content_type: "text/markdown" })
    }
  }
}
