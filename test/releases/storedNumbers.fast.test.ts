/** Databases and processes of earlier releases have these numbers, so none may change. Add new ones at each release. */
import { expect, it } from "@effect/vitest"
import { constants } from "@rookery/scripts/migrations/SqlConstants"

const numbered = (first, names) => Object.fromEntries(names.split(/\s+/).map((name, at) => [name, first + at]))

it("stored numbers keep their meaning", () => {
  expect(constants).toMatchObject({
    engagement: numbered(1, "like repost reply"),
    followChange: { began: 1, ended: 2, asked: 4, unasked: 8 },
    followVerdict: numbered(1, "pending accepted removed"),
    gossip: numbered(1, "Account AccountCounts Post Tombstone Follow Answer Block Like Counts PostWithParts Poll"),
    gossipMark: numbered(0, "post author reader poll"),
    marker: numbered(0, "home notifications"),
    mediaState: numbered(0, "pending stored expired detached scheduled"),
    notification: numbered(
      0,
      `favourite reblog follow follow_request mention update status poll admin.report admin.sign_up moderation_warning
      quote quoted_update group.invitation group.request group.approval group.removal group.post_removal report.decision
      app.message scheduled_status.failure admin.appeal appeal.rejection sanction.lift role.change owned_group.deletion`
    ),
    outbox: numbered(0, "Fanout Removed Edited Edge Transition Notify Relation Account Unlocked NotifyMany"),
    policy: numbered(0, "accept filter drop"),
    postChange: numbered(1, "late delete edit"),
    textLocation: numbered(0, "inRow remote archived")
  })
})

it.each(Object.entries(constants))("no two names of %s share a number", (_, numbers) => {
  expect(new Set(Object.values(numbers)).size).toBe(Object.keys(numbers).length)
})
