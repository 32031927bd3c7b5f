/** Nothing that an operator does with a backup harms the live server by surprise. */
import { assert, it } from "@effect/vitest"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import { existsSync, readdirSync, readFileSync, rmSync, truncateSync } from "node:fs"
import { join } from "node:path"
import { ask, commandOn, homeAt, makeToken, startOne } from "../cluster/One.ts"
import { typeAt, upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"

const LIMIT_MS = 900_000

const output = Effect.fnUntraced(function*(args, env) {
  const ended = yield* Program.run("rookery", args, env)
  assert.strictEqual(ended.code, 0, ended.output)
  return ended.output
})

const stop = (program) => Effect.andThen(Effect.sync(() => program.kill("SIGTERM")), program.ended)

const post = (url, token, status, more = {}) =>
  Effect.map(ask(`${url}/api/v1/statuses`, token, { status, ...more }), ({ body }) => body.id)

it.live(
  "a rehearsal reports on a backup, serves it, and reaches nothing of the live server",
  () =>
    Effect.gen(function*() {
      const [folder, receiver] = [yield* Program.folder, yield* WebhookReceiver.start]
      const [DATA_DIR, BACKUP_TO] = [join(folder, "data"), join(folder, "backups")]
      const ENCRYPTION_KEY = randomBytes(32).toString("base64")
      const MEDIA_FOLDER = join(folder, "media")
      const env = { DATA_DIR, BACKUP_TO, MEDIA_FOLDER, ENCRYPTION_KEY, WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" }
      const rookery = commandOn(DATA_DIR)
      const { one, url } = yield* startOne(DATA_DIR, env)
      yield* one.says(/wrote and checked/, 180_000)
      const token = yield* makeToken(env, "ada")
      yield* output(["webhooks", "add", receiver.url, "--events", "status.created"], env)
      const picture = yield* upload(url, token)
      yield* post(url, token, "saved", { "media_ids[]": picture.id })
      yield* until("the webhook is called", Effect.sync(() => receiver.requests.length), (calls) => calls === 1)
      yield* output(["backups", "now"], env)
      yield* post(url, token, "later")
      const files = () => [BACKUP_TO, MEDIA_FOLDER].flatMap((one) => readdirSync(one, { recursive: true }))
      const before = files()

      const copy = yield* Program.start("rookery", ["backups", "rehearse", "--serve"], env)
      const { 1: copyUrl, input: said } = yield* copy.says(
        /the copy is running at (http:\/\/127\.0\.0\.1:\d+)/,
        240_000
      )
      assert.match(said, /with 1 account and data up to \S+: 1 post, and (\d) of \1 media files/)
      assert.deepStrictEqual(yield* homeAt(copyUrl, token), ["<p>saved</p>"])
      assert.strictEqual(yield* typeAt(copyUrl + new URL(picture.url).pathname), "200 image/webp")
      yield* post(copyUrl, token, "only in the copy", { "media_ids[]": (yield* upload(copyUrl, token)).id })
      const inCopy = { DATA_DIR: join(DATA_DIR, "rookery-rehearsal/data"), ENCRYPTION_KEY }
      const [hook] = (yield* output(["webhooks", "list"], inCopy)).split(" ")
      const deliveries = output(["webhooks", "deliveries", hook], inCopy)
      yield* until("the copy has refused the webhook", deliveries, (text) => text.includes("contacts no other site"))
      yield* rookery(["backups", "rehearse"], 1, /another Rookery/, env)
      yield* stop(copy)
      assert.isFalse(existsSync(join(DATA_DIR, "rookery-rehearsal")))
      assert.deepStrictEqual(files(), before)
      assert.deepStrictEqual(yield* homeAt(url, token), ["<p>later</p>", "<p>saved</p>"])
      assert.notInclude(receiver.requests.map(({ body }) => body).join(), "only in the copy")

      yield* rookery(["backups", "rehearse"], 1, /needs the encryption key/, { BACKUP_TO })
      yield* rookery(["backups", "rehearse"], 1, /too full.*--in/, { ...env, DISK_RESERVE_MEGABYTES: "1000000" })
      const file = join(folder, "file")
      yield* rookery(["backup", file], 1, /lacks/, { ...env, MEDIA_FOLDER: join(folder, "wrong") })
      yield* rookery(["backups", "rehearse", `${file}.incomplete`], 1, /and answers[^]*lacks \d media files/, env)
      assert.isFalse(existsSync(join(DATA_DIR, "rookery-rehearsal")))
    }),
  LIMIT_MS
)

it.live(
  "going back needs --replace --exact, says what is lost, and prints commands that work",
  () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const [DATA_DIR, file] = [join(folder, "data"), join(folder, "file")]
      const [env, rookery] = [{ DATA_DIR, ROOKERY_COMMAND: "rookery" }, commandOn(DATA_DIR)]
      const printed = (text) => [...text.matchAll(/^ {2}DATA_DIR=(\S{1,300}) rookery (.{1,500})$/gm)]
      const type = ([, DATA_DIR, args]) => output(args.split(" "), { DATA_DIR, ROOKERY_COMMAND: "rookery" })
      const { one, url } = yield* startOne(DATA_DIR)
      const [ada, bob] = [yield* makeToken(env, "ada"), yield* makeToken(env, "bob")]
      yield* makeToken(env, "eve")
      yield* post(url, ada, "saved")
      const regretted = yield* post(url, ada, "regretted")
      yield* output(["backup", file], env)
      yield* post(url, ada, "later")
      yield* output(["posts", "delete", regretted], env)
      yield* output(["accounts", "delete", "eve"], env)
      assert.strictEqual((yield* ask(`${url}/api/x/account/delete`, bob, { password: "correct-horse" })).status, 200)
      yield* rookery(["restore", file], 1, /not empty: \S+data has a server without a name with \d account[^]*rehearse/)
      yield* stop(one)

      const refused = yield* Program.run("rookery", ["restore", "--replace", file], env)
      assert.strictEqual(refused.code, 1)
      assert.isFalse(existsSync(join(DATA_DIR, "before-restore")))
      const [goBack, bringBack] = printed(refused.output)
      assert.strictEqual(
        bringBack[2],
        `bring-back ${file} --deleted-after ${/a backup of (\S+),/.exec(refused.output)[1]}`
      )

      const said = yield* type(goBack)
      assert.match(said, /replacing the database: \S+data has .* after the backup: 1 post and 0 accounts are lost/)
      const [undo, ...deletions] = printed(said)
      assert.deepStrictEqual(deletions.map(([, , args]) => args), ["accounts delete bob --by-owner"])
      assert.include(yield* type(deletions[0]), "deleted bob")
      assert.include(yield* output(["accounts", "list"], env), "eve")
      const restored = yield* startOne(DATA_DIR)
      assert.deepStrictEqual(yield* homeAt(restored.url, ada), ["<p>regretted</p>", "<p>saved</p>"])
      yield* stop(restored.one)

      yield* type(undo)
      assert.notInclude(yield* output(["accounts", "list"], env), "eve")
      assert.lengthOf(readdirSync(join(DATA_DIR, "before-restore")), 2)
      assert.deepStrictEqual(yield* homeAt((yield* startOne(DATA_DIR)).url, ada), ["<p>later</p>", "<p>saved</p>"])
    }),
  LIMIT_MS
)

