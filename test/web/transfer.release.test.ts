/** Tests in a real browser that the files of one person's download can be imported by another. */
import { assert, describe, it } from "@effect/vitest"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import { readFile } from "node:fs/promises"
import { inflateRawSync } from "node:zlib"
import { seriousProblems } from "./Accessibility.ts"
import { makeCall, password } from "./Seed.ts"
import { callAs, useSite, visitAs } from "./Site.ts"

const site = useSite({ isStory: true })

/** Reads the files of a ZIP archive by its central directory. */
const unzip = (zip: Buffer): Map<string, Buffer> => {
  const files = new Map<string, Buffer>()
  for (let at = zip.readUInt32LE(zip.length - 6); zip.readUInt32LE(at) === 0x0201_4b50;) {
    const [nameLength, local] = [zip.readUInt16LE(at + 28), zip.readUInt32LE(at + 42)]
    const start = local + 30 + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28)
    const bytes = zip.subarray(start, start + zip.readUInt32LE(at + 20))
    files.set(
      zip.toString("utf8", at + 46, at + 46 + nameLength),
      zip.readUInt16LE(at + 10) === 0 ? bytes : inflateRawSync(bytes)
    )
    at += 46 + nameLength + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32)
  }
  return files
}

/** Creates an account without any relations. */
const signUp = async (url: string, username: string) => {
  const call = makeCall(url)
  const app = await call("POST", "/api/v1/apps", undefined, {
    client_name: "Test",
    redirect_uris: "urn:ietf:wg:oauth:2.0:oob",
    scopes: "read write"
  })
  const client = await call("POST", "/oauth/token", undefined, {
    ...app,
    grant_type: "client_credentials",
    scope: "read write"
  })
  const person = { username, email: `${username}@rookery.example`, password, agreement: true }
  const { access_token: token } = await call("POST", "/api/v1/accounts", client.access_token, person)
  return { token, id: (await call("GET", "/api/v1/accounts/verify_credentials", token)).id }
}

const imported = {
  "following_accounts.csv": /^Follow \d+ account/,
  "blocked_accounts.csv": "Block 1 account",
  "muted_accounts.csv": "Mute 1 account",
  "lists.csv": /^Add \d+ \w+ to lists/,
  "bookmarks.csv": /^Bookmark \d+ post/,
  "likes.csv": /^Like \d+ post/,
  "followed_hashtags.json": /^Follow \d+ hashtag/,
  "notes.json": "Add 1 note",
  "filters.json": "Add 1 filter"
}

/** The content without what differs between two accounts: ids of filters, and the order of lines. */
const essenceOf = (file: Buffer | undefined): Array<string> =>
  file!.toString().replaceAll(/"id": "\d+"/g, "").split("\n").sort()

