/** A staging server runs with the settings of the original, apart from those that `restore --as-copy` insists on. */
import { assert, it } from "@effect/vitest"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { ask, commandOn, makeToken, startOne } from "../cluster/One.ts"
import { typeAt, upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"

it.live(
  "a copy reaches neither the members nor the webhooks, media and backups of the original",
  () =>
    Effect.gen(function*() {
      const [folder, inherited, own] = [
        yield* Program.folder,
        yield* WebhookReceiver.start,
        yield* WebhookReceiver.start
      ]
      const [BACKUP_TO, MEDIA_FOLDER] = [join(folder, "backups"), join(folder, "media")]
      const SMTP_URL = (yield* smtpSink).url
      const live = {
        DATA_DIR: join(folder, "live"),
        BACKUP_TO,
        MEDIA_FOLDER,
        SMTP_URL,
        WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1"
      }
      const sharing = { ...live, DATA_DIR: join(folder, "copy") }
      const copy = { ...sharing, MEDIA_FOLDER: join(folder, "own") }
      const rookery = commandOn(copy.DATA_DIR)
      const hasMail = (url) =>
        Effect.promise(async () => (await (await fetch(`${url}/forgot-password`)).text()).includes("<form"))

      const original = yield* startOne(live.DATA_DIR, live)
      const token = yield* makeToken(live, "ada")
      const picture = yield* upload(original.url, token)
      yield* ask(`${original.url}/api/v1/statuses`, token, { status: "saved", "media_ids[]": picture.id })
      yield* rookery(["webhooks", "add", inherited.url, "--events", "status.created"], 0, /./, live)
      yield* rookery(["backups", "now"], 0, /wrote/, live)
      assert.isTrue(yield* hasMail(original.url))
      original.one.kill("SIGTERM")
      yield* original.one.ended
      const files = () => [BACKUP_TO, MEDIA_FOLDER].flatMap((one) => readdirSync(one, { recursive: true }))
      const before = files()

      yield* rookery(["restore", BACKUP_TO, "--as-copy"], 1, /needs a media store of its own/, sharing)
      yield* rookery(["restore", BACKUP_TO, "--as-copy"], 1, /choose another DATA_DIR/, live)
      yield* rookery(["restore", BACKUP_TO, "--as-copy"], 0, /restored/, copy)
      yield* rookery(["restore", BACKUP_TO, "--as-copy", "--replace", "--exact"], 0, /restored/, copy)
      yield* rookery(["restore", BACKUP_TO, "--replace", "--exact"], 0, /this server is a copy/, copy)
      yield* rookery(["accounts", "delete", "ada"], 1, /is a copy.*has its media in \S+own/, sharing)
      yield* rookery(["start"], 1, /is a copy.*has its media in \S+own/, { ...sharing, PORT: "0", OPS_PORT: "0" })
      yield* rookery(["backups", "now"], 1, /is a copy/, copy)
      yield* rookery(["webhooks", "add", own.url, "--events", "status.created"], 0, /./, copy)

      const { url } = yield* startOne(copy.DATA_DIR, copy)
      assert.strictEqual(yield* typeAt(url + new URL(picture.url).pathname), "200 image/webp")
      assert.isFalse(yield* hasMail(url))
      yield* ask(`${url}/api/v1/statuses`, token, { status: "staged" })
      yield* until("the copy calls its own webhook", Effect.sync(() => own.requests.length), (calls) => calls === 1)
      yield* rookery(["accounts", "delete", "ada"], 0, /deleted/, copy)
      assert.isEmpty(inherited.requests)
      assert.deepStrictEqual(files(), before)
    }),
  900_000
)

it.live(
  "a real server becomes a copy only on request, and the printed command undoes that",
  () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const [file, ofCopy] = [join(folder, "real.backup"), join(folder, "copy.backup")]
      const [real, copy] = [commandOn(join(folder, "real")), commandOn(join(folder, "copy"))]
      yield* makeToken({ DATA_DIR: join(folder, "real") }, "ada")
      yield* real(["backup", file], 0, /wrote/)
      yield* copy(["restore", file, "--as-copy"], 0, /this server is a copy/)
      yield* copy(["backup", ofCopy], 0, /wrote/)
      yield* real(["restore", ofCopy, "--replace", "--exact"], 1, /backup of a staging copy.*with --as-copy/)

      yield* real(["restore", file, "--as-copy", "--replace", "--exact"], 0, /this server is a copy/)
      const undo = join(folder, "real/before-restore", readdirSync(join(folder, "real/before-restore"))[0])
      yield* real(["restore", "--replace", undo, "--exact"], 0, /restored/)
      yield* real(["backups", "now"], 0, /wrote/, { BACKUP_TO: join(folder, "backups") })
    }),
  900_000
)
