/** The queues of mail at providers that limit logins, connections and mails. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { setTimeout } from "node:timers/promises"
import { eventually } from "../../fixtures/FrontFixture.ts"
import { scenario } from "./Scenario.ts"

const tooManyLogins = "454 4.7.0 Too many login attempts, please try again later."
const limitOfRecipient = "450 4.7.1 Recipient address rejected: Rate limit for this recipient exceeded"
const overQuota = "454 Throttling failure: Daily message quota exceeded"
const ann = "ann@rookery.example"
const pupils = (count: number) => Array.from({ length: count }, (_, n) => `pupil${n}@school.example`)

scenario("200 invitations need three logins, and three connections", { fronts: 1 }, function*(t) {
  t.rules.login = () => t.seen.logins > 80 ? tooManyLogins : undefined
  yield* t.invite(pupils(200))
  yield* t.drained
  assert.sameMembers(t.got, pupils(200))
  assert.isAtMost(t.seen.logins, 3)
  assert.isAtMost(t.seen.openMax, 3)
})

scenario("a refused login pauses all fronts, and one mail tries again", {}, function*(t) {
  t.rules.login = () => tooManyLogins
  yield* t.invite(pupils(30))
  assert.closeTo(yield* t.paused(1), 25, 5)
  const { logins } = t.seen
  assert.isAtMost(logins, 6)
  yield* t.queue("approved", "bob")
  yield* t.tempt
  assert.strictEqual(t.seen.logins, logins)

  for (const [retry, seconds] of [60, 120, 240, 300, 300].entries()) {
    yield* t.endPause
    assert.closeTo(yield* t.paused(retry + 2), seconds - 5, 5)
    yield* t.tempt
    assert.strictEqual(t.seen.logins, logins + retry + 1)
  }

  t.rules.login = undefined
  yield* t.endPause
  yield* t.drained
  assert.strictEqual(t.got[0], "bob@rookery.example")
  assert.sameMembers(t.got, ["bob@rookery.example", ...pupils(30)])
})

scenario("fronts that together exceed the limit of connections go on with one each", {}, function*(t) {
  let [sending, hasRefused] = [0, false]
  t.rules.mail = async () => {
    const isOneTooMany = ++sending > 3
    hasRefused ||= isOneTooMany
    await setTimeout(hasRefused ? 10 : 1_000)
    sending--
    return isOneTooMany ? "432 4.3.2 Concurrent connections limit exceeded." : undefined
  }
  yield* t.invite(pupils(60))
  yield* t.paused(1)
  yield* t.endPause
  yield* t.drained
  assert.sameMembers(t.got, pupils(60))
  assert.isAtMost(t.seen.open, 2)
  assert.strictEqual((yield* t.pauses)[0].refusals, 0)
})

/** Makes a mail about a notification due for Ann. */
const mentionAnn = Effect.fnUntraced(function*(t) {
  const [member, bob] = yield* Effect.forEach(["ann", "bob"], t.client.signUp)
  yield* t.client.ok("PATCH", "/api/x/email_preferences", { token: member.token, json: { mentions: true } })
  yield* t.client.post(bob, "@ann hello")
  yield* eventually(t.sql`SELECT FROM notifications`, (rows) => rows.length > 0)
  yield* t.sql`UPDATE notifications SET created_at = created_at - interval '11 minutes'`
})

scenario("a refused mail is tried for an hour, which begins anew after a pause", {}, function*(t) {
  const waiting = Effect.map(t.sql`SELECT login FROM mails ORDER BY login`, (rows) => rows.map(({ login }) => login))
  const refused = []
  t.rules.recipient = (to) =>
    to.startsWith("postmaster@") ? undefined : (refused.push(to), "451 4.3.0 Temporary lookup failure")
  yield* t.queue("approved", "old", 61)
  yield* t.queue("approved", "young", 50)
  yield* t.until(Effect.succeed(refused), ({ length }) => length >= 2)
  yield* t.atRest
  assert.deepStrictEqual(yield* waiting, ["young"])

  t.rules.sender = () => overQuota
  yield* t.allDue
  yield* t.paused(1)
  yield* t.sql`UPDATE mails SET created_at = created_at - interval '2 hours'`
  t.rules.sender = undefined
  refused.length = 0
  yield* t.endPause
  yield* t.until(Effect.succeed(refused), ({ length }) => length >= 1)
  yield* t.atRest
  assert.deepStrictEqual(yield* waiting, ["young"])
  yield* t.until(Effect.andThen(t.pass(3_600), waiting), ({ length }) => length === 0)
})

