/** Tests that what members bring and take is refused by the limit that the refusal names, and unpacks everywhere. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { addKey } from "../../../src/features/transfer/DownloadDocuments.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"

it("gives an attached file a name in the download that every file system takes", () => {
  const nameOf = (name: string) => {
    const paths = new Map<string, string>()
    addKey(paths, "00/1-a.pdf", { name, format: "pdf" })
    return [...paths.values()][0]!.split("/").at(-1)!
  }
  assert.strictEqual(nameOf(`${"議".repeat(90)}.pdf`), `${"議".repeat(82)}….pdf`)
  assert.isAtMost(Buffer.byteLength(nameOf("😀".repeat(120))), 255)
  assert.isAtMost(nameOf("a".repeat(255)).length, 255)
  assert.deepStrictEqual(["a:b.pdf", "Con.pdf", "contract.pdf"].map(nameOf), ["a_b.pdf", "_Con.pdf", "contract.pdf"])
})

it.live(
  "takes as many characters of keywords as its refusal names, and names the limit of blocks",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const addFilter = (keywords: ReadonlyArray<string>) =>
          client.call("POST", "/api/v2/filters", {
            token: ann.token,
            json: { title: "f", context: ["home"], keywords_attributes: keywords.map((keyword) => ({ keyword })) }
          })
        const hundred = Array.from({ length: 100 }, (_, n) => `${"a 😀 한 ".repeat(16)}${1_000 + n}`)
        assert.strictEqual((yield* addFilter(hundred)).status, 200)
        assert.include((yield* addFilter(["b"])).body.error, "characters in all keywords (maximum is 10000)")

        const sql = yield* SqlClient.SqlClient
        // In parts, since one statement can reach its time limit on a busy machine.
        for (let from = 0; from < 10_000; from += 1_000) {
          yield* sql`
            WITH made AS (
              INSERT INTO accounts (id, shard, username, username_key)
              SELECT n, 1, 'u' || n, 'u' || n FROM generate_series(${from + 1}::int, ${
                from + 1_000
              }::int) n RETURNING id, no
            )
            INSERT INTO blocks (account, target, account_no, target_no)
            SELECT a.id, m.id, a.no, m.no FROM accounts a, made m WHERE a.username = 'ann'`
        }
        const refused = yield* client.call("POST", `/api/v1/accounts/${bob.id}/block`, { token: ann.token })
        assert.deepStrictEqual([refused.status, refused.body.error.includes("10000")], [422, true])
      })
    ),
  60_000
)