describe("the import", () => {
  it("asks first, and then gives a new account everything that a download has of follows, lists and more", async () => {
    const { people, posts } = site().seeded
    const idOf = (name: string): string => people.get(name)!.id
    const post = (path: string, body: object = {}) => callAs(site(), "ada", "POST", path, body)
    const [stranger, newcomer] = [await signUp(site().url, "stranger"), await signUp(site().url, "newcomer")]
    await post(`accounts/${idOf("marta")}/follow`, { reblogs: false, notify: true, languages: ["de", "en"] })
    await post(`accounts/${stranger.id}/block`)
    await post(`accounts/${idOf("sam")}/mute`, { notifications: false })
    await post(`accounts/${idOf("marta")}/note`, { comment: 'Sells "honey"' })
    const list = await post("lists", { title: "=1+1, #2 家族" })
    await post(`lists/${list.id}/accounts`, { account_ids: [idOf("marta")] })
    await post(`statuses/${posts[1]}/bookmark`)
    await post(`statuses/${posts[1]}/favourite`)
    await post("tags/中秋/follow")
    const filter = {
      title: "Sports",
      context: ["home"],
      filter_action: "hide",
      keywords_attributes: [{ keyword: "goal", whole_word: true }]
    }
    await makeCall(site().url)("POST", "/api/v2/filters", people.get("ada")!.token, filter)

    const downloadOf = async (name: string) => {
      const visit = await visitAs(site(), name, "/settings/account")
      const download = async (): Promise<Map<string, Buffer>> => {
        const button = visit.page.getByRole("button", { name: "Download" })
        const [file] = await Promise.all([visit.page.waitForEvent("download"), button.click()])
        return unzip(await readFile(await file.path()))
      }
      return { ...visit, download }
    }
    const ada = await downloadOf("ada")
    const files = await ada.download()
    await ada.close()

    const { close, download, page, problems } = await downloadOf("newcomer")
    const choose = (name: string, buffer: Buffer) =>
      page.getByLabel("Choose file").setInputFiles({ name, mimeType: "text/csv", buffer })
    const card = (name: string) => page.getByRole("group", { name })

    await choose("blocked_accounts.csv", files.get("following_accounts.csv")!)
    await card("blocked_accounts.csv").getByText("This is a list of follows").waitFor()
    assert.strictEqual(await card("blocked_accounts.csv").getByText(/^Block /).count(), 0)
    await choose("people.csv", files.get("followers.csv")!)
    await card("people.csv").getByRole("radio", { name: /^Block/ }).waitFor()
    assert.deepStrictEqual(await card("people.csv").getByRole("button").allInnerTexts(), ["Cancel"])
    assert.deepStrictEqual(await seriousProblems(page), [])
    await card("people.csv").getByRole("button", { name: "Cancel" }).click()
    assert.include(await makeCall(site().url)("GET", "/api/v1/accounts/verify_credentials", newcomer.token), {
      following_count: 0
    })

    // The second import of a list must not make it again.
    for (const [name, button] of [...Object.entries(imported), ["lists.csv", imported["lists.csv"]] as const]) {
      await choose(name, files.get(name)!)
      await card(name).getByRole("button", { name: button }).click()
      await page.getByText(/^Imported (\d+) of \1\.$/).waitFor()
    }
    const again = await download()
    for (const name of Object.keys(imported)) {
      assert.deepStrictEqual(essenceOf(again.get(name)), essenceOf(files.get(name)), name)
    }

    const asNewcomer = (path: string) => makeCall(site().url)("GET", path, newcomer.token)
    const { uri } = await asNewcomer(`/api/v1/statuses/${posts[0]}`)
    const keywords_attributes = [{ keyword: "rain", whole_word: false }]
    const weather = { title: "Weather", context: ["home"], action: "warn", keywords_attributes, statuses: [uri] }
    const ofMastodon = [
      ["likes.json", "Like 1 post", { id: "likes.json", type: "OrderedCollection", orderedItems: [uri] }],
      ["custom_filters.json", "Add 1 filter", { custom_filters: [weather] }]
    ] as const
    for (const [name, button, content] of [...ofMastodon, ofMastodon[1]]) {
      await choose(name, Buffer.from(JSON.stringify(content)))
      await card(name).getByRole("button", { name: button }).click()
      await page.getByText("Imported 1 of 1.").waitFor()
    }
    const { favourited, filtered } = await asNewcomer(`/api/v1/statuses/${posts[0]}`)
    assert.deepStrictEqual([favourited, filtered.map((match) => match.filter.title)], [true, ["Weather"]])
    await choose("actor.json", Buffer.from('{"type":"Person","preferredUsername":"ada"}'))
    await page.getByText("This file has your profile.").waitFor()
    await close()
    assert.deepStrictEqual(problems, [])
  }, 120_000)

  it("refuses a file until its encoding is chosen, and shows the text before it imports", async () => {
    const { token } = await signUp(site().url, "hanako")
    const { close, page, problems } = await visitAs(site(), "hanako", "/settings/account")
    const names = legacyNames.slice(0, 3)
    for (const { encoding, name, save } of names) {
      const buffer = save(`${name},marta@${new URL(site().url).host}\r\n`)
      await page.getByLabel("Choose file").setInputFiles({ name: "lists.csv", mimeType: "text/csv", buffer })
      await page.getByRole("alert").getByText(/Choose the encoding.*CSV \(UTF-8\)/).waitFor()
      const [field, card] = [page.getByLabel("Encoding"), page.getByRole("group", { name: "lists.csv" })]
      await field.focus()
      await field.selectOption("windows-1252")
      await card.getByText(new TextDecoder("windows-1252").decode(buffer).trim()).waitFor()
      assert.isTrue(await field.evaluate((element) => element === document.activeElement))
      await field.selectOption(encoding)
      await card.getByText(`${name},marta@`).waitFor()
      assert.deepStrictEqual(await seriousProblems(page), [])
      await card.getByRole("button", { name: imported["lists.csv"] }).click()
      await page.getByText("Imported 1 of 1.").waitFor()
    }
    const lists = await makeCall(site().url)("GET", "/api/v1/lists", token)
    assert.sameMembers(lists.map(({ title }) => title), ["山田花子", "محمد", "Иван"])
    await close()
    assert.deepStrictEqual(problems, [])
  }, 120_000)
})
