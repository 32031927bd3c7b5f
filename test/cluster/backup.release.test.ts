/** Backs up and restores the single process with its embedded database, as an operator does. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { ask, commandOn, homeAt, makeToken, startOne } from "./One.ts"
import { sendFile, typeAt, upload } from "./Pictures.ts"
import * as Program from "./Program.ts"

describe("a backup of the running server", () => {
  it.live(
    "brings back posts, pictures, files and tokens; a restore that is refused or fails changes nothing",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const folder = yield* Program.folder
        const [dataDir, file] = [join(folder, "data"), join(folder, "backup")]
        const rookery = commandOn(dataDir)
        yield* rookery(["media", "usage"], 1, /has no database/)
        yield* rookery(["backup", file], 1, /has no database/)
        assert.isFalse(existsSync(file))

        const { one, url } = yield* startOne(dataDir)
        yield* rookery(["media", "clean", "--orphans"], 1, /has no accounts/)
        const token = yield* makeToken({ DATA_DIR: dataDir }, "ada")
        const [setupLink] = yield* one.says(/http:\S+\/setup\?key=\S+/)
        const setup = {
          account: "existing",
          username: "ada",
          password: "correct-horse",
          title: "Saved",
          description: "d",
          contact_email: "a@b"
        }
        yield* Effect.promise(() => fetch(setupLink, { method: "POST", body: new URLSearchParams(setup) }))
        const picture = yield* upload(url, token)
        const document = (yield* sendFile(`${url}/api/v2/media`, token, Buffer.from("%PDF-1.7"))).body
        yield* ask(`${url}/api/v1/statuses`, token, { "status": "saved", "media_ids[]": picture.id })
        const staff = yield* Program.run("rookery", ["accounts", "token", "ada"], { DATA_DIR: dataDir })
        const isTicked = Effect.map(
          ask(`${url}/api/x/admin/checklist`, staff.stdout.trim()),
          ({ body }) => body.done.backup
        )
        assert.isFalse(yield* isTicked)
        yield* rookery(["backup", file], 0, /wrote and checked .* 5 files of pictures/)
        assert.isTrue(yield* isTicked)
        yield* rookery(["backup", file], 1, /lacks 5 files of pictures that were not found/, {
          MEDIA_FOLDER: join(dataDir, "wrong")
        })
        assert.sameMembers(readdirSync(folder), ["backup", "backup.incomplete", "data"])
        assert.strictEqual(statSync(file).mode & 0o777, 0o600)
        yield* ask(`${url}/api/v1/statuses`, token, { status: "lost" })
        assert.lengthOf(yield* homeAt(url, token), 2)

        yield* rookery(["restore", file, "--replace", "--exact"], 1, /stop all its processes/)
        one.kill("SIGTERM")
        yield* one.ended
        yield* rookery(["restore", file], 1, /not empty/)

        // A file takes the place of the picture's folder. So this restore fails after it has replaced all tables.
        const path = new URL(picture.url).pathname
        const blocked = join(folder, "blocked")
        mkdirSync(blocked)
        writeFileSync(join(blocked, path.split("/")[2]!), "")
        yield* rookery(["restore", file, "--replace", "--exact"], 1, /MediaStore.put/, { MEDIA_FOLDER: blocked })
        yield* rookery(["accounts", "list"], 0, /ada +owner +2 /)

        rmSync(join(dataDir, "media"), { recursive: true })
        yield* rookery(["restore", file, "--replace", "--exact"], 0, /restored/)
        const again = yield* startOne(dataDir)
        yield* ask(`${again.url}/api/v1/statuses`, token, { status: "new" })
        assert.deepStrictEqual(yield* homeAt(again.url, token), ["<p>new</p>", "<p>saved</p>"])
        assert.deepInclude((yield* ask(`${again.url}/api/v1/instance`, token)).body, { title: "Saved", email: "a@b" })
        assert.strictEqual(yield* typeAt(again.url + path), "200 image/webp")
        const { pathname, search } = new URL(document.url)
        assert.strictEqual(yield* typeAt(again.url + pathname + search), "200 application/pdf")
      })),
    240_000
  )
})
