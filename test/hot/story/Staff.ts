/** The staff looks at the hot objects, and acts on them. */
import { hashtag } from "@rookery/testkit/hot/Names"
import type { Cast } from "../Cast.ts"
import { below } from "./Reading.ts"

export const insights = async ({ moderator, names }: Cast) => {
  await moderator.reads(...below("x/admin/", "overview", "figures", "for_you", `cluster/posts/${names.viral}`))
  for (const kind of ["tags", "statuses"]) {
    const [{ id }] = await moderator(`GET v1/admin/trends/${kind}`)
    for (const verb of ["reject", "approve"]) await moderator(`POST v1/admin/trends/${kind}/${id}/${verb}`)
  }
  await moderator("POST x/admin/keywords", { keyword: hashtag })
}

export const reports = async ({ fan, moderator, names, star }: Cast) => {
  await moderator.reads(`x/admin/accounts/${star.id}/posts`, `x/admin/posts/${names.viral}`)
  const { id } = await fan("POST v1/reports", { account_id: star.id, status_ids: [names.viral] })
  for (const version of ["v1", "x"]) {
    await moderator.reads(...below(`${version}/admin/`, "reports", `reports/${id}`, "accounts", `accounts/${star.id}`))
    for (const verb of ["resolve", "reopen"]) await moderator(`POST ${version}/admin/reports/${id}/${verb}`)
  }
}

export const sanctions = async ({ fan, moderator, names, otherFan, runJobs, star }: Cast) => {
  const undoing = { sensitive: "unsensitive", silence: "unsilence", disable: "enable", suspend: "unsuspend" }
  for (const [type, undo] of Object.entries(undoing)) {
    await moderator(`POST v1/admin/accounts/${star.id}/action`, { type, status_ids: [names.viral] })
    await fan("GET v1/timelines/home")
    await moderator(`POST v1/admin/accounts/${star.id}/${undo}`)
  }
  // This fan has reacted with an emoji.
  for (const verb of ["suspend", "unsuspend"]) {
    await moderator(`POST x/admin/accounts/${otherFan(9).id}/${verb}`)
    await runJobs("sanctions")
  }
  for (const username of ["former_star", names.cast.star.username]) {
    await moderator(`POST x/admin/accounts/${star.id}/rename`, { username })
  }
  await moderator.reads(`x/admin/accounts/${star.id}/sanctions`, "x/admin/log", "v2/admin/accounts")
}

export const batches = async ({ moderator, runJobs, star }: Cast) => {
  const { id } = await moderator("POST x/admin/batches", { action: "suspend", account_ids: [star.id] })
  await runJobs("account-batches")
  await moderator(`POST x/admin/batches/${id}/undo`)
  await runJobs("account-batches")
  await moderator("POST x/admin/batches", { action: "vouch", account_ids: [star.id] })
  await runJobs("account-batches")
  await runJobs("newcomer-reviews")
  await moderator.reads(
    ...below(
      "x/admin/",
      "batches",
      `batches?account_id=${star.id}`,
      `batches/${id}`,
      `batches/${id}/rejected`,
      `accounts/search?batch_id=${id}`
    )
  )
}
