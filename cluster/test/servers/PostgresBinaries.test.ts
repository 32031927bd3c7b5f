import { assert, it } from "@effect/vitest"
import { findPostgres } from "@rookery/cluster/servers/PostgresBinaries"
import { chmod, mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"

it("another build of PostgreSQL runs only if the server's user can reach it", async ({ onTestFinished }) => {
  const folder = await mkdtemp(join(tmpdir(), "rookery-binaries-"))
  const other = join(folder, "bin")
  onTestFinished(async () => {
    await chmod(folder, 0o700)
    await rm(folder, { recursive: true })
  })
  assert.strictEqual(dirname((await findPostgres(tmpdir(), process.getuid(), other)).postgres), other)
  await chmod(folder, 0o600)
  assert.match((await findPostgres(tmpdir(), process.getuid(), other)).postgres, /native.bin.postgres$/)
})