scenario("a pause uses up no attempts, and only password mails expire in it", {}, function*(t) {
  t.rules.sender = () => overQuota
  yield* mentionAnn(t)
  for (let refusals = 1; refusals < 10; refusals++) {
    yield* t.paused(refusals)
    yield* t.endPause
  }
  yield* t.paused(10)
  assert.deepStrictEqual(yield* t.sql`SELECT attempts FROM mail_progress WHERE due_at IS NOT NULL`, [{ attempts: 0 }])

  yield* t.queue("recovery", "bob", 61)
  yield* t.queue("approved", "cat", 61)
  yield* t.until(t.sql`SELECT FROM mails WHERE kind = 'recovery'`, (rows) => rows.length === 0)
  yield* t.endPause
  yield* t.paused(11)
  t.rules.sender = undefined
  yield* t.endPause
  yield* t.until(Effect.succeed(t.got), ({ length }) => length >= 2)
  yield* t.drained
  assert.deepStrictEqual(t.got, ["cat@rookery.example", ann])
})

scenario("bad recipients pause nothing, and prolong no pause", {}, function*(t) {
  const refusals = {
    "gone@school.example": "550 5.1.1 No such user",
    "full@school.example": "452 4.2.2 The email account that you tried to reach is over quota."
  }
  t.rules.recipient = (to) => refusals[to]
  yield* t.invite([...Object.keys(refusals), ...pupils(10)])
  yield* t.until(t.sql`SELECT FROM mails`, (rows) => rows.length === 1)
  assert.sameMembers(t.got, pupils(10))
  assert.isEmpty(yield* t.pauses)

  yield* t.sql`DELETE FROM mails`
  t.rules.sender = () => "550 5.4.5 Daily user sending limit exceeded."
  yield* t.queue("approved", "bob")
  yield* t.paused(1)
  t.rules.sender = undefined
  t.rules.recipient = (to) => to.startsWith("bob@") ? refusals["gone@school.example"] : undefined
  yield* t.queue("approved", "cat")
  yield* t.endPause
  yield* t.drained
  assert.deepStrictEqual(t.got.slice(10), ["cat@rookery.example"])
})

for (
  const [step, answer] of [
    ["recipient", "450 4.7.1 Recipient address rejected: 100 messages per hour exceeded"],
    ["recipient", "422 try again in 15 seconds"],
    ["recipient", "550 Sender has exceeded hour limit"],
    ["mail", "550 Sender has exceeded hour limit"]
  ] as const
) {
  scenario(`a limit pauses mail, and loses none: ${answer}, for the ${step}`, { fronts: 1 }, function*(t) {
    let refused = 0
    t.rules[step] = () => t.got.length < 5 ? undefined : (refused++, answer)
    yield* t.invite(pupils(30))
    yield* t.paused(1)
    const before = refused
    assert.isBelow(before, 10)
    yield* t.endPause
    assert.closeTo(yield* t.paused(2), 55, 5)
    // The trial, and the question about a good address.
    assert.strictEqual(refused - before, step === "recipient" ? 2 : 1)
    t.rules[step] = undefined
    yield* t.endPause
    yield* t.drained
    assert.sameMembers(t.got, pupils(30))
  })
}

scenario("mistyped addresses in a row pause nothing, whatever the answer", { fronts: 1 }, function*(t) {
  const answers = ["550 Never heard of them", "451 Temporary local problem", "450 4.1.2 No domain", limitOfRecipient]
  const typos = Array.from({ length: 40 }, (_, n) => `pupil${n}@shcool.example`)
  t.rules.recipient = (to) => typos.includes(to) ? answers[typos.indexOf(to) % answers.length] : undefined
  yield* t.invite([...typos, ...pupils(5)])
  yield* t.until(Effect.succeed(t.got), ({ length }) => length === 5)
  assert.isEmpty(yield* t.pauses)
  assert.isBelow(t.seen.logins, 10)
})

scenario("a mistyped address as the trial prolongs no pause", { fronts: 1 }, function*(t) {
  t.rules.sender = () => overQuota
  yield* t.invite(["pupil@shcool.example", ...pupils(3)])
  yield* t.paused(1)
  t.rules.sender = undefined
  t.rules.recipient = (to) => to.endsWith("@shcool.example") ? "550 Never heard of them" : undefined
  yield* t.endPause
  yield* t.until(Effect.succeed(t.got), ({ length }) => length === 3)
})