it.live("neither an empty server nor a restored copy hides or replaces the real backups", () =>
  Effect.gen(function*() {
    const folder = yield* Program.folder
    const [BACKUP_TO, file] = [join(folder, "backups"), join(folder, "file")]
    const [live, empty, copy] = ["live", "empty", "copy"].map((name) => ({
      DATA_DIR: join(folder, name),
      BACKUP_TO,
      BACKUP_KEEP: "1"
    }))
    const rookery = commandOn(live.DATA_DIR)
    const backUp = (env) => Effect.map(output(["backups", "now"], env), (said) => /checked (\S+):/.exec(said)[1])
    const chosen = Effect.map(
      output(["restore", "--check", BACKUP_TO], {}),
      (said) => /(\S+) is complete/.exec(said)[1]
    )
    yield* makeToken(live, "ada")
    const first = yield* backUp(live)
    yield* output(["backup", file], live)
    const bytes = readFileSync(file)

    yield* output(["migrate"], empty)
    const ofEmpty = yield* backUp(empty)
    assert.strictEqual(yield* chosen, first)
    yield* rookery(["backup", file], 1, /is the backup of a server with accounts/, empty)
    assert.deepStrictEqual(readFileSync(file), bytes)

    yield* output(["restore", BACKUP_TO], copy)
    const ofCopy = yield* backUp(copy)
    assert.isTrue(existsSync(first))
    // So far, the live server may be lost.
    assert.strictEqual(yield* chosen, ofCopy)
    const second = yield* backUp(live)
    yield* rookery(["restore", "--check", BACKUP_TO], 1, /several servers[^]*restored from backup 1 of/)
    yield* rookery(["backups", "now"], 0, /which still makes backups here/, copy)
    assert.deepStrictEqual([second, ofCopy].map(existsSync), [true, false])

    const earlier = yield* backUp({ ...copy, BACKUP_TO: join(folder, "own") })
    truncateSync(yield* backUp({ ...copy, BACKUP_TO: join(folder, "own"), BACKUP_KEEP: "2" }), 100)
    yield* rookery(
      ["restore", "--check", join(folder, "own")],
      1,
      new RegExp(`damaged[^]*an earlier one:\n  ${earlier}`)
    )

    for (const name of readdirSync(BACKUP_TO)) {
      if (!join(BACKUP_TO, name).startsWith(ofEmpty)) rmSync(join(BACKUP_TO, name))
    }
    yield* rookery(["restore", "--replace", BACKUP_TO], 1, /is the backup of an empty server, and/)
    yield* rookery(["database"], 0, /with 1 account[^]*schema: \d{4}_/)
  }), LIMIT_MS)
