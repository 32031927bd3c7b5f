/** Tests the list of accounts that are logged in with a browser. */
import { afterEach, assert, describe, it, vi } from "@effect/vitest"
import { updateProfile } from "../src/auth/Accounts.ts"

afterEach(() => void vi.unstubAllGlobals())

const account = (id: string, displayName: string) => ({ id, acct: id, displayName, avatar: "", token: id })

describe("a saved profile", () => {
  it("neither switches the account nor brings one back", () => {
    let text = JSON.stringify({ accounts: [account("1", "Old"), account("2", "Other")], current: "2" })
    vi.stubGlobal("localStorage", { getItem: () => text, setItem: (_: string, next: string) => void (text = next) })
    updateProfile(account("1", "New"))
    updateProfile(account("3", "Logged out"))
    assert.deepStrictEqual(JSON.parse(text), { accounts: [account("1", "New"), account("2", "Other")], current: "2" })
  })
})