scenario("one recipient whose mails are refused pauses nothing", { fronts: 1 }, function*(t) {
  let refused = 0
  t.rules.mail = () => (refused++, overQuota)
  yield* Effect.replicateEffect(t.queue("approved", "bob"), 5)
  yield* t.until(Effect.sync(() => refused), (count) => count === 5)
  yield* t.atRest
  assert.isEmpty(yield* t.pauses)
})

scenario("refused invitations hold up a notification for one pause", { fronts: 1 }, function*(t) {
  t.rules.mail = (to) => to === ann ? undefined : "554 5.7.1 This looks like spam"
  yield* t.invite(pupils(30))
  yield* t.paused(1)
  yield* mentionAnn(t)
  yield* t.allDue
  yield* t.pass(30)
  yield* t.until(Effect.succeed(t.got), (got) => got.includes(ann))
})

scenario("a password mail is tried during a pause, and ends the pause if it arrives", { fronts: 1 }, function*(t) {
  yield* t.client.signUp("ann")
  t.rules.mail = (to) => to === ann ? undefined : overQuota
  yield* t.invite(pupils(3))
  yield* t.paused(1)
  yield* t
    .sql`UPDATE cluster_settings SET value = jsonb_set(value::jsonb, '{until}', to_jsonb(millis_of(now()) + 290000))
    WHERE name LIKE 'mailPause:%'`
  yield* t.queue("recovery", "ann")
  yield* t.until(Effect.succeed(t.got), (got) => got.includes(ann))
  yield* t.until(t.pauses, ([row]) => row.refusals === 0)
})

scenario("a mail that has waited in a long pause outlasts a passing failure", {}, function*(t) {
  t.rules.login = () => tooManyLogins
  yield* t.queue("approved", "cat", 61)
  yield* t.paused(1)
  const answers = ["451 4.3.0 Mail server temporarily rejected message."]
  t.rules.login = undefined
  t.rules.mail = () => answers.pop()
  yield* t.endPause
  yield* t.until(Effect.succeed(answers), ({ length }) => length === 0)
  yield* t.paused(2)
  yield* t.endPause
  yield* t.drained
  assert.deepStrictEqual(t.got, ["cat@rookery.example"])
})

// A second front would keep the old password for a moment, and could begin a pause of its own with it.
const ofOwner = { fronts: 1, isOwners: true }

scenario("a new password ends the pause, and so does a test mail that arrives", ofOwner, function*(t) {
  const save = (password: string) =>
    t.owner.as("PUT", "/api/x/admin/mail", {
      host: "127.0.0.1",
      port: t.port,
      username: "office",
      password,
      sender: t.mail.from
    })
  t.rules.login = (password) => password === "right" ? undefined : "535 5.7.8 Username and Password not accepted."
  yield* save("wrong")
  yield* t.queue("approved", "bob")
  yield* t.paused(1)
  yield* t
    .sql`UPDATE cluster_settings SET value = jsonb_set(value::jsonb, '{until}', to_jsonb(millis_of(now()) + 290000))::text
    WHERE name LIKE 'mailPause:%'`
  yield* save("right")
  yield* t.until(Effect.as(t.allDue, t.got), ({ length }) => length === 1)
  yield* t.drained

  yield* t.sql`DELETE FROM cluster_settings WHERE name LIKE 'mailPause:%'`
  t.rules.sender = () => "550 5.4.5 Daily user sending limit exceeded."
  yield* t.queue("approved", "cat")
  yield* t.paused(1)
  yield* t.endPause
  yield* t.paused(2)
  t.rules.sender = undefined
  assert.strictEqual((yield* t.owner.as("POST", "/api/x/admin/mail/test")).body.result, "accepted")
  yield* t.allDue
  yield* t.drained
  assert.deepStrictEqual(t.got, ["bob", "olga", "cat"].map((name) => `${name}@rookery.example`))
})

scenario("a pause ends if the clock was set back", { fronts: 1 }, function*(t) {
  t.rules.connection = () => "421 4.4.5 Server busy, try again later."
  yield* t.queue("approved", "bob")
  yield* t.paused(1)
  t.rules.connection = undefined
  yield* t
    .sql`UPDATE cluster_settings SET value = jsonb_set(value::jsonb, '{until}', to_jsonb(millis_of(now()) + 86400000))::text
    WHERE name LIKE 'mailPause:%'`
  yield* t.allDue
  yield* t.drained
  assert.deepStrictEqual(t.got, ["bob@rookery.example"])
})
