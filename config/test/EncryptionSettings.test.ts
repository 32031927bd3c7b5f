import { describe, expect, it } from "@effect/vitest"
import { ConfigProvider, Effect, Redacted } from "effect"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { load, valuesTable } from "../src/Load.ts"

const [first, second] = ["a", "b"].map((letter) => letter + "0123456789+/=".repeat(3)) as [string, string]

const loaded = (env) => Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))
const refusal = (env) => Effect.runPromise(Effect.map(Effect.flip(loaded(env)), ({ message }) => message))

describe("an encryption key", () => {
  it.each(["too-short", "x".repeat(40), `${first},${second}`])("%s is refused, and not shown", async (key) => {
    const message = await refusal({ ENCRYPTION_KEY: key })
    expect(message).toContain("openssl rand")
    expect(message).not.toContain(key)
  })

  it("comes from a file as an editor saves it", async ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), "rookery-keys-"))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const env = { ENCRYPTION_KEY_FILE: join(folder, "keys") }
    expect(await refusal(env)).toContain("ENCRYPTION_KEY_FILE")
    writeFileSync(env.ENCRYPTION_KEY_FILE, "\n")
    expect(await refusal(env)).toContain("lines must have 32")
    writeFileSync(env.ENCRYPTION_KEY_FILE, `\uFEFF${first}\r\n${second}\r\n`, "utf16le")
    const values = await Effect.runPromise(loaded(env))
    expect([values.encryptionKey!, ...values.encryptionOldKeys].map(Redacted.value)).toEqual([first, second])
    expect(JSON.stringify(valuesTable(values))).not.toContain("0123456789")
    expect(await refusal({ ...env, ENCRYPTION_KEY: first })).toContain("set only one")
  })
})
