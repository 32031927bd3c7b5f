/** One of three cells is split with a real standby while people write, and then a half is split again. */
import { assert, it } from "@effect/vitest"
import * as UnsubscribeLink from "@rookery/front/features/mail/activity/UnsubscribeLink"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import * as EventStream from "../EventStream.ts"
import { at, call, registration, soon, until, upload } from "../People.ts"
import { makeMembers, makeOutside } from "./Members.ts"
import * as Splitting from "./Splitting.ts"

/** Reads a member's stream until `isEnough`, and returns its events. */
const readStream = (url: string, token: string, cursor: string | undefined, act, isEnough) =>
  Effect.scoped(Effect.gen(function*() {
    const [events, signal] = [[], yield* Effect.abortSignal]
    const status = yield* Effect.callback((resume) => {
      const options = {
        token,
        cursor,
        signal,
        take: (one) => events.push(one),
        onOpen: () => resume(Effect.succeed(200))
      }
      EventStream.read(url, options).then(
        (ended) => resume(Effect.succeed(ended)),
        (error) => resume(Effect.die(error))
      )
    })
    assert.strictEqual(status, 200)
    yield* act
    return yield* until("the stream has its events", Effect.succeed(events), isEnough)
  }))

it.live("logins, cursors, keys and writes outlast two splits, while the other cells run", () =>
  Effect.gen(function*() {
    const { standby, standbyUrl, url } = yield* Splitting.withStandby
    const outside = yield* makeOutside
    const site = yield* Splitting.makeSite(url, outside.settings, ["a", "c"])
    yield* site.start("a")
    const members = yield* makeMembers(site, outside)
    const { atHome, people, through } = members
    // Their tokens have no prefix.
    yield* members.join(12)
    yield* site.run("a", ["apps", "add", "Recipes"])
    const key = (yield* site.run("a", ["apps", "keys", "create", "Recipes"])).stdout.trim().split("\n").at(-1)!
    const addUser = (cell: string, id: number) =>
      call(`${site.fronts.get(cell)}/api/x/app/accounts`, {
        token: key,
        body: { external_id: id, username: `cook${id}` }
      })
    const users = yield* Effect.forEach(Array.from({ length: 12 }, (_, id) => id), (id) => addUser("a", id))
    yield* site.grow("b", "c")
    yield* members.join(4)
    const outsider = people.find(({ id }) => site.ownerOf(id) === "b")!
    const fromA = people.filter(({ id }) => site.ownerOf(id) === "a")
    const pictures = yield* Effect.forEach(fromA, (person) => upload(person, "tea"))
    for (const [i, person] of fromA.entries()) {
      yield* atHome(person).post("A picture", { media_ids: [pictures[i]!.id] })
      yield* soon("follows", atHome(person).follow(outsider.id))
    }
    const cursors = yield* Effect.forEach(fromA, (person) =>
      Effect.map(
        readStream(
          site.fronts.get("a")!,
          person.token,
          undefined,
          atHome(person).post("Seen"),
          (all) => all.some(({ data }) => data.includes("Seen"))
        ),
        (events) => events.findLast(({ id }) => id !== undefined).id
      ))
    const unsubscribePaths = yield* Effect.flatMap(
      InstanceStore,
      (instances) =>
        Effect.forEach(
          fromA,
          ({ id }) =>
            UnsubscribeLink.make({ instances, settings: { publicUrl: "", secretPrefix: "0." } }, BigInt(id), "digest")
        )
    ).pipe(Effect.provide(TestCluster.stores(url, "test")))
    const queued = yield* members.queueMails("a")

    const splitD = ["datacenters", "split", "d", "--database", standbyUrl]
    yield* standby.set({ synchronous_standby_names: "other" })
    assert.include((yield* site.run("a", splitD, 1)).output, "empty its synchronous_standby_names")
    yield* standby.set({ synchronous_standby_names: "" })
    assert.match((yield* site.run("a", [...splitD, "--plan"])).output, /d gets [1-9]\d* accounts? with/)

    const stopWriting = yield* members.keepWriting
    /** The standby lags at the seal, and the third cell's changes for both halves wait in its outbox. */
    const whileHeld = Effect.gen(function*() {
      yield* standby.pauseReplay
      yield* Effect.forkScoped(Effect.andThen(
        until(
          "a is sealed",
          site.query("a", `SELECT FROM cluster_settings WHERE value LIKE '%"step":"final"%'`),
          (rows) => rows.length > 0,
          240
        ),
        Effect.delay(standby.resumeReplay, 2_000)
      ))
      yield* atHome(outsider).post("Missed")
      for (const person of fromA) yield* atHome(outsider).follow(person.id)
      yield* Effect.replicateEffect(members.writeOnce, people.length)
      assert.include(
        (yield* site.run("c", ["datacenters", "status"])).output,
        "held back for the split of a into a and d"
      )
    })
    yield* site.split("a", "d", standbyUrl, whileHeld)
    yield* stopWriting

    assert.includeMembers(people.map(({ id }) => site.ownerOf(id)), ["a", "d"])
    const requireSite = Effect.fnUntraced(function*(cells: ReadonlyArray<string>) {
      for (const cell of cells) {
        for (const person of people) {
          assert.strictEqual(
            (yield* soon("an old token works", through(person, cell).api("/accounts/verify_credentials"))).id,
            person.id
          )
        }
        for (const [id, { json }] of users.entries()) {
          const user = at({ token: `${key}:${id}`, frontsUrl: site.fronts.get(cell)! })
          assert.strictEqual((yield* soon("the app's key works", user.post("Soup"))).account.id, json.account.id)
          assert.strictEqual((yield* addUser(cell, id)).json.account.id, json.account.id)
        }
      }
      for (const link of [
        ...pictures.map((one) => one.url),
        ...unsubscribePaths.map((path) => site.fronts.get("b") + path)
      ]) {
        assert.strictEqual(yield* Effect.promise(async () => (await fetch(link)).status), 200, link)
      }
      yield* members.requireAll(cells)
    })
    yield* requireSite(["a", "b", "c", "d"])
    for (const [i, person] of fromA.entries()) {
      const hasMissed = (all) => all.some(({ data }) => data.includes("Missed"))
      yield* until("the post is at home", atHome(person).home, (posts) => posts.length > 0)
      yield* readStream(site.fronts.get("c")!, person.token, cursors[i], Effect.void, hasMissed)
      const followers = atHome(person).api(`/accounts/${person.id}/followers`)
      yield* until("the held follow has arrived", followers, (all) => all.some(({ id }) => id === outsider.id))
    }
    // A name and an address of the new half stay taken.
    const moved = people.find(({ id }) => site.ownerOf(id) === "d")!
    const token = (yield* site.run("d", ["accounts", "token", moved.name])).stdout.trim()
    assert.strictEqual((yield* through({ ...moved, token }, "b").api("/accounts/verify_credentials")).id, moved.id)
    for (const taken of [{ username: moved.name }, { email: registration(moved.name, "mail").email }]) {
      const body = { ...registration("another", "mail"), ...taken }
      assert.strictEqual(
        (yield* call(`${site.fronts.get("c")}/api/v1/accounts`, { token: members.signUpApp, body })).status,
        422
      )
    }

    yield* Effect.forEach(["a", "d"], site.awaitSweep)
    const stopAgain = yield* members.keepWriting
    yield* site.split(
      "d",
      "e",
      yield* Splitting.besides(standbyUrl),
      Effect.replicateEffect(members.writeOnce, people.length)
    )
    yield* stopAgain
    const all = ["a", "b", "c", "d", "e"]
    assert.include([...people, ...users.map(({ json }) => json.account)].map(({ id }) => site.ownerOf(id)), "e")
    yield* members.join(2)
    yield* Effect.replicateEffect(members.writeOnce, people.length)
    yield* Effect.forEach(["d", "e"], site.awaitSweep)
    yield* requireSite(all)
    yield* members.requireSentOnce(all, queued)

    // Only the half that is down knows whether the address is taken.
    const away = site.ownerOf(moved.id)
    yield* site.stop(away)
    const body = { ...registration(moved.name, "mail"), username: "another" }
    assert.strictEqual(
      (yield* call(`${site.fronts.get("c")}/api/v1/accounts`, { token: members.signUpApp, body })).status,
      503
    )
    for (const cell of all) yield* site.stop(cell)
  }), 1_500_000)
