/** `npm run migrations`: writes the changes of all `functions.sql` into a migration, and updates the generated files. */
import * as NodeFileSystem from "@effect/platform-node/NodeFileSystem"
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Effect, FileSystem } from "effect"
import { writeFileSync } from "node:fs"
import * as Files from "./migrations/Files.ts"

const writeList = (): void => writeFileSync(Files.listFile, Files.listText())

// `Generate.ts` imports the list, which lacks a new migration until it is written.
writeList()
const { generate } = await import("./migrations/Generate.ts")

NodeRuntime.runMain(
  Effect.scoped(Effect.gen(function*() {
    const folder = yield* (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "rookery-migrations-" })
    const { url } = yield* EmbeddedPostgres.start({ folder, settings: UNSAFE_BUT_FAST })
    const { schema, statements } = yield* generate(url)
    const migration = Files.replaceGenerated(statements)
    writeList()
    writeFileSync(Files.schemaFile, schema)
    console.log(
      migration === undefined ? "No function differs from the last release" : `Changed functions are in ${migration}`
    )
  })).pipe(Effect.provide(NodeFileSystem.layer))
)
