/** What the staff publishes about the server, and what the server says about itself. */
import * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import * as DoctorKey from "@rookery/store/instance/DoctorKey"
import { Effect } from "effect"
import type { Json } from "../Answers.ts"
import { refused } from "../Stage.ts"
import { type Cast, post, upload } from "./Cast.ts"

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

export const branding = async ({ ann, max, members, mona, olga, staff, visitors }: Cast) => {
  const first = await mona("POST x/admin/rules", { text: "Be kind", hint: "To crows too" })
  await max("POST x/admin/rules", { text: "No ads" })
  const third = await olga("POST x/admin/rules", { text: "No owls" })
  await olga(`PATCH x/admin/rules/${first.id}`, { text: "Be kinder" })
  await max(`DELETE x/admin/rules/${third.id}?reason=Old`)
  await max("GET x/admin/rules")
  await visitors("GET v1/instance/rules")

  await mona("POST x/admin/preview", { kind: "document", text: "# Rooks" })
  for (const kind of ["about", "privacy", "terms"]) {
    await mona(`POST x/admin/documents/${kind}`, { text: `Our *${kind}*` })
  }
  const date = inDays(2)
  for (const kind of ["privacy", "terms"]) {
    await max(`POST x/admin/documents/${kind}`, { text: `New ${kind}`, effective_date: date })
  }
  await staff("GET x/admin/documents/terms")
  for (const name of ["extended_description", "privacy_policy", "terms_of_service", `terms_of_service/${date}`]) {
    await visitors(`GET v1/instance/${name}`)
  }
  for (const page of ["/privacy-policy", "/terms-of-service"]) {
    for (const end of ["", `/${date}`]) await visitors(`GET ${page}${end}`)
  }
  await mona(`DELETE x/admin/documents/terms/${date}?reason=Old`)

  const emoji = await mona("POST x/admin/emoji", upload(["image"], { shortcode: "rook" }))
  await max("PATCH x/admin/emoji/rook", { category: "Birds" })
  await staff("GET x/admin/emoji")
  await visitors("GET v1/custom_emojis")
  await visitors(`GET ${emoji.url}`)
  const { id } = await post(ann, "A :rook: in the text")
  await members(`GET v1/statuses/${id}`)
  await mona(`GET x/admin/cluster/posts/${id}`, undefined, { steady: ({ group, username }) => ({ group, username }) })
  await max("DELETE x/admin/emoji/rook?reason=Old")
  await members(`GET v1/statuses/${id}`)

  const logo = await olga("PUT x/admin/logo", upload(["image"]))
  await olga("PATCH x/admin/settings", { title: "Rook Forest", accent_color: "#1a7f37" })
  for (const file of [logo.url, "/favicon.ico", "/theme.css"]) await visitors(`GET ${file}`)
  await olga("DELETE x/admin/logo?reason=Old")

  await olga("PATCH x/admin/settings", { members_only: true })
  await visitors(`GET v1/statuses/${id}`, undefined, refused)
  await olga("PATCH x/admin/settings", { members_only: false, sign_up: "open" })
}

export const announcements = async ({ ann, bob, cat, max, members, mona, staff }: Cast) => {
  const { id } = await mona("POST x/admin/announcements", { text: "Tea at five" })
  await max(`PATCH x/admin/announcements/${id}`, { text: "Tea at six" })
  for (const person of [ann, bob, cat]) await person(`PUT v1/announcements/${id}/reactions/👍`)
  await cat("GET v1/announcements")
  await bob(`DELETE v1/announcements/${id}/reactions/👍`)
  await bob(`POST v1/announcements/${id}/dismiss`)
  await members("GET v1/announcements")
  await staff("GET x/admin/announcements")
  await max(`DELETE x/admin/announcements/${id}?reason=Old`)
  await members("GET v1/announcements")
}

export const figures = async ({ max, mona, olga, staff, visitors }: Cast) => {
  const days = { start_at: inDays(-1), end_at: inDays(0) }
  const tag = { id: "elm" }
  const counted = [
    "members",
    "active_users",
    "active_app_users",
    "new_users",
    "statuses",
    "interactions",
    "opened_reports",
    "resolved_reports"
  ]
  const measures = { ...days, keys: [...counted, "tag_accounts", "tag_uses"], tag_accounts: tag, tag_uses: tag }
  await staff("POST v1/admin/measures", measures)
  await mona("POST v1/admin/dimensions", {
    ...days,
    keys: ["languages", "sources", "tag_languages"],
    tag_languages: tag
  })
  await max("POST v1/admin/retention", { ...days, frequency: "day" })
  await olga("GET x/admin/figures", undefined, { steady: Object.keys })
  await olga("GET x/admin/storage", undefined, {
    steady: ({ accounts, media_bytes }) => ({ media_bytes, sizes: accounts.map(({ bytes }) => bytes) })
  })
  await olga("POST x/admin/clock/confirm", { now: new Date().toISOString() })
  const { cell } = await olga("GET x/admin/cluster", undefined, { steady: Object.keys })
  await olga(`GET x/admin/cluster?cell=${cell}`, undefined, { steady: Object.keys })
  await olga("GET x/admin/checklist")
  await staff("GET x/admin/log?limit=200")
  for (const path of ["v1/instance", "v2/instance", "v1/instance/activity", "/nodeinfo/2.0"]) {
    await visitors(`GET ${path}`)
  }
}

export const server = async ({ actor, servers, visitors }: Cast) => {
  const nobody = actor("nobody")
  for (const name of ["host-meta", "host-meta.json", "nodeinfo", "oauth-authorization-server"]) {
    await nobody(`GET /.well-known/${name}`)
  }
  for (const name of ["domain_blocks", "languages", "peers", "translation_languages"]) {
    await nobody(`GET v1/instance/${name}`)
  }
  for (const path of ["/health", "/ready", "x/status"]) await visitors(`GET ${path}`)
  for (const path of ["x", "x/openapi.json", "/avatars/missing.svg", "/headers/missing.svg", "/headers/missing.png"]) {
    await nobody(`GET ${path}`)
  }
  await nobody(`GET ${(await nobody("GET v1/accounts/lookup?acct=ann")).avatar}`)
  for (const path of ["/auth/edit", "/auth/password/new", "/auth/confirmation/new", "/settings/delete", "/terms"]) {
    await nobody(`GET ${path}`)
  }
  await nobody("GET /disputes/strikes/1")
  const { text } = await nobody.visit("/log-in")
  await nobody(`GET ${/\/fonts\/[\w.-]+/.exec(text)![0]}`)

  // The key holds in one database, and the doctor asks the fronts of its own cell.
  const steady = (seen: Json) => ({ ...seen, peer: { ...seen.peer, port: "ANY" } })
  const ask = (key: string) =>
    Effect.promise(() =>
      actor("doctor", 1)("POST x/doctor", upload([RoundTrip.fileName]), {
        headers: { [RoundTrip.keyHeader]: key },
        steady
      })
    )
  await Effect.runPromiseWith(servers.cell(1).services)(Effect.scoped(Effect.flatMap(DoctorKey.hold, ask)))
}
