/** What processes find reaches the administration area, and the owner's mailbox once for each episode. */
import { assert, it } from "@effect/vitest"
import * as CheckJob from "@rookery/cluster/health/CheckJob"
import * as JobCheck from "@rookery/cluster/health/JobCheck"
import * as Problems from "@rookery/domain/health/Problems"
import * as Jobs from "@rookery/observe/Jobs"
import * as JobStates from "@rookery/observe/JobStates"
import * as Prometheus from "@rookery/observe/Prometheus"
import { ProblemStore } from "@rookery/store/health/ProblemStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import { smtpSink } from "../../fixtures/SmtpSink.ts"
import * as Staff from "../../fixtures/Staff.ts"

const minutes = 60_000

const withOwner = (story) =>
  Effect.flatMap(smtpSink, ({ mails, url: smtpUrl }) =>
    withFronts(2, ([first, second]) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const owner = Staff.actingAs(second, yield* Staff.member(first, sql, "olga", "owner"))
        yield* Staff.member(first, sql, "adam", "admin")
        const shown = (query = "") => Effect.map(owner.get(`/api/x/admin/overview${query}`), ({ problems }) => problems)
        const { queueMails } = yield* ProblemStore
        /** Takes all mails that are due, after several fronts have looked at once. */
        const mailed = Effect.replicateEffect(queueMails, 3, { concurrency: 3 }).pipe(
          Effect.andThen(drain(sql, "mails")),
          Effect.map(() => mails.splice(0))
        )
        yield* Effect.gen(() => story({ mailed, shown, sql }))
      }), {
      settings: { mail: { smtpUrl, host: "rookery.example", from: { name: "", address: "no-reply@rookery.example" } } }
    }))

it.live("an episode gets one mail, whichever processes see it, restart, or see it come and go", () =>
  withOwner(function*({ mailed, shown, sql }) {
    const facts = { folder: "/srv", freeBytes: 3 * 2 ** 29, reserveBytes: 2 ** 30 }
    let [now, found] = [0, [Problems.make("disk-low", facts, "/srv")]]
    const check = { name: "test", run: Effect.sync(() => found) }
    const start = (name) => CheckJob.makeRound(name, [check], () => now)
    yield* Effect.all([start("a"), start("b")], { concurrency: 2 })
    const text = "The disk of /srv is nearly full. Free space: 1.5 GB. Uploads and backups stop at 1 GB."
    assert.deepStrictEqual((yield* shown()).map((one) => [one.kind, one.text]), [["disk-low", text]])
    assert.include((yield* shown("?language=de"))[0].text, "Frei: 1,5")
    assert.include(Prometheus.renderOwn(), 'rookery_problems{check="test"} 1')
    const [mail, ...others] = yield* mailed
    assert.deepStrictEqual([mail.to, others], ["olga@rookery.example", []])
    assert.include(mail.text, text)

    // The server was stopped for a week. The first process that comes back cannot see the problem.
    yield* sql`UPDATE problems SET seen_at = seen_at - interval '7 days', mail = mail - 604800000`
    yield* CheckJob.makeRound("runner", [], () => now)
    assert.isEmpty(yield* shown())
    const round = start("a")
    for (const next of [found, [], [Problems.make("disk-full", facts, "/srv")], []]) {
      found = next
      now += 50 * minutes
      yield* Effect.andThen(round, round)
      assert.deepStrictEqual((yield* shown()).map(({ kind }) => kind), next.map(({ kind }) => kind))
      assert.isEmpty(yield* mailed)
    }
    assert.include(Prometheus.renderOwn(), 'rookery_problems{check="test"} 0')

    now += 61 * minutes
    yield* round
    found = [{ kind: "of-a-later-version", subject: "/srv", facts: {} }]
    yield* sql`UPDATE accounts SET email = NULL WHERE username = 'olga'`
    yield* round
    assert.isEmpty(yield* mailed)
    yield* sql`UPDATE accounts SET email = 'new@rookery.example' WHERE username = 'olga'`
    assert.include((yield* mailed)[0].text, "reports a problem: of-a-later-version")

    // A database that takes no writes cannot hide it.
    yield* sql`ALTER TABLE problems ADD CONSTRAINT no_room CHECK (kind <> 'database-full')`
    found = [Problems.make("database-full", {}, "/srv")]
    assert.isTrue(yield* Effect.isFailure(round))
    assert.deepStrictEqual((yield* shown()).map(({ kind }) => kind), ["database-full"])
  }))

it.live("jobs count once they have failed again and for minutes, and share a mail", () =>
  withOwner(function*({ mailed, shown }) {
    let now = 0
    const ours = Effect.map(JobCheck.check.run, (all) => all.filter(({ subject }) => subject.startsWith("broken")))
    const round = CheckJob.makeRound("runner", [{ ...JobCheck.check, run: ours }], () => now)
    const failing = () => JobStates.failing().filter(({ name }) => name.startsWith("broken"))
    const fail = (name, everyMillis) => Jobs.start({ name, everyMillis }, Effect.fail(new Error("no \u0000luck")))
    yield* Effect.all([fail("broken-a", 20), fail("broken-b", 20), fail("broken-hourly", 60 * minutes)])
    yield* eventually(Effect.sync(failing), (all) => all.filter(({ failures }) => failures > 1).length === 2)
    yield* round
    assert.isEmpty(yield* shown())
    now += 11 * minutes
    yield* round
    assert.deepStrictEqual((yield* shown()).map(({ subject }) => subject), ["broken-a", "broken-b"])
    const mails = yield* mailed
    assert.lengthOf(mails, 1)
    for (const name of ["a", "b"]) assert.include(mails[0].text, `job broken-${name} keeps failing: no luck`)

    failing().find(({ name }) => name === "broken-hourly").due.openUnsafe()
    yield* eventually(Effect.andThen(round, shown()), ({ length }) => length === 3)
    assert.isEmpty(yield* mailed, "the next mail of this check waits for more")
  }))
